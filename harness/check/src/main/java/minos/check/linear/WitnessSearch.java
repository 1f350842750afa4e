package minos.check.linear;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.proof.Witness;
import minos.check.proof.WitnessCheck;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.register.ZoneCheck;
import minos.history.Columns;
import minos.history.Operation;

/**
 * Finds an order of operations that proves an object valid, with the algorithm that found it valid.
 *
 * @param key number of the object
 * @param onlySearch whether to skip the specialized algorithms
 */
public record WitnessSearch(
    CallsByObject layout, int key, SearchBudget budget, boolean onlySearch) {

  /** One order for all objects; empty if time or memory ran out. */
  public static Optional<List<Operation>> ofHistory(
      Linearizability checker, Columns columns, Budget budget) {
    CallsByObject layout = new CallsByObject(checker.model(), columns);
    SearchBudget whole =
        new SearchBudget(budget.time().toNanos(), budget, budget.limits().memoryBytes());
    SortedMap<Integer, List<Operation>> byMoment = new TreeMap<>();
    for (int key = 0; key < columns.keys(); key++) {
      Optional<Witness> witness = new WitnessSearch(layout, key, whole, false).verified();
      if (witness.isEmpty()) {
        return Optional.empty();
      }
      // An operation can take effect as soon as it and all before it have begun.
      int moment = 0;
      for (int op : witness.get().order()) {
        moment = Math.max(moment, columns.invoked(op));
        byMoment.computeIfAbsent(moment, any -> new ArrayList<>()).add(columns.operation(op));
      }
    }
    return Optional.of(byMoment.values().stream().flatMap(List::stream).toList());
  }

  /** Empty if time or memory ran out. */
  Optional<Witness> verified() {
    Optional<Witness> witness = order().map(order -> new Witness(key, order));
    Optional<String> objection =
        witness.flatMap(new WitnessCheck(layout.model(), layout.columns())::objection);
    if (objection.isPresent()) {
      throw new IllegalStateException(
          "internal error: the order that was found is wrong: " + objection.get());
    }
    return witness;
  }

  private Optional<int[]> order() {
    return switch (ObjectAlgorithm.of(layout, key, onlySearch)) {
      case ObjectAlgorithm.Zones it -> byZones(it.values().calls(), it.zones());
      case ObjectAlgorithm.Appends it ->
          it.zones().isPresent()
              ? byZones(it.values().calls(), it.zones().get())
              : bySearch(it.values().searchInput());
      case ObjectAlgorithm.Scheduling it -> found(it.finder());
      case ObjectAlgorithm.Elementwise it ->
          it.parts().order(budget).map(order -> operations(it.calls(), order));
      case ObjectAlgorithm.Revisions it -> bySearch(it.guided());
      case ObjectAlgorithm.Specialized it -> specially(it.algorithm());
      case ObjectAlgorithm.Search it -> bySearch(it.input());
    };
  }

  private static Optional<int[]> specially(SpecializedAlgorithm special) {
    Calls calls = special.calls();
    return Optional.of(operations(calls, special.order(calls.events().length - 1)));
  }

  private static Optional<int[]> byZones(Calls calls, ZoneCheck zones) {
    return Optional.of(operations(calls, zones.order(calls.events().length - 1)));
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
