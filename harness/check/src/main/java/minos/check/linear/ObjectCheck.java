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
import minos.check.calls.RegisterCalls;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.check.refute.OpaqueRefutation;
import minos.check.refute.RefutationFinder;
import minos.check.refute.ValueOriginFinder;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.special.FirstContradictionFinder;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.register.ZoneCheck;
import minos.check.special.register.ZoneRefutation;
import minos.history.Columns;
import minos.history.Operation;

/**
 * Checks one object: with a fast algorithm if there is one for its operations, otherwise by search.
 *
 * @param name of the verdict
 * @param key number of the object
 */
record ObjectCheck(
    String name,
    CallsByObject layout,
    int key,
    SearchBudget budget,
    Linearizability.Options options) {
  private static final int SHORT = 256;
  private static final int STEPS_TO_EXPLAIN = 1_000;

  Verdict check() {
    try {
      ObjectAlgorithm algorithm = ObjectAlgorithm.of(layout, key, options.onlySearch());
      Verdict verdict = by(algorithm);
      return verdict.validity() == Validity.VALID
              && !options.acceptsUnread()
              && !algorithm.observes()
          ? Verdict.unknown(name, "Not checked: no completed operation observed the state.")
          : verdict;
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(name, "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  private Verdict by(ObjectAlgorithm algorithm) {
    return switch (algorithm) {
      case ObjectAlgorithm.Zones it -> byZones(it.values(), it.zones());
      case ObjectAlgorithm.Appends it -> byTexts(it.values(), it.zones());
      case ObjectAlgorithm.Scheduling it -> byOrders(it.finder(), it.input());
      case ObjectAlgorithm.Elementwise it -> byElements(it.parts());
      case ObjectAlgorithm.Revisions it -> byRevisions(it.guided());
      case ObjectAlgorithm.Specialized it -> specially(it.algorithm());
      case ObjectAlgorithm.Search it -> searched(it.input());
    };
  }

  private Verdict invalid() {
    return Verdict.invalid(name, "No order explains it.");
  }

  private Verdict invalid(Counterexample bare) {
    Columns columns = layout.columns();
    Counterexample found =
        bare.certificate() instanceof Certificate.Unfounded finding
            ? new Counterexample(
                bare.refused(),
                bare.possible(),
                ValueOriginFinder.named(columns, layout.operations(key), finding))
            : bare;
    return Verdict.invalid(
        name,
        found.explained(
            layout.model(), () -> layout.operations(key).mapToObj(columns::operation).toList()));
  }

  /**
   * Checks an object with an algorithm that does not say why there is no order. In a short history
   * the search does; in a long one the algorithm finds the first event that shows it.
   */
  private Verdict byOrders(OrderFinder finder, SearchInput input) {
    int last = finder.calls().events().length - 1;
    if (finder.order(last).isPresent()) {
      return Verdict.valid(name);
    }
    if (options.brief()) {
      return invalid();
    }
    if (input.calls().size() <= SHORT) {
      return searched(input);
    }
    int event = FirstContradictionFinder.where(last, probe -> finder.order(probe).isEmpty());
    int op = finder.calls().op()[finder.calls().events()[event] >> 1];
    int refused = Arrays.binarySearch(input.calls().op(), op);
    return invalid(refutation(input, new SearchResult.Refused(refused, List.of())).explain(budget));
  }

  /**
   * Checks an object with appends to a text by means of the equivalent calls on a register. An
   * explanation for people has to name appends, so the search looks for it; if that takes too long,
   * the verdict only names the operations.
   */
  private Verdict byTexts(RegisterCalls texts, Optional<ZoneCheck> zones) {
    SearchInput input = texts.searchInput();
    boolean isValid =
        zones.isPresent()
            ? zones.get().contradiction().isEmpty()
            : LinearizationSearch.search(input.calls(), input.steps(), budget)
                instanceof SearchResult.Explained;
    if (isValid) {
      return Verdict.valid(name);
    }
    if (zones.isEmpty()) {
      return bySearch();
    }
    return explainedOr(input.calls().size(), () -> ofTexts(input, zones.get()));
  }

  private Counterexample ofTexts(SearchInput input, ZoneCheck zones) {
    ZoneRefutation.Refuted found =
        ZoneRefutation.refuted(input, zones, zones.contradiction().orElseThrow(), budget);
    return noOrder(
        input.calls().operation(found.refused().call()),
        "the texts that were read show the order of the appends",
        input.calls().operations(found.core()));
  }

  /** Searches with what the revisions tell. That decides, but only the plain search explains. */
  private Verdict byRevisions(SearchInput input) {
    return switch (LinearizationSearch.search(input.calls(), input.steps(), budget)) {
      case SearchResult.Explained() -> Verdict.valid(name);
      case SearchResult.Exhausted exhausted ->
          Verdict.unknown(name, exhausted.reason(input.calls(), budget));
      case SearchResult.Refused refused ->
          explainedOr(
              input.calls().size(),
              () ->
                  noOrder(
                      input.calls().operation(refused.call()),
                      "the revisions show the order of the changes",
                      List.of(input.calls().operation(refused.call()))));
    };
  }

  /** The verdict on an object that is not linearizable: that of the search, if it ends soon. */
  private Verdict explainedOr(int calls, Supplier<Counterexample> otherwise) {
    if (options.brief()) {
      return invalid();
    }
    SearchBudget attempt = budget.attempt(STEPS_TO_EXPLAIN + 2L * calls);
    Verdict searched = new ObjectCheck(name, layout, key, attempt, options).bySearch();
    return searched.validity() == Validity.INVALID
        ? searched
        : Verdict.invalid(name, otherwise.get());
  }

  /**
   * @param order how the order is known, as the beginning of a sentence
   */
  private static Counterexample noOrder(Operation refused, String order, List<Operation> core) {
    Reason evidence =
        Reason.of("%s, and %s does not fit it.")
            .formatted(order, Reason.naming(refused, refused.f(), ""));
    return new Counterexample(
        refused, List.of(), new Certificate.Told("no order", core, evidence, true));
  }

  private Verdict byElements(ElementwiseSetSearch parts) {

    ElementwiseSetSearch.Answer answer = parts.check(budget);
    return answer
        .refuted()
        .map(this::invalid)
        .or(() -> answer.unknown().map(why -> Verdict.unknown(name, why)))
        .orElseGet(() -> Verdict.valid(name));
  }

  private Verdict specially(SpecializedAlgorithm special) {

    Calls calls = special.calls();
    Optional<SpecializedAlgorithm.Contradiction> clash =
        special.contradiction(calls.events().length - 1);
    if (clash.isEmpty()) {
      return Verdict.valid(name);
    }
    if (options.brief()) {
      return invalid();
    }
    int event = firstEvent(calls, special, clash.get());
    SpecializedAlgorithm.Contradiction first = special.contradiction(event).orElseThrow();
    List<String> possible =
        List.of(ObjectStateText.after(layout.model(), calls, special.order(event - 1)));
    return invalid(
        new Counterexample(
            calls.operation(calls.events()[event] >> 1), possible, first.certificate()));
  }

  /**
   * Finds the first event at which the calls contradict each other; starts the search at the last
   * return in the known contradiction.
   */
  private static int firstEvent(
      Calls calls, SpecializedAlgorithm special, SpecializedAlgorithm.Contradiction clash) {
    int end = calls.events().length - 1;
    int guess = FirstContradictionFinder.lastReturn(calls, clash.core(), end);
    IntPredicate contradicts = probe -> special.contradiction(probe).isPresent();
    return FirstContradictionFinder.where(contradicts.test(guess) ? guess : end, contradicts);
  }

  private Verdict bySearch() {
    return searched(layout.searchInput(key));
  }

  private Verdict byZones(RegisterCalls values, ZoneCheck zones) {
    Optional<BitSet> contradiction = zones.contradiction();
    if (contradiction.isEmpty()) {
      return Verdict.valid(name);
    }
    if (options.brief()) {
      return invalid();
    }
    SearchInput input = values.searchInput();
    ZoneRefutation.Refuted found =
        ZoneRefutation.refuted(input, zones, contradiction.get(), budget);
    return invalid(refutation(input, found.refused()).explain(found.core()));
  }

  private Verdict searched(SearchInput input) {
    return switch (LinearizationSearch.search(input.calls(), input.steps(), budget)) {
      case SearchResult.Explained() -> Verdict.valid(name);
      case SearchResult.Exhausted exhausted ->
          Verdict.unknown(name, exhausted.reason(input.calls(), budget));
      case SearchResult.Refused refused when options.brief() -> invalid();
      case SearchResult.Refused refused when input.steps().isOpaque() ->
          Verdict.invalid(name, new OpaqueRefutation(input, refused, budget).explain());
      case SearchResult.Refused refused -> invalid(refutation(input, refused).explain(budget));
    };
  }

  private RefutationFinder refutation(SearchInput input, SearchResult.Refused refused) {
    return new RefutationFinder(layout.model(), input.calls(), input.steps(), refused);
  }
}
