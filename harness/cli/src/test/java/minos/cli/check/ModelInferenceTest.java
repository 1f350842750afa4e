package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.linear.Linearizability;
import minos.check.linear.SampleHistory;
import minos.history.Columns;
import minos.history.write.JsonLines;
import minos.library.HistoryCheck;
import minos.model.FifoQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The models that a history fits")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ModelInferenceTest {
  private static final int HISTORIES = Integer.getInteger("histories", 300);
  private static final int SEED = Integer.getInteger("seed", 0);

  static List<String> kinds() {
    // Old values and counts are recognized by their results. InferredVerdictTest has wrong ones,
    // except for 0, which counts as an acknowledgement.
    return SampleHistory.kinds().stream().filter(kind -> !kind.contains("-returns-")).toList();
  }

  /** With -Dhistories=N -Dseed=N: more histories, and others. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("kinds")
  @Tag("long")
  @Tag("nightly")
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
}
