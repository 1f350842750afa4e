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
import minos.check.calls.RegisterCalls;
import minos.check.proof.Certificate;
import minos.check.refute.RefutationFinder;
import minos.check.refute.ValueOriginFinder;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.special.FirstContradictionFinder;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.lock.FencedLockAlgorithm;
import minos.check.special.register.RepeatedValueAlgorithm;
import minos.check.special.register.ZoneCheck;
import minos.check.special.register.ZoneRefutation;
import minos.history.Columns;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.EtcdStore;
import minos.model.FencedLock;
import minos.model.GuidedEtcdStore;
import minos.model.Model;
import minos.model.OneValue;

/**
 * Checks one object: with a fast algorithm if there is one for its operations, otherwise by search.
 *
 * @param key number of the object
 */
record ObjectCheck(
    CallsByObject layout, int key, SearchBudget budget, Linearizability.Options options) {
  private static final int SHORT = 256;
  private static final int STEPS_TO_EXPLAIN = 1_000;

  /**
   * @param name of the verdict
   */
  Verdict check(String name) {
    try {
      Optional<Verdict> verdict = options.onlySearch() ? Optional.empty() : ofItsKind(name);
      return verdict.isPresent() ? verdict.get() : bySearch(name);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(name, "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  /**
   * Checks the object with a specialized algorithm; empty if there is none, or if the calls do not
   * meet its conditions.
   */
  private Optional<Verdict> ofItsKind(String name) {
    if (layout.model() instanceof OneValue) {
      Optional<RegisterCalls> values = layout.valueCalls(key);
      return values.isPresent()
          ? Optional.of(byValues(name, values.get()))
          : layout.textCalls(key).map(texts -> byTexts(name, texts));
    }
    if (layout.model() instanceof Elements) {
      return ElementwiseSetSearch.of(layout.callsWithoutUnknown(key, "contains"))
          .map(parts -> byElements(name, parts));
    }
    if (layout.model() instanceof EtcdStore) {
      return Optional.of(byRevisions(name));
    }
    if (layout.model() instanceof FencedLock) {
      return FencedLockAlgorithm.of(layout.callsWithoutUnknown(key, "read"))
          .map(finder -> byLock(name, finder));
    }
    return SpecializedAlgorithms.of(layout, key).map(special -> specially(name, special));
  }

  private boolean mustObserve() {
    return !options.acceptsUnread();
  }

  private static Verdict invalid(String name) {
    return Verdict.invalid(name, "No order explains it.");
  }

  private Verdict invalid(String name, Counterexample bare) {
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

  private Verdict byValues(String name, RegisterCalls values) {
    if (mustObserve() && !values.observes()) {
      return nothing(name);
    }
    Optional<ZoneCheck> zones = ZoneCheck.of(values);
    return zones.isPresent()
        ? byZones(name, values, zones.get())
        : RepeatedValueAlgorithm.of(values)
            .map(finder -> byOrders(name, finder, values.searchInput()))
            .orElseGet(() -> searched(name, values.searchInput()));
  }

  private Verdict byLock(String name, OrderFinder finder) {
    CallsByObject.SearchInput judged = layout.searchInput(key);
    return mustObserve() && !judged.observes() ? nothing(name) : byOrders(name, finder, judged);
  }

  /**
   * Checks an object with an algorithm that does not say why there is no order. In a short history
   * the search does; in a long one the algorithm finds the first event that shows it.
   */
  private Verdict byOrders(String name, OrderFinder finder, CallsByObject.SearchInput judged) {
    int last = finder.calls().events().length - 1;
    if (finder.order(last).isPresent()) {
      return Verdict.valid(name);
    }
    if (options.brief()) {
      return invalid(name);
    }
    if (judged.calls().size() <= SHORT) {
      return searched(name, judged);
    }
    int event = FirstContradictionFinder.where(last, probe -> finder.order(probe).isEmpty());
    int op = finder.calls().op()[finder.calls().events()[event] >> 1];
    int refused = Arrays.binarySearch(judged.calls().op(), op);
    return invalid(
        name, refutation(judged, new SearchResult.Refused(refused, List.of())).explain(budget));
  }

  /**
   * Checks an object with appends to a text by means of the equivalent calls on a register. An
   * explanation for people has to name appends, so the search looks for it; if that takes too long,
   * the verdict only names the operations.
   */
  private Verdict byTexts(String name, RegisterCalls texts) {
    if (mustObserve() && !texts.observes()) {
      return nothing(name);
    }
    Optional<ZoneCheck> zones = ZoneCheck.of(texts);
    CallsByObject.SearchInput judged = texts.searchInput();
    boolean isValid =
        zones.isPresent()
            ? zones.get().contradiction().isEmpty()
            : LinearizationSearch.search(judged.calls(), judged.steps(), budget)
                instanceof SearchResult.Explained;
    if (isValid) {
      return Verdict.valid(name);
    }
    if (zones.isEmpty()) {
      return bySearch(name);
    }
    return explainedOr(name, judged.calls().size(), () -> ofTexts(judged, zones.get()));
  }

  private Counterexample ofTexts(CallsByObject.SearchInput judged, ZoneCheck zones) {
    ZoneRefutation.Refuted found =
        ZoneRefutation.refuted(judged, zones, zones.contradiction().orElseThrow(), budget);
    return noOrder(
        judged.calls().operation(found.refused().call()),
        "the texts that were read show the order of the appends",
        judged.calls().operations(found.core()));
  }

  /** Searches with what the revisions tell. That decides, but only the plain search explains. */
  private Verdict byRevisions(String name) {
    Calls all = layout.searchInput(key).calls();
    Model<?> guided =
        new GuidedEtcdStore(
            Arrays.stream(all.op())
                .mapToObj(op -> CallsByObject.call(layout.columns(), op))
                .toList());
    CallsByObject.SearchInput judged = new CallsByObject(guided, layout.columns()).searchInput(key);
    return switch (LinearizationSearch.search(judged.calls(), judged.steps(), budget)) {
      case SearchResult.Explained() ->
          mustObserve() && !judged.observes() ? nothing(name) : Verdict.valid(name);
      case SearchResult.Exhausted exhausted ->
          Verdict.unknown(name, exhausted.reason(judged.calls(), budget));
      case SearchResult.Refused refused ->
          explainedOr(
              name,
              all.size(),
              () ->
                  noOrder(
                      judged.calls().operation(refused.call()),
                      "the revisions show the order of the changes",
                      List.of(judged.calls().operation(refused.call()))));
    };
  }

  /** The verdict on an object that is not linearizable: that of the search, if it ends soon. */
  private Verdict explainedOr(String name, int calls, Supplier<Counterexample> otherwise) {
    if (options.brief()) {
      return invalid(name);
    }
    SearchBudget attempt = budget.attempt(STEPS_TO_EXPLAIN + 2L * calls);
    Verdict searched = new ObjectCheck(layout, key, attempt, options).bySearch(name);
    return searched.validity() == Validity.INVALID
        ? searched
        : Verdict.invalid(name, otherwise.get());
  }

  /**
   * @param order how the order is known, as the beginning of a sentence
   */
  private static Counterexample noOrder(Operation refused, String order, List<Operation> core) {
    String evidence =
        "%s, and process %d's %s (ops %d-%d) does not fit it."
            .formatted(
                order,
                refused.process(),
                refused.f(),
                refused.invocation().index(),
                refused.completion().orElseThrow().index());
    return new Counterexample(
        refused, List.of(), new Certificate.Told("no order", core, evidence, true));
  }

  private Verdict byElements(String name, ElementwiseSetSearch parts) {
    if (mustObserve() && !parts.observes()) {
      return nothing(name);
    }
    ElementwiseSetSearch.Answer answer = parts.check(budget);
    return answer
        .refuted()
        .map(found -> invalid(name, found))
        .or(() -> answer.unknown().map(why -> Verdict.unknown(name, why)))
        .orElseGet(() -> Verdict.valid(name));
  }

  private Verdict specially(String name, SpecializedAlgorithm special) {
    if (mustObserve() && !special.observes()) {
      return nothing(name);
    }
    Calls calls = special.calls();
    Optional<SpecializedAlgorithm.Contradiction> clash =
        special.contradiction(calls.events().length - 1);
    if (clash.isEmpty()) {
      return Verdict.valid(name);
    }
    if (options.brief()) {
      return invalid(name);
    }
    int event = firstEvent(calls, special, clash.get());
    SpecializedAlgorithm.Contradiction first = special.contradiction(event).orElseThrow();
    List<String> possible =
        List.of(ObjectStateText.after(layout.model(), calls, special.order(event - 1)));
    return invalid(
        name,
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

  private Verdict bySearch(String name) {
    CallsByObject.SearchInput judged = layout.searchInput(key);
    Verdict verdict = searched(name, judged);
    boolean isEmpty = mustObserve() && verdict.validity() == Validity.VALID && !judged.observes();
    return isEmpty ? nothing(name) : verdict;
  }

  private static Verdict nothing(String name) {
    return Verdict.unknown(name, "Not checked: no completed operation observed the state.");
  }

  private Verdict byZones(String name, RegisterCalls values, ZoneCheck zones) {
    Optional<BitSet> contradiction = zones.contradiction();
    if (contradiction.isEmpty()) {
      return Verdict.valid(name);
    }
    if (options.brief()) {
      return invalid(name);
    }
    CallsByObject.SearchInput judged = values.searchInput();
    ZoneRefutation.Refuted found =
        ZoneRefutation.refuted(judged, zones, contradiction.get(), budget);
    return invalid(name, refutation(judged, found.refused()).explain(found.core()));
  }

  private Verdict searched(String name, CallsByObject.SearchInput judged) {
    return switch (LinearizationSearch.search(judged.calls(), judged.steps(), budget)) {
      case SearchResult.Explained() -> Verdict.valid(name);
      case SearchResult.Exhausted exhausted ->
          Verdict.unknown(name, exhausted.reason(judged.calls(), budget));
      case SearchResult.Refused refused ->
          options.brief()
              ? invalid(name)
              : invalid(name, refutation(judged, refused).explain(budget));
    };
  }

  private RefutationFinder refutation(
      CallsByObject.SearchInput judged, SearchResult.Refused refused) {
    return new RefutationFinder(layout.model(), judged.calls(), judged.steps(), refused);
  }
}
