package minos.recorded.infer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.Isolation;
import minos.history.read.jepsen.JepsenResults;
import minos.recorded.SequentialHistory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The aggregate check of a history")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AggregateCheckInferenceTest {
  private static String checkOf(String operations, JepsenTest test) {
    return AggregateCheckInference.inferCheckName(SequentialHistory.of(operations), test)
        .orElse("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "none | write 1; read -> 1",
        "bank | transfer {:from 0 :to 1 :amount 1}",
        "bank | read -> {0 5, 1 5}",
        "none | read -> {0 5}",
        "total-queue | enqueue 1; drain -> [1]",
        "unique-ids | generate -> 1",
        "none | generate -> 1; write 1",
        "echo | echo 1",
        "set-full | broadcast 1; read -> [1]",
        "broadcast | publish 1; fetch -> [1]",
        "watch | write 1; final-watch",
        "adya-g2 | insert 1 :key 1",
        "none | insert 1",
        "upsert | upsert; read -> [1]",
        "none | upsert 1; read -> 1",
        "monotonic | inc -> {1 2}",
        "none | inc; read -> 1",
        "monotonic | add -> {:val 1 :sts 2}",
        "causal | read-init; write 1",
        "dirty-read | write 1; strong-read -> [1]",
        "dirty-read | write 1; read -> [1 1]",
        "none | add 1; read -> 1",
        "eventual-counter | add 1; read nil :final? true -> 1",
        "set-full | add 1; read nil :final? true -> [1]",
        "causal-reverse | write 1; write 2; read -> [1 2]",
        "causal-reverse:strict | write 1; failed write 2; read -> [1]",
        "none | write 1; write [1]; read -> [1]",
        "sequential | write 4; read 4 -> [4 [\"4_1\" \"4_0\"]]",
        "kafka | send [[:send 1 1]]",
        "kafka | txn [[:send 1 1]]",
        "none | txn [[:w 1 1]]",
        "long-fork | write [[:w 1 1]]; read [[:r 1 nil] [:r 2 nil]]",
        "none | write [[:w 1 2]]; read [[:r 1 nil] [:r 2 nil]]",
        "none | write [[:w 1 1]]; read [[:r 1 nil]]",
        "none | write [[:w 1 1]]; write [[:w 1 1]]; read [[:r 1 nil] [:r 2 nil]]",
      })
  void is_told_by_its_operations_unless_a_model_may_fit(String check, String operations) {
    assertEquals(check, checkOf(operations, JepsenTest.NONE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set-full | -w g-set | valid",
        "eventual-counter | --workload pn-counter | valid",
        "set-full | '' | stable-count",
        "set | '' | recovered",
        "counter | '' | reads errors",
        "none | '' | reads",
      })
  void of_additions_is_the_one_that_Jepsen_used(String check, String settings, String fields) {
    var results = new JepsenResults("valid", List.of(), "valid", Set.of(fields.split(" ")), false);

    assertEquals(check, checkOf("add 1; read", new JepsenTest("", settings, Optional.of(results))));
  }

  @ParameterizedTest
  @CsvSource({"valid, true", "invalid, false", "unknown, false"})
  void has_passed_in_Jepsen_only_if_its_workload_was_valid(String validity, boolean hasPassed) {
    var results = new JepsenResults(validity, List.of(), validity, Set.of(), false);

    assertEquals(hasPassed, new JepsenTest("", "", Optional.of(results)).passed());
  }

  @Test
  void takes_its_options_from_the_log_beside_the_history(@TempDir Path store) throws IOException {
    Path folder = Files.createDirectories(store.resolve("bank/20260101"));
    Path history = folder.resolve("history.edn");
    assertEquals(JepsenTest.NONE, JepsenTest.readNextTo(history));
    Files.writeString(history, "");
    Files.writeString(
        folder.resolve("jepsen.log"),
        ":total-amount 100 :negative-balances? true --consistency-models"
            + " read-committed,serializable");

    JepsenTest test = JepsenTest.readNextTo(history);

    assertEquals("bank", test.name());
    assertEquals("bank:100:negative-balances", checkOf("transfer", test));
    assertEquals(Isolation.named("serializable"), test.isolation());
    assertFalse(test.passed());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bank | read -> {0 5}; read -> {} | read -> {0 5}",
        "upsert | upsert; read -> [] | read -> [1]",
        "dirty-read | write 1; failed read | failed write 2",
        "causal-reverse | write 1; read -> [1] | read -> [1 2]",
      })
  void needs_something_to_check(String check, String tooLittle, String more) {
    assertTrue(
        AggregateCheckInference.missingEvidence(SequentialHistory.of(tooLittle), check)
            .isPresent());
    assertEquals(
        Optional.empty(),
        AggregateCheckInference.missingEvidence(
            SequentialHistory.of(tooLittle + ";" + more), check));
  }
}
