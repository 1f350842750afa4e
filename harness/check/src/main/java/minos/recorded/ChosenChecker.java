package minos.recorded;

import java.util.List;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.check.linear.Linearizability;
import minos.model.Models;
import minos.recorded.infer.JepsenTest;

/**
 * A checker and its model.
 *
 * @param property the adjective for a valid history, as in "linearizable"
 */
public record ChosenChecker(Checker checker, AssumedModel model, String property) {

  /**
   * Returns the named aggregate check and its strict variant, if any. Adds {@code at-least-once}
   * for {@code total-queue} if Jepsen's results are missing.
   */
  static List<ChosenChecker> ofAggregate(String check, JepsenTest test) {
    // Jepsen's total-queue counts an element as lost even if an indeterminate dequeue may have it.
    boolean includesAtLeastOnce = check.equals("total-queue") && test.results().isEmpty();
    String strict = check + ":strict";
    Stream<String> names =
        includesAtLeastOnce ? Stream.of(check, strict, "at-least-once") : Stream.of(check, strict);
    return names
        .flatMap(name ->
            AggregateChecks.named(name).stream()
                .map(checker ->
                    new ChosenChecker(
                        checker,
                        new AssumedModel(name, /* initial= */ null, AssumedModel.Source.WORKLOAD),
                        /* property= */ "valid")))
        .toList();
  }

  /**
   * Wraps the checker of an inferred isolation level.
   *
   * @param isLevelFromJepsen whether the level comes from Jepsen's log
   */
  static ChosenChecker ofTransactions(Checker checker, boolean isLevelFromJepsen) {
    AssumedModel.Source source =
        isLevelFromJepsen ? AssumedModel.Source.JEPSEN : AssumedModel.Source.OPERATIONS;
    return new ChosenChecker(
        checker,
        new AssumedModel(AssumedModel.TRANSACTIONS, /* initial= */ null, source),
        checker.name());
  }

  /** The same checker without explanations of violations. */
  public ChosenChecker withoutExplanations() {
    return new ChosenChecker(checker.brief(), model, property);
  }

  /** The same checker with another name for its model. */
  public ChosenChecker withModelName(String name) {
    return new ChosenChecker(
        checker, new AssumedModel(name, model.initial(), model.source()), property);
  }

  boolean hasCustomModel() {
    return checker instanceof Linearizability linear && !Models.isBuiltIn(linear.model());
  }
}
