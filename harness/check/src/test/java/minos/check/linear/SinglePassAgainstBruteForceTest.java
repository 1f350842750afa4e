package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.refute.CountBoundsCheck;
import minos.check.refute.ValueSourceCheck;
import minos.check.weaker.BoundedStaleness;
import minos.history.Columns;
import minos.history.History;
import minos.history.write.JsonLines;
import minos.model.AddAndGetCounter;
import minos.model.CellModel;
import minos.model.Counter;
import minos.model.Elements;
import minos.model.EtcdStore;
import minos.model.Model;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@RandomHistories
@DisplayName("The checks that take one pass, beside brute force")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@Tag("computing")
class SinglePassAgainstBruteForceTest {
  private static final int HISTORIES = RandomHistories.Count.of(10_000);
  private static final int SEED = Integer.getInteger("seed", 0);

  static List<ModelUnderTest<?>> subjects() {
    return ModelUnderTest.all().stream()
        .filter(it ->
            it.model() instanceof CellModel
                || it.model() instanceof EtcdStore
                || it.model() instanceof Counter
                || it.model() instanceof AddAndGetCounter)
        .filter(it -> !(it.model() instanceof Elements) || it.fs().contains("read"))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("subjects")
  void refute_only_histories_without_an_order_even_if_reads_may_be_stale(
      ModelUnderTest<?> subject) {
    int refuted = 0;

    for (int seed = SEED; seed < SEED + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      History history =
          SimulatedHistory.of(subject, random, 1 + random.nextInt(14), 1 + random.nextInt(4));
      Model<?> stale = BoundedStaleness.byVersions(subject.model(), seed % 3).baseChecker().model();
      for (Model<?> model : List.of(subject.model(), stale)) {
        if (refutation(model, history).isPresent()) {
          refuted++;
          assertFalse(
              BruteForce.isLinearizable(model, history.operations()),
              () -> model + "\n" + history.ops().stream().map(JsonLines::line).toList());
        }
      }
    }

    assertTrue(refuted >= HISTORIES / 100, refuted + " are refuted");
  }

  private static Optional<Counterexample> refutation(Model<?> model, History history) {
    Calls calls = new CallsByObject(model, Columns.of(history)).searchInput(0).calls();
    return CountBoundsCheck.find(model, calls).or(() -> ValueSourceCheck.find(model, calls));
  }
}
