package minos.check.anomaly.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.history.Columns;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Of transactions on a serial store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("random")
class PlantedAnomalyTest {
  private static final int TRANSACTIONS = 400;
  private static final int SEEDS = Boolean.getBoolean("minos.long") ? 5 : 2;
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @ParameterizedTest(name = "lists: {0}")
  @ValueSource(booleans = {true, false})
  void none_is_refused(boolean lists) {
    for (int seed = 0; seed < 10 * SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      TransactionScript play = SerialStore.of(random, TRANSACTIONS, 5, lists);

      Verdict verdict =
          new IsolationChecker(Isolation.STRICT_SERIALIZABLE).check(play.history(random), AMPLE);

      assertEquals(Validity.VALID, verdict.validity(), "seed " + seed + verdict.reasons());
    }
  }

  @ParameterizedTest
  @EnumSource(AnomalyExamples.class)
  @Tag("computing")
  void exactly_the_one_is_found_that_was_planted(AnomalyExamples anomaly) {
    boolean lists =
        anomaly.play().acts().stream()
            .flatMap(act -> act.steps().stream())
            .anyMatch(step -> ((List<?>) step).get(0).equals("append"));
    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      TransactionScript play =
          SerialStore.of(random, TRANSACTIONS, 5, lists)
              .with(anomaly.play(), 10 * random.nextInt(TRANSACTIONS));

      Columns history = Columns.of(play.history(random));
      for (Isolation isolation : Isolation.all()) {
        Verdict verdict = new IsolationChecker(isolation).check(history, AMPLE);
        assertEquals(
            anomaly.violates(isolation) ? Validity.INVALID : Validity.VALID,
            verdict.validity(),
            () -> isolation.name() + verdict.reasons());
        if (anomaly.hasLabelAt(isolation)) {
          assertPlanted(anomaly, verdict);
        }
      }
    }
  }

  /** Transactions append twice to a list, but only the second element is ever read. */
  @Test
  @Tag("long")
  void lost_appends_are_found_though_the_rest_of_their_transactions_is_there() {
    TransactionScript play = SerialStore.of(new SplittableRandom(1), 5_000, 5, true);
    Set<Object> lost =
        play.acts().stream()
            .filter(act -> act.type() == Op.Type.OK)
            .flatMap(act -> firstOfTwoAppends(act).stream())
            .limit(75)
            .collect(Collectors.toSet());
    TransactionScript lossy = new TransactionScript();
    for (TransactionScript.Act act : play.acts()) {
      List<List<?>> steps = act.sequence().stream().<List<?>>map(step -> less(step, lost)).toList();
      lossy.act(act.process(), act.begin(), act.end(), act.type(), steps);
    }

    Columns whole = Columns.of(play.history());
    Columns lacking = Columns.of(lossy.history());
    assertEquals(75, lost.size());
    for (Isolation isolation : Isolation.all()) {
      assertEquals(Validity.VALID, new IsolationChecker(isolation).check(whole, AMPLE).validity());
      assertEquals(
          Validity.INVALID, new IsolationChecker(isolation).check(lacking, AMPLE).validity());
    }
  }

  private static List<Object> firstOfTwoAppends(TransactionScript.Act act) {
    List<List<?>> appends =
        act.sequence().stream().filter(step -> step.getFirst().equals("append")).toList();
    boolean isTwice = appends.size() == 2 && appends.get(0).get(1).equals(appends.get(1).get(1));
    return isTwice ? List.of(appends.getFirst().get(2)) : List.of();
  }

  private static List<?> less(List<?> step, Set<Object> lost) {
    return step.get(2) instanceof List<?> list
        ? TransactionScript.reads(
            (String) step.get(1),
            list.stream().filter(element -> !lost.contains(element)).toArray())
        : step;
  }

  private static void assertPlanted(AnomalyExamples anomaly, Verdict verdict) {
    assertTrue(
        verdict.reasons().stream().anyMatch(reason -> reason.startsWith(anomaly.label() + ": ")),
        verdict.reasons()::toString);
    assertTrue(
        verdict.counterexample().orElseThrow().core().stream()
            .allMatch(operation -> String.valueOf(operation.invocation().value()).contains(", p")),
        verdict.reasons()::toString);
  }
}
