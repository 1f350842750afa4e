package minos.recorded.infer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.anomaly.Isolation;
import minos.model.Model;
import minos.recorded.SequentialHistory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The models that a history fits")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FittingModelsTest {
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "write 3; read -> 3 | register",
        "write 3; read -> 3; cas [3 4] -> [3 4] | cas-register",
        "put 3; get -> 3 | key-value",
        "append \"a\"; read -> \"a\" | key-value",
        "append \"a\"; read -> [\"a\"] | list-append",
        "append \"a\"; read -> nil | key-value, list-append",
        "append 1; read -> [1] | list-append",
        "add 1; read -> 1 | counter",
        "add 1; read -> [1] | grow-only-set",
        "add 1 -> [1 true]; read -> [1] | grow-only-set, set",
        "add 1; contains 1 -> [1 true] | set",
        "acquire; release | mutex",
        "acquire -> 5; release | fenced-lock, mutex",
        "acquire -> 5; read -> 5; release | fenced-lock",
        "enqueue 5; dequeue -> 5 | fifo-queue",
        "enqueue 3; enqueue 5; dequeue -> 5 | fifo-queue",
        "enqueue 5; enqueue 3; dequeue -> 5 | fifo-queue, priority-queue",
        "enqueue \"a\"; dequeue -> \"a\" | fifo-queue",
        "write [nil 3] -> [1 3]; read [nil nil] -> [1 3] | versioned-register",
        "put [0 \"a\"] -> \"OK\"; get -> [1 \"a\"] | versioned-key-value",
        "push 5; pop -> 5 | stack",
        "read -> nil; acquire -> 5 | fenced-lock",
        "acquire -> 5 | fenced-lock, mutex",
        "write [1 3]; read -> [1 3] | register",
        "txn [[:r \"x\" nil] [:w \"y\" 1]] -> [[:r \"x\" 2] [:w \"y\" 1]] | multi-register",
        "write [[:w 1 1]]; read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 nil]] | multi-register",
        "write 3; enqueue 3 | ''",
        "write 3; read -> [3] | ''",
        "put 1 -> nil; put 2 -> 1; get -> 2 | put-returns-old",
        "append \"a\" -> \"\"; append \"b\" -> \"a\"; get -> \"ab\" | append-returns-old",
      })
  void are_told_by_operations_and_their_results(String operations, String models) {
    assertEquals(
        models,
        String.join(
            ", ",
            ModelInference.fittingModels(SequentialHistory.of(operations)).stream()
                .map(Model::name)
                .toList()));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "txn [[:append 1 1]]; txn [[:r 1 nil]] -> [[:r 1 [1]]] | true",
        "write [[:append 1 1]]; read [[:r 1 nil]] -> [[:r 1 [1]]] | true",
        "txn []; txn [[:append 1 1]]; txn [[:r 1]] -> [[:r 1 [1]]] | true",
        "txn [[:w 1 1]]; txn [[:r 1 nil]] -> [[:r 1 1]] | false",
        "append 1; read -> [1] | false",
      })
  void are_none_if_transactions_append(String operations, boolean transactions) {
    assertEquals(
        transactions,
        ModelInference.isolation(SequentialHistory.of(operations), JepsenTest.NONE).isPresent());
  }

  @Test
  void are_told_by_a_result_that_follows_many_failed_or_empty_reads() {
    String operations = "failed read; read -> nil; ".repeat(600) + "append \"a\"; read -> [\"a\"]";

    assertEquals(
        List.of("list-append"),
        ModelInference.fittingModels(SequentialHistory.of(operations)).stream()
            .map(Model::name)
            .toList());
  }

  @Test
  void give_way_to_an_isolation_level_if_the_history_has_no_real_time() {
    assertEquals(
        Isolation.named("strong-session-serializable"),
        ModelInference.isolation(
            SequentialHistory.parse("w(1,1,0,0)\nr(1,1,1,1)\n"), JepsenTest.NONE));
  }

  @ParameterizedTest(name = "{0} first: {1}")
  @CsvSource({
    "oldest, fifo-queue",
    "smallest, priority-queue",
    "any, 'fifo-queue, priority-queue'"
  })
  void are_told_by_the_order_in_which_many_elements_come_out(String order, String models) {
    StringBuilder operations = new StringBuilder();
    for (int round = 0; round < 60; round++) {
      int old = 10 * round + (round % 2 == 0 ? 5 : 1);
      int young = 10 * round + 3;
      boolean oldFirst =
          switch (order) {
            case "oldest" -> true;
            case "smallest" -> old < young;
            default -> round % 3 == 0;
          };
      operations.append("enqueue %d; enqueue %d; ".formatted(old, young));
      operations.append(
          "dequeue -> %d; dequeue -> %d; "
              .formatted(oldFirst ? old : young, oldFirst ? young : old));
    }

    assertEquals(
        models,
        String.join(
            ", ",
            ModelInference.fittingModels(SequentialHistory.of(operations.toString())).stream()
                .map(Model::name)
                .toList()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "put 1 -> nil; put 2 -> 1; get -> 2 | OldValueStore",
        "put 1 -> 2; put 2 -> 1; get -> 2 | KeyValue OldValueStore",
        "cas [nil 5]; put 2 -> 5; get -> 2 | KeyValue OldValueStore",
        "put 1 -> 7; put 2 -> 8; get -> 2 | KeyValue",
        "put 1; put 2 -> 1; get -> 2 | KeyValue",
        "append \"a\" -> \"\"; append \"b\" -> \"a\"; get -> \"ab\" | OldValueStore",
        "append \"a\" -> \"\"; append \"b\" -> \"ab\"; get -> \"ab\" | KeyValue",
        "inc -> 1; inc -> 2; read -> 2 | AddAndGetCounter",
        "inc -> 1; inc -> 1; read -> 2 | Counter AddAndGetCounter",
        "inc -> 0; inc -> 1; inc -> 2 | Counter AddAndGetCounter",
      })
  void include_old_values_and_counts_only_if_updates_return_them(
      String operations, String classes) {
    assertEquals(
        Set.of(classes.split(" ")),
        ModelInference.fittingModels(SequentialHistory.of(operations)).stream()
            .map(it -> it.getClass().getSimpleName())
            .collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "20 | 2 | true",
        "20 | 3 | false",
        "19 | 0 | false",
      })
  void exclude_an_order_with_twenty_violations_and_ten_times_those_of_the_other(
      int violations, int ofOther, boolean isExcluded) {
    assertEquals(isExcluded, new QueueModelEvidence(violations, ofOther, false).isPriority());
    assertEquals(isExcluded, new QueueModelEvidence(ofOther, violations, false).isFifo());
  }
}
