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
 * Explains a violation of a user's model. No change can be left out there, since any later result
 * may depend on it. So the contradiction is the last few calls, and the states that all earlier
 * ones can lead to stand in for those.
 */
public final class OpaqueRefutation {
  /** Leaves room among 20 for earlier calls of unknown outcome that take effect in the window. */
  private static final int WINDOW = 16;

  private final CallsByObject.SearchInput input;
  private final Calls calls;
  private final StateTransitions steps;
  private final SearchResult.Refused refused;
  private final SearchBudget budget;

  /** The position of the return of the refused call. */
  private final int end;

  public OpaqueRefutation(
      CallsByObject.SearchInput input, SearchResult.Refused refused, SearchBudget budget) {
    this.input = input;
    this.calls = input.calls();
    this.steps = input.steps();
    this.refused = refused;
    this.budget = budget;
    this.end = calls.returned()[refused.call()];
  }

  public Counterexample explain() {
    int first = windowStart();
    Optional<Cut> cut =
        LinearizationSearch.narrowest(
            calls, steps, budget, first, Math.max(first, calls.invoked()[refused.call()]));
    int from = cut.map(Cut::position).orElse(first);
    List<ResumeState> starts = cut.map(Cut::starts).orElse(List.of());
    BitSet window =
        where(call ->
            calls.returned()[call] >= from
                && (starts.isEmpty() || starts.stream().anyMatch(it -> !it.used().get(call))));
    window.set(refused.call());
    Optional<WindowOrders> orders = cut.flatMap(any -> refute(window, window, starts));
    BitSet core = orders.isPresent() ? withoutReads(window, starts) : window;
    BitSet listed =
        where(call -> core.get(call) && (!calls.isCrashed(call) || calls.invoked()[call] >= from));
    List<WindowOrders.Taken> longest = orders.map(WindowOrders::longest).orElse(List.of());
    longest.stream().map(WindowOrders.Taken::call).filter(core::get).forEach(listed::set);
    OpaqueExplanation.Before before =
        new OpaqueExplanation.Before(
            where(call -> calls.invoked()[call] < from && !window.get(call)).cardinality(),
            starts.stream().map(ResumeState::state).distinct().map(steps::describe).toList(),
            core.cardinality() - listed.cardinality());
    Operation wrong = calls.operation(refused.call());
    OpaqueExplanation text =
        new OpaqueExplanation(
            before,
            calls.operations(listed),
            wrong,
            refused.possible(),
            orders.flatMap(this::reason),
            orders.isPresent());
    List<Step> order =
        longest.stream()
            .filter(it -> listed.get(it.call()))
            .map(it -> new Step(calls.operation(it.call()), steps.describe(it.state())))
            .toList();
    return new Counterexample(
        wrong,
        refused.possible(),
        text.certificate(),
        () -> Reasons.of(text.inFull(order)),
        () -> order);
  }

  /**
   * The earliest position from which at most {@link #WINDOW} calls are listed, unless more are open
   * at the end.
   */
  private int windowStart() {
    int listed =
        where(call -> !calls.isCrashed(call) && calls.returned()[call] >= end).cardinality();
    for (int at = end - 1; at >= 0; at--) {
      int event = calls.events()[at];
      if (((event & 1) == 1 || calls.isCrashed(event >> 1)) && ++listed > WINDOW) {
        return at + 1;
      }
    }
    return 0;
  }

  /** Among the calls that began before the refused one returned. */
  private BitSet where(IntPredicate wanted) {
    BitSet found = new BitSet();
    for (int call = 0; call < calls.size() && calls.invoked()[call] < end; call++) {
      found.set(call, wanted.test(call));
    }
    return found;
  }

  private BitSet withoutReads(BitSet window, List<ResumeState> starts) {
    BitSet core = (BitSet) window.clone();
    for (int call : window.stream().filter(it -> it != refused.call()).toArray()) {
      core.clear(call);
      core.set(call, refute(core, window, starts).isEmpty());
    }
    return core;
  }

  /** Empty unless some calls have no order, and the others of the window change nothing. */
  private Optional<WindowOrders> refute(BitSet some, BitSet window, List<ResumeState> starts) {
    WindowOrders orders = new WindowOrders(input, some, refused.call(), budget);
    return orders.refute(starts)
            && window.stream().noneMatch(call -> !some.get(call) && orders.isChangedBy(call))
        ? Optional.of(orders)
        : Optional.empty();
  }

  private Optional<OpaqueExplanation.Objection> reason(WindowOrders orders) {
    int kind = calls.kind()[refused.call()];
    return orders.statesAtRefusal().stream()
        .flatMap(state ->
            steps
                .whyImpossible(state, kind)
                .map(why -> new OpaqueExplanation.Objection(steps.describe(state), why))
                .stream())
        .findFirst();
  }
}
