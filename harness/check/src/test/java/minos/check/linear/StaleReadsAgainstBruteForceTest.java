package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.weaker.BoundedStaleness;
import minos.history.History;
import minos.history.write.JsonLines;
import minos.model.CellModel;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@RandomHistories
@DisplayName("Reads that may be some versions behind, beside brute force")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@Tag("computing")
class StaleReadsAgainstBruteForceTest {
  private static final int HISTORIES = RandomHistories.Count.of(2_000);
  private static final int SEED = Integer.getInteger("seed", 0);
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  static List<ModelUnderTest<?>> subjects() {
    return ModelUnderTest.all().stream().filter(it -> it.model() instanceof CellModel).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("subjects")
  void get_the_same_verdict(ModelUnderTest<?> subject) {
    for (int seed = SEED; seed < SEED + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      History history =
          SimulatedHistory.of(subject, random, 1 + random.nextInt(12), 1 + random.nextInt(4));
      BoundedStaleness checker = BoundedStaleness.byVersions(subject.model(), 1 + seed % 2);

      assertEquals(
          !BruteForce.isLinearizable(checker.baseChecker().model(), history.operations()),
          checker.check(history, AMPLE).validity() == Validity.INVALID,
          () -> history.ops().stream().map(JsonLines::line).toList().toString());
    }
  }
}
