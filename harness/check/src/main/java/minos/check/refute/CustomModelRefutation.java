package minos.check.refute;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.StateTransitions;
import minos.check.proof.CustomModelExplanation;
import minos.check.proof.Reasons;
import minos.check.proof.Step;
import minos.check.search.FrontierSearch;
import minos.check.search.FrontierSearch.Cut;
import minos.check.search.ResumeState;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.history.Operation;

/**
 * Explains a violation of a user-defined model. No state change can be dropped, since any later
 * result may depend on it. The explanation therefore lists a window of calls that ends with the
 * refused (non-linearizable) call. Earlier calls are summarized by their possible end states.
 */
public final class CustomModelRefutation {
  /**
   * An explanation should list about 20 calls at most. A window of this size leaves room for about
   * four earlier crashed calls (of unknown outcome) that take effect in the window.
   */
  private static final int WINDOW_CALLS = 16;

  private final CallsByObject.SearchInput input;
  private final Calls calls;
  private final StateTransitions transitions;
  private final SearchResult.NotLinearizable violation;
  private final SearchBudget budget;

  /** The position of the return of the refused call. */
  private final int refusedReturn;

  public CustomModelRefutation(
      CallsByObject.SearchInput input,
      SearchResult.NotLinearizable violation,
      SearchBudget budget) {
    this.input = input;
    this.calls = input.calls();
    this.transitions = input.transitions();
    this.violation = violation;
    this.budget = budget;
    this.refusedReturn = calls.returned()[violation.call()];
  }

  public Counterexample explain() {
    int earliestStart = earliestWindowStart();
    // Start the window where the object has the fewest possible states.
    Optional<Cut> cut =
        FrontierSearch.narrowestCut(
            calls,
            transitions,
            budget,
            earliestStart,
            Math.max(earliestStart, calls.invoked()[violation.call()]));
    int windowStart = cut.map(Cut::position).orElse(earliestStart);
    List<ResumeState> starts = cut.map(Cut::starts).orElse(List.of());
    BitSet window =
        callsWhere(call -> calls.returned()[call] >= windowStart && mayBePending(call, starts));
    window.set(violation.call());
    Optional<WindowOrderSearch> search =
        cut.isPresent() ? tryToRefute(/* subset= */ window, window, starts) : Optional.empty();
    BitSet needed = search.isPresent() ? withoutUnneededReads(window, starts) : window;
    // List a crashed call from before the window only if the longest legal order uses it.
    BitSet listed =
        callsWhere(call ->
            needed.get(call) && (!calls.isCrashed(call) || calls.invoked()[call] >= windowStart));
    List<WindowOrderSearch.OrderedCall> longestLegalOrder =
        search.map(WindowOrderSearch::orderBeforeRefusal).orElse(List.of());
    longestLegalOrder.stream()
        .map(WindowOrderSearch.OrderedCall::call)
        .filter(needed::get)
        .forEach(listed::set);
    int omittedCount =
        callsWhere(call -> calls.invoked()[call] < windowStart && !window.get(call)).cardinality();
    int unlistedCrashedCount = needed.cardinality() - listed.cardinality();
    CustomModelExplanation.OmittedPrefix omitted =
        new CustomModelExplanation.OmittedPrefix(
            omittedCount, describe(starts), unlistedCrashedCount);
    Operation refusedOperation = calls.operation(violation.call());
    CustomModelExplanation explanation =
        new CustomModelExplanation(
            omitted,
            calls.operations(listed),
            refusedOperation,
            violation.possibleStates(),
            search.flatMap(this::modelRejection),
            /* isConfirmed= */ search.isPresent());
    List<Step> order =
        longestLegalOrder.stream()
            .filter(it -> listed.get(it.call()))
            .map(it -> new Step(calls.operation(it.call()), transitions.describe(it.state())))
            .toList();
    return new Counterexample(
        refusedOperation,
        violation.possibleStates(),
        explanation.certificate(),
        () -> Reasons.of(explanation.explainInFull(order)),
        () -> order);
  }

  /** Whether some start state has not linearized the call yet; true if no start state is known. */
  private static boolean mayBePending(int call, List<ResumeState> starts) {
    return starts.isEmpty() || starts.stream().anyMatch(start -> !start.linearized().get(call));
  }

  private List<String> describe(List<ResumeState> starts) {
    return starts.stream()
        .map(ResumeState::state)
        .distinct()
        .flatMap(transitions::describeAlternatives)
        .distinct()
        .toList();
  }

  /**
   * The earliest start for a window of {@link #WINDOW_CALLS} calls. Calls open at its end are
   * included even beyond that limit.
   */
  private int earliestWindowStart() {
    int callCount =
        callsWhere(call -> !calls.isCrashed(call) && calls.returned()[call] >= refusedReturn)
            .cardinality();
    for (int at = refusedReturn - 1; at >= 0; at--) {
      int event = calls.events()[at];
      boolean isLastEventOfCall = Calls.isReturn(event) || calls.isCrashed(Calls.callOf(event));
      if (isLastEventOfCall) {
        callCount++;
        if (callCount > WINDOW_CALLS) {
          return at + 1;
        }
      }
    }
    return 0;
  }

  /** The matching calls that began before the refused call returned. */
  private BitSet callsWhere(IntPredicate filter) {
    BitSet matches = new BitSet();
    for (int call = 0; call < calls.size() && calls.invoked()[call] < refusedReturn; call++) {
      matches.set(call, filter.test(call));
    }
    return matches;
  }

  /** Drops each call that changes no state and that the contradiction does not need. */
  private BitSet withoutUnneededReads(BitSet window, List<ResumeState> starts) {
    BitSet needed = (BitSet) window.clone();
    for (int call : window.stream().filter(it -> it != violation.call()).toArray()) {
      needed.clear(call);
      boolean isNeeded = tryToRefute(needed, window, starts).isEmpty();
      needed.set(call, isNeeded);
    }
    return needed;
  }

  /**
   * Returns the finished search if the subset is non-linearizable. Empty otherwise, or if a window
   * call outside the subset could change a state.
   */
  private Optional<WindowOrderSearch> tryToRefute(
      BitSet subset, BitSet window, List<ResumeState> starts) {
    WindowOrderSearch search = new WindowOrderSearch(input, subset, violation.call(), budget);
    return search.provesViolation(starts)
            && window.stream()
                .noneMatch(call -> !subset.get(call) && search.changesAnyVisitedState(call))
        ? Optional.of(search)
        : Optional.empty();
  }

  private Optional<CustomModelExplanation.ModelRejection> modelRejection(WindowOrderSearch search) {
    int kind = calls.kind()[violation.call()];
    return search.statesAtRefusal().stream()
        .flatMap(state ->
            transitions
                .whyImpossible(state, kind)
                .map(why ->
                    new CustomModelExplanation.ModelRejection(transitions.describe(state), why))
                .stream())
        .findFirst();
  }
}
