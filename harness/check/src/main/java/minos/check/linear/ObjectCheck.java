package minos.check.linear;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.CallsByObject.SearchInput;
import minos.check.calls.CountedMismatches;
import minos.check.calls.RegisterCalls;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.check.refute.CountBoundsCheck;
import minos.check.refute.CustomModelRefutation;
import minos.check.refute.MismatchContradictionFinder;
import minos.check.refute.RefutationFinder;
import minos.check.refute.ValueOriginFinder;
import minos.check.refute.ValueSourceCheck;
import minos.check.search.LinearizationSearch;
import minos.check.search.QueuePairSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.special.FirstContradictionFinder;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.register.MismatchOrderFinder;
import minos.check.special.register.ZoneCheck;
import minos.check.special.register.ZoneRefutation;
import minos.history.Columns;
import minos.history.Operation;
import minos.model.Model;

/**
 * Checks one object: with a fast algorithm if there is one for its operations, otherwise by search.
 * The <em>rank</em> of an invocation or return is its position among the object's events.
 *
 * @param name the name of the verdict
 * @param key the object's number in {@code callsByObject}
 */
record ObjectCheck(
    String name,
    CallsByObject callsByObject,
    int key,
    SearchBudget budget,
    Linearizability checker) {
  private static final int SHORT_HISTORY_CALLS_MAX = 256;

  /** The search states that an explanation may visit, in addition to two for each call. */
  private static final int BASE_CONFIGURATIONS_TO_EXPLAIN = 1_000;

  /** The same for a violation that one pass has found. */
  private static final int BASE_CONFIGURATIONS_AFTER_PASS = 30_000;

  /** The search states for each call that suffice to find an order, and to rule out all orders. */
  private static final int CONFIGURATIONS_TO_FIND = 3;

  private static final int CONFIGURATIONS_TO_EXHAUST = 50;

  /** With more calls of unknown outcome, a search hardly ever rules out all orders. */
  private static final int FEW_CRASHED_CALLS = 8;

  Verdict check() {
    try {
      ObjectAlgorithm algorithm =
          ObjectAlgorithm.choose(callsByObject, key, checker.onlySearches());
      Verdict verdict =
          MismatchReadings.check(
              callsByObject.mismatches(key),
              counted ->
                  counted == CountedMismatches.NONE
                      ? checkWith(algorithm)
                      : checkWithMismatches(counted));
      boolean isVacuouslyValid =
          verdict.validity() == Validity.VALID
              && !checker.acceptsUnread()
              && !algorithm.observesState();
      return isVacuouslyValid
          ? Verdict.unknown(name, "Not checked: no completed operation observed the state.")
          : verdict;
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(name, "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  private Verdict checkWith(ObjectAlgorithm algorithm) {
    return switch (algorithm) {
      case ObjectAlgorithm.Zones it -> byZones(it.registerCalls(), it.zones());
      case ObjectAlgorithm.Appends it -> byAppends(it.registerCalls(), it.zones());
      case ObjectAlgorithm.OldValues it -> byOldValues(it.registerCalls(), it.zones());
      case ObjectAlgorithm.OrderOnly it -> byOrderFinder(it.finder(), it.input());
      case ObjectAlgorithm.Elementwise it -> byElements(it.search());
      case ObjectAlgorithm.Revisions it ->
          refuteInOnePass(callsByObject.searchInput(key))
              .orElseGet(() -> byRevisions(it.guidedInput()));
      case ObjectAlgorithm.Specialized it -> bySpecialized(it.algorithm());
      case ObjectAlgorithm.QueuePairs it -> byQueuePairs(it.input());
      case ObjectAlgorithm.Guided it ->
          it.findOrder(budget).isPresent() ? Verdict.valid(name) : refuteOrSearch(it.input());
      case ObjectAlgorithm.Search it -> refuteOrSearch(it.input());
    };
  }

  /** Searches without limit only if no single pass finds a violation. */
  private Verdict refuteOrSearch(SearchInput input) {
    return refuteInOnePass(input).orElseGet(() -> search(input));
  }

  /**
   * A search that ends soon explains a violation better than the pass that found it, since it knows
   * the first refused call and the possible states.
   */
  private Optional<Verdict> refuteInOnePass(SearchInput input) {
    Model<?> model = callsByObject.model();
    Optional<Counterexample> found =
        checker.onlySearches()
            ? Optional.empty()
            : CountBoundsCheck.find(model, input.calls())
                .or(() -> ValueSourceCheck.find(model, input.calls()));
    return found.map(it ->
        explainAfterPass(
            input,
            () ->
                it.certificate() instanceof Certificate.InProse
                    ? Verdict.invalid(name, it)
                    : invalid(it)));
  }

  private Verdict explainAfterPass(SearchInput input, Supplier<Verdict> fallback) {
    Calls calls = input.calls();
    boolean mayEnd = calls.where(calls::isCrashed).count() <= FEW_CRASHED_CALLS;
    long perCall = mayEnd ? CONFIGURATIONS_TO_EXHAUST : CONFIGURATIONS_TO_FIND;
    return explainOrFallBack(
        () -> input, BASE_CONFIGURATIONS_AFTER_PASS + perCall * calls.size(), fallback);
  }

  /** Searches only if neither an order nor a contradiction is found at once. */
  private Verdict checkWithMismatches(CountedMismatches counted) {
    SearchInput input = callsByObject.searchInput(key, counted);
    if (!checker.onlySearches() && MismatchOrderFinder.find(input).isPresent()) {
      return Verdict.valid(name);
    }
    return MismatchContradictionFinder.find(input)
        .map(found -> checker.isBrief() ? invalidWithoutCounterexample() : invalid(found))
        .orElseGet(() -> search(input));
  }

  private Verdict invalidWithoutCounterexample() {
    return Verdict.invalid(name, "No order explains it.");
  }

  private Verdict invalid(Counterexample counterexample) {
    Columns columns = callsByObject.columns();
    // If a read returned a value that nobody wrote, add the value's likely origin.
    Counterexample withOrigin =
        counterexample.certificate() instanceof Certificate.UnwrittenValue unwritten
            ? new Counterexample(
                counterexample.refused(),
                counterexample.possible(),
                ValueOriginFinder.withOrigin(columns, callsByObject.operations(key), unwritten))
            : counterexample;
    return Verdict.invalid(
        name,
        withOrigin.explained(
            callsByObject.model(),
            () -> callsByObject.operations(key).mapToObj(columns::operation).toList()));
  }

  /**
   * Checks an object with an algorithm that cannot explain violations. For a short history, the
   * general search supplies the explanation. For a long history, bisection finds the rank of the
   * first violating event.
   */
  private Verdict byOrderFinder(OrderFinder finder, SearchInput input) {
    int lastRank = finder.calls().lastRank();
    if (finder.order(lastRank).isPresent()) {
      return Verdict.valid(name);
    }
    if (checker.isBrief()) {
      return invalidWithoutCounterexample();
    }
    if (input.calls().size() <= SHORT_HISTORY_CALLS_MAX) {
      return search(input);
    }
    int violatingRank =
        FirstContradictionFinder.firstRankWhere(lastRank, rank -> finder.order(rank).isEmpty());
    int violatingOp = finder.calls().op()[finder.calls().callAt(violatingRank)];
    // The finder and the search each number their own calls, so go through the operation.
    int violatingCall = Arrays.binarySearch(input.calls().op(), violatingOp);
    SearchResult.NotLinearizable violation =
        new SearchResult.NotLinearizable(violatingCall, /* possibleStates= */ List.of());
    return invalid(refutationFinder(input, violation).explain(budget));
  }

  /**
   * Checks string appends that were translated to register calls. Only the general search can
   * explain a violation in terms of appends. If that search is too slow, the verdict just lists the
   * operations.
   */
  private Verdict byAppends(RegisterCalls registerCalls, Optional<ZoneCheck> zones) {
    SearchInput input = registerCalls.searchInput();
    boolean isValid =
        zones.isPresent()
            ? zones.get().contradiction().isEmpty()
            : LinearizationSearch.search(input.calls(), input.transitions(), budget)
                instanceof SearchResult.Linearizable;
    if (isValid) {
      return Verdict.valid(name);
    }
    if (zones.isEmpty()) {
      return byGeneralSearch();
    }
    String orderSource = "the strings that were read show the order of the appends";
    return explainOrFallBack(
        input.calls().size(),
        () -> convertedCounterexample(registerCalls, zones.get(), orderSource));
  }

  /** The zones decide. They know only compare-and-sets, so they explain as a last resort. */
  private Verdict byOldValues(RegisterCalls registerCalls, ZoneCheck zones) {
    if (zones.contradiction().isEmpty()) {
      return Verdict.valid(name);
    }
    SearchInput input = callsByObject.searchInput(key);
    String orderSource = "the values that were returned show the order of the updates";
    Supplier<Verdict> lastResort =
        () -> Verdict.invalid(name, convertedCounterexample(registerCalls, zones, orderSource));
    return refuteInOnePass(input).orElseGet(() -> explainAfterPass(input, lastResort));
  }

  private Counterexample convertedCounterexample(
      RegisterCalls registerCalls, ZoneCheck zones, String orderSource) {
    SearchInput input = registerCalls.searchInput();
    ZoneRefutation.EarliestViolation earliest =
        ZoneRefutation.findEarliest(input, zones, zones.contradiction().orElseThrow(), budget);
    return noOrderCounterexample(
        input.calls().operation(earliest.violation().call()),
        orderSource,
        input.calls().operations(earliest.core()));
  }

  /**
   * Checks with a search that etcd's revisions guide. Only the general search can explain a
   * violation.
   */
  private Verdict byRevisions(SearchInput input) {
    return switch (LinearizationSearch.search(input.calls(), input.transitions(), budget)) {
      case SearchResult.Linearizable() -> Verdict.valid(name);
      case SearchResult.OutOfBudget outOfBudget ->
          Verdict.unknown(name, outOfBudget.reason(input.calls(), budget));
      case SearchResult.NotLinearizable violation ->
          explainOrFallBack(
              input.calls().size(),
              () ->
                  noOrderCounterexample(
                      input.calls().operation(violation.call()),
                      "the revisions show the order of the changes",
                      List.of(input.calls().operation(violation.call()))));
    };
  }

  /** Only the general search can explain a violation, and it prunes calls of unknown outcome. */
  private Verdict byQueuePairs(SearchInput input) {
    return switch (QueuePairSearch.search(input.calls(), budget).verdict()) {
      case SearchResult.Linearizable() -> Verdict.valid(name);
      case SearchResult.OutOfBudget outOfBudget -> search(input);
      case SearchResult.NotLinearizable violation -> {
        Operation refused = input.calls().operation(violation.call());
        yield explainOrFallBack(
            () -> input,
            BASE_CONFIGURATIONS_AFTER_PASS + (long) CONFIGURATIONS_TO_FIND * input.calls().size(),
            () ->
                Verdict.invalid(
                    name,
                    noOrderCounterexample(
                        refused, "the dequeues show the order of the enqueues", List.of(refused))));
      }
    };
  }

  /**
   * Explains a known violation with a short search; uses the fallback if the search runs out of
   * budget.
   */
  private Verdict explainOrFallBack(int callCount, Supplier<Counterexample> fallback) {
    return explainOrFallBack(
        () -> callsByObject.searchInput(key),
        BASE_CONFIGURATIONS_TO_EXPLAIN + 2L * callCount,
        () -> Verdict.invalid(name, fallback.get()));
  }

  private Verdict explainOrFallBack(
      Supplier<SearchInput> input, long maxConfigurations, Supplier<Verdict> fallback) {
    if (checker.isBrief()) {
      return invalidWithoutCounterexample();
    }
    SearchBudget smallBudget = budget.limitedTo(maxConfigurations);
    Verdict searched =
        new ObjectCheck(name, callsByObject, key, smallBudget, checker).search(input.get());
    return searched.validity() == Validity.INVALID ? searched : fallback.get();
  }

  /**
   * @param refused the operation that cannot be linearized
   * @param orderSource how the order is known, as the beginning of a sentence
   * @param core the operations that contradict each other
   */
  private static Counterexample noOrderCounterexample(
      Operation refused, String orderSource, List<Operation> core) {
    Reason explanation =
        Reason.format(
            "%s, and %s does not fit it.",
            orderSource, Reason.ofOperation(refused, refused.f(), /* remark= */ ""));
    return new Counterexample(
        refused,
        /* possible= */ List.of(),
        new Certificate.InProse("no order", core, explanation, /* isTitled= */ true));
  }

  private Verdict byElements(ElementwiseSetSearch search) {
    ElementwiseSetSearch.Result result = search.check(budget);
    if (result.counterexample().isPresent()) {
      return invalid(result.counterexample().get());
    }
    return result.unknownReason().isPresent()
        ? Verdict.unknown(name, result.unknownReason().get())
        : Verdict.valid(name);
  }

  private Verdict bySpecialized(SpecializedAlgorithm algorithm) {
    Calls calls = algorithm.calls();
    Optional<SpecializedAlgorithm.Contradiction> contradiction =
        algorithm.contradiction(calls.lastRank());
    if (contradiction.isEmpty()) {
      return Verdict.valid(name);
    }
    if (checker.isBrief()) {
      return invalidWithoutCounterexample();
    }
    int violatingRank = firstViolatingRank(calls, algorithm, contradiction.get());
    SpecializedAlgorithm.Contradiction earliest =
        algorithm.contradiction(violatingRank).orElseThrow();
    List<String> statesBefore =
        List.of(
            ObjectStateText.after(
                callsByObject.model(), calls, algorithm.order(violatingRank - 1)));
    return invalid(
        new Counterexample(
            calls.operation(calls.callAt(violatingRank)), statesBefore, earliest.certificate()));
  }

  /**
   * Finds the first event that makes the history non-linearizable. The initial guess is the last
   * return among the calls of the known contradiction.
   */
  private static int firstViolatingRank(
      Calls calls,
      SpecializedAlgorithm algorithm,
      SpecializedAlgorithm.Contradiction contradiction) {
    int lastRank = calls.lastRank();
    int guess = FirstContradictionFinder.lastReturnRank(calls, contradiction.core(), lastRank);
    IntPredicate contradicts = rank -> algorithm.contradiction(rank).isPresent();
    return FirstContradictionFinder.firstRankWhere(
        contradicts.test(guess) ? guess : lastRank, contradicts);
  }

  private Verdict byGeneralSearch() {
    return search(callsByObject.searchInput(key));
  }

  /**
   * Checks a register whose written values are unique, in linear time, from the intervals ("zones")
   * in which it must hold each value.
   */
  private Verdict byZones(RegisterCalls registerCalls, ZoneCheck zones) {
    Optional<BitSet> contradiction = zones.contradiction();
    if (contradiction.isEmpty()) {
      return Verdict.valid(name);
    }
    if (checker.isBrief()) {
      return invalidWithoutCounterexample();
    }
    SearchInput input = registerCalls.searchInput();
    ZoneRefutation.EarliestViolation earliest =
        ZoneRefutation.findEarliest(input, zones, contradiction.get(), budget);
    return invalid(refutationFinder(input, earliest.violation()).explain(earliest.core()));
  }

  private Verdict search(SearchInput input) {
    return switch (LinearizationSearch.search(input.calls(), input.transitions(), budget)) {
      case SearchResult.Linearizable() -> Verdict.valid(name);
      case SearchResult.OutOfBudget outOfBudget ->
          Verdict.unknown(name, outOfBudget.reason(input.calls(), budget));
      case SearchResult.NotLinearizable violation when checker.isBrief() ->
          invalidWithoutCounterexample();
      case SearchResult.NotLinearizable violation when input.transitions().isCustomModel() ->
          Verdict.invalid(name, new CustomModelRefutation(input, violation, budget).explain());
      case SearchResult.NotLinearizable violation ->
          invalid(refutationFinder(input, violation).explain(budget));
    };
  }

  private RefutationFinder refutationFinder(
      SearchInput input, SearchResult.NotLinearizable violation) {
    return new RefutationFinder(
        callsByObject.model(), input.calls(), input.transitions(), violation);
  }
}
