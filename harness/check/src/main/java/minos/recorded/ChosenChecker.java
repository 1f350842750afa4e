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
   * Returns the aggregate check that fits the operations, and its strict form if it has one. For
   * {@code total-queue} without results from Jepsen, also returns {@code at-least-once}.
   */
  static List<ChosenChecker> ofAggregate(String check, JepsenTest test) {
    // Jepsen counts an element as lost even if a dequeue of unknown outcome may have taken it.
    boolean includesAtLeastOnce = check.equals("total-queue") && test.results().isEmpty();
    return Stream.of(check, check + ":strict", "at-least-once")
        .limit(includesAtLeastOnce ? 3 : 2)
        .flatMap(name ->
            AggregateChecks.named(name).stream()
                .map(checker ->
                    new ChosenChecker(
                        checker,
                        new AssumedModel(name, null, AssumedModel.Source.WORKLOAD),
                        "valid")))
        .toList();
  }

  /**
   * The checker of an isolation level that the user did not name.
   *
   * @param isLevelFromJepsen whether Jepsen's run was tested for this level
   */
  static ChosenChecker ofTransactions(Checker checker, boolean isLevelFromJepsen) {
    AssumedModel.Source source =
        isLevelFromJepsen ? AssumedModel.Source.JEPSEN : AssumedModel.Source.OPERATIONS;
    return new ChosenChecker(
        checker, new AssumedModel(AssumedModel.TRANSACTIONS, null, source), checker.name());
  }

  /** The same checker without explanations of violations. */
  public ChosenChecker brief() {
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
