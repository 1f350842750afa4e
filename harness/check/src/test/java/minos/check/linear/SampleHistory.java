package minos.check.linear;

import java.util.List;
import java.util.SplittableRandom;
import minos.history.History;
import minos.model.Model;
import minos.model.Models;
import minos.model.OneValue;

/**
 * A small random history of one object, for tests in other packages.
 *
 * @param model of the object
 * @param isLinearizable by brute force
 */
public record SampleHistory(Model<?> model, History history, boolean isLinearizable) {

  /**
   * Kinds of histories: each model with different operations and values, and its default initial
   * value. Without objects that begin otherwise than usual, which only options can say.
   */
  public static List<String> kinds() {
    return ModelUnderTest.all().stream()
        .filter(subject -> isUsual(subject.model()))
        .map(ModelUnderTest::name)
        .toList();
  }

  private static boolean isUsual(Model<?> model) {
    boolean nilIsFound = !(model instanceof OneValue value) || value.nilIsFound();
    Model<?> usual = Models.named(model.name()).orElseThrow();
    return nilIsFound && usual.initial().equals(model.initial());
  }

  public static SampleHistory of(String kind, int seed) {
    ModelUnderTest<?> subject =
        ModelUnderTest.all().stream()
            .filter(one -> one.name().equals(kind))
            .findFirst()
            .orElseThrow();
    SplittableRandom random = new SplittableRandom(seed);
    History history =
        SimulatedHistory.of(subject, random, 1 + random.nextInt(8), 1 + random.nextInt(4));
    return new SampleHistory(
        subject.model(), history, BruteForce.isLinearizable(subject.model(), history.operations()));
  }
}
