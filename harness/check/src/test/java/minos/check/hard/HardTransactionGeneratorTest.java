package minos.check.hard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.history.Columns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Many transactions from a seed")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HardTransactionGeneratorTest {
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @ParameterizedTest
  @EnumSource(HardTransactionGenerator.Kind.class)
  void are_strictly_serializable_unless_they_read_what_was_there_when_they_began(
      HardTransactionGenerator.Kind kind) {
    for (int seed = 0; seed < 5; seed++) {
      Columns sound = HardTransactionGenerator.of(kind, 500, 5, false, seed);

      assertEquals(500, sound.size());
      assertTrue(sound.count(Columns.INFO) > 0);
      assertEquals(Validity.VALID, judged(sound).validity(), () -> judged(sound).toString());
      assertEquals(
          Validity.INVALID,
          judged(HardTransactionGenerator.of(kind, 500, 5, true, seed)).validity());
    }
  }

  @ParameterizedTest
  @EnumSource(HardTransactionGenerator.Kind.class)
  void keep_the_levels_that_allow_lost_updates_if_they_read_snapshots(
      HardTransactionGenerator.Kind kind) {
    Columns history = HardTransactionGenerator.withLostUpdates(kind, 1_000, 5, 1);
    Isolation kept = new Isolation(Isolation.Level.PREFIX, Isolation.Order.SESSION);

    for (String level : List.of("read-atomic", "causal", kept.name(), "cursor-stability")) {
      Verdict verdict =
          new IsolationChecker(Isolation.named(level).orElseThrow()).check(history, AMPLE);
      assertEquals(
          level.equals("cursor-stability") ? Validity.INVALID : Validity.VALID,
          verdict.validity(),
          level);
    }
  }

  private static Verdict judged(Columns history) {
    return new IsolationChecker(Isolation.STRICT_SERIALIZABLE).check(history, AMPLE);
  }
}
