package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.linear.Linearizability;
import minos.check.linear.SampleHistory;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.read.HistoryReader;
import minos.history.write.JsonLines;
import minos.library.HistoryCheck;
import minos.model.FifoQueue;
import minos.model.Model;
import minos.recorded.infer.JepsenTest;
import minos.recorded.infer.ModelInference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The models that a history fits")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ModelInferenceTest {
  private static final int HISTORIES = Integer.getInteger("histories", 300);
  private static final int SEED = Integer.getInteger("seed", 0);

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
        "push 5; pop -> 5 | stack",
        "txn [[:r \"x\" nil] [:w \"y\" 1]] -> [[:r \"x\" 2] [:w \"y\" 1]] | multi-register",
        "write [[:w 1 1]]; read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 nil]] | multi-register",
        "write 3; enqueue 3 | ''",
      })
  void are_told_by_operations_and_their_results(String operations, String models) throws Exception {
    assertEquals(
        models,
        String.join(
            ", ",
            ModelInference.fittingModels(history(operations)).stream().map(Model::name).toList()));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "txn [[:append 1 1]]; txn [[:r 1 nil]] -> [[:r 1 [1]]] | true",
        "write [[:append 1 1]]; read [[:r 1 nil]] -> [[:r 1 [1]]] | true",
        "txn [[:w 1 1]]; txn [[:r 1 nil]] -> [[:r 1 1]] | false",
        "append 1; read -> [1] | false",
      })
  void are_none_if_transactions_append(String operations, boolean transactions) throws Exception {
    assertEquals(
        transactions, ModelInference.isolation(history(operations), JepsenTest.NONE).isPresent());
  }

  @ParameterizedTest(name = "{0} first: {1}")
  @CsvSource({
    "oldest, fifo-queue",
    "smallest, priority-queue",
    "any, 'fifo-queue, priority-queue'"
  })
  void are_told_by_the_order_in_which_many_elements_come_out(String order, String models)
      throws Exception {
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
            ModelInference.fittingModels(history(operations.toString())).stream()
                .map(Model::name)
                .toList()));
  }

  static List<String> kinds() {
    // Old values and counts are recognized by their results. InferredVerdictTest has wrong ones,
    // except for 0, which counts as an acknowledgement.
    return SampleHistory.kinds().stream().filter(kind -> !kind.contains("-returns-")).toList();
  }

  /** With -Dhistories=N -Dseed=N: more histories, and others. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("kinds")
  @Tag("long")
  void never_give_a_verdict_that_is_wrong_for_what_the_objects_are(String kind) throws Exception {
    Map<Validity, Integer> seen = new EnumMap<>(Validity.class);
    for (int seed = SEED; seed < SEED + HISTORIES; seed++) {
      SampleHistory random = SampleHistory.of(kind, seed);
      Validity verdict = verdict(Columns.of(random.history()));
      seen.merge(verdict, 1, Integer::sum);
      boolean isValidFifo =
          kind.startsWith("priority-queue")
              && verdict == Validity.VALID
              && Linearizability.ofRecorded(new FifoQueue())
                      .check(random.history(), new Budget(Duration.ofHours(1), () -> 0L))
                      .validity()
                  == Validity.VALID;
      if (verdict != Validity.UNKNOWN && !isValidFifo) {
        Validity expected = random.isLinearizable() ? Validity.VALID : Validity.INVALID;
        assertEquals(expected, verdict, () -> text(random));
      }
    }
    assertTrue(
        HISTORIES < 100 || seen.getOrDefault(Validity.VALID, 0) > HISTORIES / 10,
        kind + " hardly ever has a verdict: " + seen);
  }

  private static Validity verdict(Columns columns) throws Exception {
    return HistoryCheck.of(columns.history()).verdict().validity();
  }

  private static String text(SampleHistory random) {
    return random.model().name()
        + "\n"
        + String.join("\n", random.history().ops().stream().map(JsonLines::line).toList());
  }

  /** One after another, as {@code f argument -> result}. */
  private static Columns history(String operations) throws Exception {
    StringBuilder edn = new StringBuilder();
    for (String operation : operations.split(";", -1)) {
      if (operation.isBlank()) {
        continue;
      }
      String[] parts = operation.strip().split("->", -1);
      String[] call = parts[0].strip().split(" ", 2);
      String argument = call.length == 1 ? "nil" : call[1].strip();
      String result = parts.length == 1 ? argument : parts[1].strip();
      String event = "{:process 0 :type %s :f :%s :value %s}%n";
      edn.append(event.formatted(":invoke", call[0], argument));
      edn.append(event.formatted(":ok", call[0], result));
    }
    return HistoryReader.load(
            new ByteArrayInputStream(edn.toString().getBytes(StandardCharsets.UTF_8)),
            "h",
            false,
            FieldNames.DEFAULT)
        .columns();
  }
}
