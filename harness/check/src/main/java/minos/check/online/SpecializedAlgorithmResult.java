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
 * @param forgettable maps an event to the calls that are irrelevant to every call that begins or
 *     returns at or after that event
 */
record SpecializedAlgorithmResult(
    Calls calls,
    boolean contradicts,
    boolean observes,
    IntFunction<SpecializedAlgorithm.Forgettable> forgettable) {

  /** Runs the algorithm; empty if there is none for this object and its operations. */
  static Optional<SpecializedAlgorithmResult> of(CallsByObject callsByObject, SearchBudget budget) {
    return switch (callsByObject.model()) {
      case OneValue one ->
          callsByObject.registerCalls(0).flatMap(SpecializedAlgorithmResult::byZones);
      case Elements set -> {
        Calls calls = callsByObject.callsWithoutUnknown(0, "contains");
        yield ElementwiseSetSearch.of(calls).flatMap(search -> byElements(calls, search, budget));
      }
      default ->
          SpecializedAlgorithms.of(callsByObject, 0).map(SpecializedAlgorithmResult::bySpecialized);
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
      Calls calls, ElementwiseSetSearch search, SearchBudget budget) {
    ElementwiseSetSearch.Answer answer = search.check(budget);
    return answer.counterexample().isEmpty() && answer.unknownReason().isPresent()
        ? Optional.empty()
        : Optional.of(
            new SpecializedAlgorithmResult(
                calls,
                answer.counterexample().isPresent(),
                search.observes(),
                rank -> SpecializedAlgorithm.Forgettable.NONE));
  }

  private static SpecializedAlgorithmResult bySpecialized(SpecializedAlgorithm algorithm) {
    Calls calls = algorithm.calls();
    return new SpecializedAlgorithmResult(
        calls,
        algorithm.contradiction(calls.events().length - 1).isPresent(),
        algorithm.observes(),
        algorithm::forgettable);
  }
}
