package minos.check.online;

import java.util.Optional;
import java.util.function.IntFunction;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterCalls;
import minos.check.linear.SpecializedAlgorithms;
import minos.check.search.SearchBudget;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.register.ZoneCheck;
import minos.model.Elements;
import minos.model.OneValue;

/**
 * The result of a specialized algorithm for the operations on one object so far; operations that
 * have not returned may or may not have taken effect.
 *
 * @param contradicts whether the calls contradict each other, whatever follows
 * @param observes whether some call observed the state
 * @param forgettable calls that no call can depend on that begins or returns from an event on
 */
record SpecializedAlgorithmResult(
    Calls calls,
    boolean contradicts,
    boolean observes,
    IntFunction<SpecializedAlgorithm.Forgettable> forgettable) {

  /** Runs the algorithm; empty if there is none for this object and its operations. */
  static Optional<SpecializedAlgorithmResult> of(CallsByObject layout, SearchBudget budget) {
    return switch (layout.model()) {
      case OneValue one -> layout.valueCalls(0).flatMap(SpecializedAlgorithmResult::byZones);
      case Elements set -> {
        Calls calls = layout.callsWithoutUnknown(0, "contains");
        yield ElementwiseSetSearch.of(calls).flatMap(parts -> byElements(calls, parts, budget));
      }
      default -> SpecializedAlgorithms.of(layout, 0).map(SpecializedAlgorithmResult::specially);
    };
  }

  private static Optional<SpecializedAlgorithmResult> byZones(RegisterCalls values) {
    return ZoneCheck.of(values)
        .map(zones ->
            new SpecializedAlgorithmResult(
                values.calls(),
                zones.contradiction().isPresent(),
                values.observes(),
                rank ->
                    new SpecializedAlgorithm.Forgettable(
                        zones.forgettable(rank), Optional.empty())));
  }

  private static Optional<SpecializedAlgorithmResult> byElements(
      Calls calls, ElementwiseSetSearch parts, SearchBudget budget) {
    ElementwiseSetSearch.Answer answer = parts.check(budget);
    return answer.refuted().isEmpty() && answer.unknown().isPresent()
        ? Optional.empty()
        : Optional.of(
            new SpecializedAlgorithmResult(
                calls,
                answer.refuted().isPresent(),
                parts.observes(),
                rank -> SpecializedAlgorithm.Forgettable.NONE));
  }

  private static SpecializedAlgorithmResult specially(SpecializedAlgorithm special) {
    Calls calls = special.calls();
    return new SpecializedAlgorithmResult(
        calls,
        special.contradiction(calls.events().length - 1).isPresent(),
        special.observes(),
        special::forgettable);
  }
}
