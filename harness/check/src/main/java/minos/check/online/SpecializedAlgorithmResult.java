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
 * What a specialized algorithm has found in an object's operations so far. Such an algorithm
 * handles a single kind of object, such as a queue. Open operations may or may not have taken
 * effect.
 *
 * @param hasContradiction whether the calls are non-linearizable, regardless of later events
 * @param observesState whether some call observed the state
 * @param discardableAtRank maps an event's rank (its position among the object's events) to the
 *     calls that no longer matter from that event on
 */
record SpecializedAlgorithmResult(
    Calls calls,
    boolean hasContradiction,
    boolean observesState,
    IntFunction<SpecializedAlgorithm.Discardable> discardableAtRank) {

  /** The columns hold a single object. */
  private static final int ONLY_OBJECT = 0;

  /** Runs the algorithm; empty if there is none for this object and its operations. */
  static Optional<SpecializedAlgorithmResult> compute(
      CallsByObject callsByObject, SearchBudget budget) {
    return switch (callsByObject.model()) {
      case OneValue register ->
          callsByObject
              .registerCalls(ONLY_OBJECT)
              .flatMap(SpecializedAlgorithmResult::checkRegister);
      case Elements set -> {
        Calls calls = callsByObject.withoutCrashedReads(ONLY_OBJECT, /* readName= */ "contains");
        yield ElementwiseSetSearch.of(calls).flatMap(search -> checkSet(calls, search, budget));
      }
      default ->
          SpecializedAlgorithms.of(callsByObject, ONLY_OBJECT)
              .map(SpecializedAlgorithmResult::checkWith);
    };
  }

  private static Optional<SpecializedAlgorithmResult> checkRegister(RegisterCalls registerCalls) {
    return ZoneCheck.of(registerCalls)
        .map(zones ->
            new SpecializedAlgorithmResult(
                registerCalls.calls(),
                zones.contradiction().isPresent(),
                registerCalls.observesState(),
                rank ->
                    new SpecializedAlgorithm.Discardable(
                        zones.discardable(rank), /* resultingState= */ Optional.empty())));
  }

  private static Optional<SpecializedAlgorithmResult> checkSet(
      Calls calls, ElementwiseSetSearch search, SearchBudget budget) {
    ElementwiseSetSearch.Result result = search.check(budget);
    boolean isUndecided = result.counterexample().isEmpty() && result.unknownReason().isPresent();
    return isUndecided
        ? Optional.empty()
        : Optional.of(
            new SpecializedAlgorithmResult(
                calls,
                result.counterexample().isPresent(),
                search.observesState(),
                rank -> SpecializedAlgorithm.Discardable.NONE));
  }

  private static SpecializedAlgorithmResult checkWith(SpecializedAlgorithm algorithm) {
    Calls calls = algorithm.calls();
    int lastRank = calls.lastRank();
    return new SpecializedAlgorithmResult(
        calls,
        algorithm.contradiction(lastRank).isPresent(),
        algorithm.observesState(),
        algorithm::discardable);
  }
}
