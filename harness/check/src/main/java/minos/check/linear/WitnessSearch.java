package minos.check.linear;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import minos.check.Budget;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.CallsByObject.SearchInput;
import minos.check.calls.CountedMismatches;
import minos.check.proof.Witness;
import minos.check.proof.WitnessCheck;
import minos.check.refute.ValueSourceCheck;
import minos.check.search.LinearizationSearch;
import minos.check.search.QueuePairSearch;
import minos.check.search.SearchBudget;
import minos.check.special.OrderFinder;
import minos.check.special.register.MismatchOrderFinder;
import minos.history.Columns;
import minos.history.Operation;
import minos.model.MismatchCalls;
import minos.model.Model;

/**
 * Finds a linearization (a witness) of a linearizable object, with the same algorithm that gave the
 * verdict.
 *
 * @param key the object's number
 * @param onlySearch whether to skip the specialized algorithms
 */
public record WitnessSearch(
    CallsByObject callsByObject, int key, SearchBudget budget, boolean onlySearch) {

  private static final int BASE_BRIEF_STEPS = 500_000;
  private static final int BRIEF_STEPS_PER_CALL = 100;

  /** Soon ends a brief search in a long history that is not linearizable. */
  private static final long BRIEF_BYTES_MAX = 128 << 20;

  /**
   * Returns a function that searches briefly for the order of an object's operations, for a checker
   * that verifies the order itself and has other means if none is found.
   */
  public static IntFunction<Optional<int[]>> briefly(
      Model<?> model, Columns columns, Budget budget) {
    CallsByObject callsByObject = new CallsByObject(model, columns);
    long memoryBytes = Math.min(budget.limits().memoryBytes(), BRIEF_BYTES_MAX);
    SearchBudget shared = new SearchBudget(budget.time().toNanos() / 2, budget, memoryBytes);
    return key -> {
      try {
        SearchInput input = callsByObject.searchInput(key);
        long steps = BASE_BRIEF_STEPS + (long) BRIEF_STEPS_PER_CALL * input.calls().size();
        return ValueSourceCheck.find(model, input.calls()).isPresent()
            ? Optional.empty()
            : new WitnessSearch(callsByObject, key, shared.limitedTo(steps), /* onlySearch= */ true)
                .bySearch(input);
      } catch (IllegalArgumentException e) {
        return Optional.empty(); // The other checker may know more forms of operations.
      }
    };
  }

  /** Merges the linearizations of all objects into one order; empty if time or memory ran out. */
  public static Optional<List<Operation>> linearizeHistory(
      Linearizability checker, Columns columns, Budget budget) {
    CallsByObject callsByObject = new CallsByObject(checker.model(), columns);
    SearchBudget sharedBudget =
        new SearchBudget(budget.time().toNanos(), budget, budget.limits().memoryBytes());
    SortedMap<Integer, List<Operation>> byEffectPoint = new TreeMap<>();
    for (int key = 0; key < columns.keys(); key++) {
      Optional<Witness> witness =
          new WitnessSearch(callsByObject, key, sharedBudget, /* onlySearch= */ false)
              .findAndVerify();
      if (witness.isEmpty()) {
        return Optional.empty();
      }
      // Place each operation at the earliest event at which it can take effect: the latest
      // invocation among itself and its predecessors in the order.
      int effectPoint = 0;
      for (int op : witness.get().order()) {
        effectPoint = Math.max(effectPoint, columns.invoked(op));
        byEffectPoint
            .computeIfAbsent(effectPoint, any -> new ArrayList<>())
            .add(columns.operation(op));
      }
    }
    return Optional.of(byEffectPoint.values().stream().flatMap(List::stream).toList());
  }

  /** Finds an order and verifies it; empty if time or memory ran out. */
  Optional<Witness> findAndVerify() {
    Optional<Witness> witness = findOrder().map(order -> new Witness(key, order));
    Optional<String> error =
        witness.flatMap(
            new WitnessCheck(callsByObject.model(), callsByObject.columns())::findError);
    if (error.isPresent()) {
      throw new IllegalStateException(
          "internal error: the order that was found is wrong: " + error.get());
    }
    return witness;
  }

  private Optional<int[]> findOrder() {
    if (MismatchCalls.isKnownTo(callsByObject.model())
        && callsByObject
            .operations(key)
            .anyMatch(op -> CountedMismatches.CERTAIN.includes(callsByObject.columns(), op))) {
      SearchInput input = callsByObject.searchInput(key, CountedMismatches.CERTAIN);
      Optional<int[]> order = onlySearch ? Optional.empty() : MismatchOrderFinder.find(input);
      return order.map(input.calls()::operationNumbers).or(() -> bySearch(input));
    }
    return switch (ObjectAlgorithm.choose(callsByObject, key, onlySearch)) {
      case ObjectAlgorithm.Zones it -> wholeOrder(it.registerCalls().calls(), it.zones()::order);
      case ObjectAlgorithm.Appends it ->
          it.zones().isPresent()
              ? wholeOrder(it.registerCalls().calls(), it.zones().get()::order)
              : bySearch(it.registerCalls().searchInput());
      case ObjectAlgorithm.OldValues it ->
          wholeOrder(it.registerCalls().calls(), it.zones()::order);
      case ObjectAlgorithm.OrderOnly(OrderFinder finder, SearchInput input) ->
          finder.order(finder.calls().lastRank()).map(finder.calls()::operationNumbers);
      case ObjectAlgorithm.Elementwise it ->
          it.search().order(budget).map(it.calls()::operationNumbers);
      case ObjectAlgorithm.Revisions it -> bySearch(it.guidedInput());
      case ObjectAlgorithm.Specialized it ->
          wholeOrder(it.algorithm().calls(), it.algorithm()::order);
      case ObjectAlgorithm.QueuePairs(SearchInput input) ->
          QueuePairSearch.search(input.calls(), budget)
              .order()
              .map(input.calls()::operationNumbers)
              .or(() -> bySearch(input));
      case ObjectAlgorithm.Guided it -> it.findOrder(budget).or(() -> bySearch(it.input()));
      case ObjectAlgorithm.Search it -> bySearch(it.input());
    };
  }

  private Optional<int[]> bySearch(SearchInput input) {
    return LinearizationSearch.findOrder(input.calls(), input.transitions(), budget)
        .map(input.calls()::operationNumbers);
  }

  private static Optional<int[]> wholeOrder(Calls calls, IntFunction<int[]> orderUpToRank) {
    return Optional.of(calls.operationNumbers(orderUpToRank.apply(calls.lastRank())));
  }
}
