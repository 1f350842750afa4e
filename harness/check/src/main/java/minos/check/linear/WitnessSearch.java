package minos.check.linear;

import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterCalls;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.lock.FencedLockAlgorithm;
import minos.check.special.register.RepeatedValueAlgorithm;
import minos.check.special.register.ZoneCheck;
import minos.model.Elements;
import minos.model.FencedLock;
import minos.model.OneValue;

/**
 * Finds an order of operations that proves an object valid, with the algorithm that found it valid.
 *
 * @param key number of the object
 * @param onlySearch whether to skip the specialized algorithms
 */
record WitnessSearch(CallsByObject layout, int key, SearchBudget budget, boolean onlySearch) {

  /** Returns the operations by their numbers in the columns; empty if time or memory ran out. */
  Optional<int[]> order() {
    if (onlySearch) {
      return bySearch(layout.searchInput(key));
    }
    return switch (layout.model()) {
      case OneValue one ->
          layout
              .valueCalls(key)
              .or(() -> layout.textCalls(key))
              .map(this::byValues)
              .orElseGet(() -> bySearch(layout.searchInput(key)));
      case Elements set -> {
        Calls calls = layout.callsWithoutUnknown(key, "contains");
        yield ElementwiseSetSearch.of(calls)
            .map(parts -> parts.order(budget).map(order -> operations(calls, order)))
            .orElseGet(() -> bySearch(layout.searchInput(key)));
      }
      case FencedLock lock ->
          FencedLockAlgorithm.of(layout.callsWithoutUnknown(key, "read"))
              .map(WitnessSearch::found)
              .orElseGet(() -> bySearch(layout.searchInput(key)));
      default ->
          SpecializedAlgorithms.of(layout, key)
              .map(WitnessSearch::specially)
              .orElseGet(() -> bySearch(layout.searchInput(key)));
    };
  }

  private static Optional<int[]> specially(SpecializedAlgorithm special) {
    Calls calls = special.calls();
    return Optional.of(operations(calls, special.order(calls.events().length - 1)));
  }

  private Optional<int[]> byValues(RegisterCalls values) {
    Calls calls = values.calls();
    Optional<ZoneCheck> zones = ZoneCheck.of(values);
    if (zones.isPresent()) {
      return Optional.of(operations(calls, zones.get().order(calls.events().length - 1)));
    }
    Optional<OrderFinder> orders = RepeatedValueAlgorithm.of(values);
    return orders.isPresent() ? found(orders.get()) : bySearch(values.searchInput());
  }

  private static Optional<int[]> found(OrderFinder finder) {
    Calls calls = finder.calls();
    return finder.order(calls.events().length - 1).map(order -> operations(calls, order));
  }

  private Optional<int[]> bySearch(CallsByObject.SearchInput judged) {
    return LinearizationSearch.order(judged.calls(), judged.steps(), budget)
        .map(order -> operations(judged.calls(), order));
  }

  private static int[] operations(Calls calls, int[] order) {
    return IntStream.of(order).map(call -> calls.op()[call]).toArray();
  }
}
