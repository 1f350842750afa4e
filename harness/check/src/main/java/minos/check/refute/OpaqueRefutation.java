package minos.check.refute;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.StateTransitions;
import minos.check.proof.OpaqueExplanation;
import minos.check.proof.Reasons;
import minos.check.proof.Step;
import minos.check.search.LinearizationSearch;
import minos.check.search.LinearizationSearch.Cut;
import minos.check.search.ResumeState;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.history.Operation;

/**
 * Explains a violation of a user-defined model. No state change can be dropped, since any later
 * result may depend on it. The explanation therefore lists a window of calls that ends with the
 * refused (non-linearizable) call. Earlier calls are summarized by their possible end states.
 */
public final class OpaqueRefutation {
  /**
   * An explanation should list about 20 calls at most. The remainder is for earlier crashed calls
   * that take effect in the window.
   */
  private static final int WINDOW_CALLS = 16;

  private final CallsByObject.SearchInput input;
  private final Calls calls;
  private final StateTransitions transitions;
  private final SearchResult.Refused refused;
  private final SearchBudget budget;

  /** The position of the return of the refused call. */
  private final int refusedReturn;

  public OpaqueRefutation(
      CallsByObject.SearchInput input, SearchResult.Refused refused, SearchBudget budget) {
    this.input = input;
    this.calls = input.calls();
    this.transitions = input.transitions();
    this.refused = refused;
    this.budget = budget;
    this.refusedReturn = calls.returned()[refused.call()];
  }

  public Counterexample explain() {
    int first = windowStart();
    // Start the window where the object has the fewest possible states.
    Optional<Cut> cut =
        LinearizationSearch.narrowestCut(
            calls, transitions, budget, first, Math.max(first, calls.invoked()[refused.call()]));
    int from = cut.map(Cut::position).orElse(first);
    List<ResumeState> starts = cut.map(Cut::starts).orElse(List.of());
    BitSet window =
        callsWhere(call -> calls.returned()[call] >= from && mayBePending(call, starts));
    window.set(refused.call());
    Optional<WindowOrders> orders = cut.isPresent() ? refute(window, window, starts) : Optional.empty();
    BitSet core = orders.isPresent() ? withoutReads(window, starts) : window;
    // List a crashed call from before the window only if the longest order uses it.
    BitSet listed =
        callsWhere(
            call -> core.get(call) && (!calls.isCrashed(call) || calls.invoked()[call] >= from));
    List<WindowOrders.OrderedCall> longest =
        orders.map(WindowOrders::longestOrder).orElse(List.of());
    longest.stream().map(WindowOrders.OrderedCall::call).filter(core::get).forEach(listed::set);
    int omittedCount =
        callsWhere(call -> calls.invoked()[call] < from && !window.get(call)).cardinality();
    int unlistedCrashedCount = core.cardinality() - listed.cardinality();
    OpaqueExplanation.OmittedPrefix omitted =
        new OpaqueExplanation.OmittedPrefix(omittedCount, describe(starts), unlistedCrashedCount);
    Operation refusedOperation = calls.operation(refused.call());
    OpaqueExplanation explanation =
        new OpaqueExplanation(
            omitted,
            calls.operations(listed),
            refusedOperation,
            refused.possibleStates(),
            orders.flatMap(this::modelRejection),
            /* isConfirmed= */ orders.isPresent());
    List<Step> order =
        longest.stream()
            .filter(it -> listed.get(it.call()))
            .map(it -> new Step(calls.operation(it.call()), transitions.describe(it.state())))
            .toList();
    return new Counterexample(
        refusedOperation,
        refused.possibleStates(),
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
  private int windowStart() {
    int listed =
        callsWhere(call -> !calls.isCrashed(call) && calls.returned()[call] >= refusedReturn)
            .cardinality();
    for (int at = refusedReturn - 1; at >= 0; at--) {
      int event = calls.events()[at];
      boolean isLastEventOfCall = Calls.isReturn(event) || calls.isCrashed(Calls.callOf(event));
      if (isLastEventOfCall) {
        listed++;
        if (listed > WINDOW_CALLS) {
          return at + 1;
        }
      }
    }
    return 0;
  }

  /** The matching calls that began before the refused call returned. */
  private BitSet callsWhere(IntPredicate filter) {
    BitSet found = new BitSet();
    for (int call = 0; call < calls.size() && calls.invoked()[call] < refusedReturn; call++) {
      found.set(call, filter.test(call));
    }
    return found;
  }

  /** Drops each call that changes no state and that the contradiction does not need. */
  private BitSet withoutReads(BitSet window, List<ResumeState> starts) {
    BitSet core = (BitSet) window.clone();
    for (int call : window.stream().filter(it -> it != refused.call()).toArray()) {
      core.clear(call);
      boolean isNeeded = refute(core, window, starts).isEmpty();
      core.set(call, isNeeded);
    }
    return core;
  }

  /**
   * Returns the orders tried if the subset is non-linearizable. Empty otherwise, or if a window
   * call outside the subset could change a state.
   */
  private Optional<WindowOrders> refute(BitSet subset, BitSet window, List<ResumeState> starts) {
    WindowOrders orders = new WindowOrders(input, subset, refused.call(), budget);
    return orders.refute(starts)
            && window.stream().noneMatch(call -> !subset.get(call) && orders.isChangedBy(call))
        ? Optional.of(orders)
        : Optional.empty();
  }

  private Optional<OpaqueExplanation.ModelRejection> modelRejection(WindowOrders orders) {
    int kind = calls.kind()[refused.call()];
    return orders.statesAtRefusal().stream()
        .flatMap(state ->
            transitions
                .whyImpossible(state, kind)
                .map(why -> new OpaqueExplanation.ModelRejection(transitions.describe(state), why))
                .stream())
        .findFirst();
  }
}
