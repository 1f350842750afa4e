package minos.check.refute;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.StateTransitions;
import minos.check.search.ResumeState;
import minos.check.search.SearchBudget;

/**
 * Tries all orders of a few calls (the window), from each possible start state. The
 * <em>refused</em> call is the one that the main search could not linearize. This class uses none
 * of that search's optimizations, so it confirms the result independently.
 */
final class WindowOrderSearch {
  private static final int CONFIGURATIONS_MAX = 50_000;

  private final Calls calls;
  private final StateTransitions transitions;

  /** The calls in the window. */
  private final int[] members;

  private final int refusedCall;
  private final SearchBudget budget;
  private final Set<Configuration> tried = new HashSet<>();
  private final List<OrderedCall> order = new ArrayList<>();
  private final BitSet visitedStates = new BitSet();
  private final Set<Integer> statesAtRefusal = new LinkedHashSet<>();
  private List<OrderedCall> orderBeforeRefusal = List.of();

  /** A point of the search; {@code placed} holds indices into {@link #members}. */
  private record Configuration(BitSet placed, int state) {}

  /** A call in an order, with the state after it. */
  record OrderedCall(int call, int state) {}

  /**
   * Creates a search over the window.
   *
   * @param refusedCall the non-linearizable call, at whose return the window ends; calls that
   *     return later need not be placed
   */
  WindowOrderSearch(
      CallsByObject.SearchInput input, BitSet members, int refusedCall, SearchBudget budget) {
    this.calls = input.calls();
    this.transitions = input.transitions();
    this.members = members.stream().toArray();
    this.refusedCall = refusedCall;
    this.budget = budget;
  }

  /**
   * Returns true if the refused call is proven non-linearizable; false if an order exists or a
   * limit was hit.
   */
  boolean provesViolation(List<ResumeState> starts) {
    for (ResumeState start : starts) {
      BitSet placed = new BitSet();
      for (int i = 0; i < members.length; i++) {
        placed.set(i, start.linearized().get(members[i]));
      }
      tried.clear();
      if (mayComplete(start, placed, start.state())) {
        return false;
      }
    }
    return true;
  }

  /** Whether the given call would change any visited state. */
  boolean changesAnyVisitedState(int call) {
    return visitedStates.stream()
        .anyMatch(state -> {
          int next = transitions.step(state, calls.kind()[call]);
          return next != StateTransitions.ILLEGAL && next != state;
        });
  }

  /** The states after all calls that returned before the refused one. */
  List<Integer> statesAtRefusal() {
    return List.copyOf(statesAtRefusal);
  }

  /**
   * A legal order of the calls that returned before the refused call. Of several such orders, the
   * one with the fewest calls of unknown outcome.
   */
  List<OrderedCall> orderBeforeRefusal() {
    return orderBeforeRefusal;
  }

  /** Whether the order can be extended past the refused call; also true if a limit is hit. */
  private boolean mayComplete(ResumeState start, BitSet placed, int state) {
    if (!tried.add(new Configuration(placed, state))) {
      return false;
    }
    int nextReturnPosition = earliestUnplacedReturn(placed);
    boolean isComplete = nextReturnPosition > calls.returned()[refusedCall];
    if (isComplete || tried.size() > CONFIGURATIONS_MAX || budget.timeIsUp()) {
      return true;
    }
    visitedStates.set(state);
    boolean isRefusedCallDue = nextReturnPosition == calls.returned()[refusedCall];
    if (isRefusedCallDue) {
      if (statesAtRefusal.isEmpty()
          || countUnknownOutcomes(order) < countUnknownOutcomes(orderBeforeRefusal)) {
        orderBeforeRefusal = List.copyOf(order);
      }
      statesAtRefusal.add(state);
    }
    for (int i = placed.nextClearBit(0);
        i < members.length && calls.invoked()[members[i]] < nextReturnPosition;
        i = placed.nextClearBit(i + 1)) {
      int call = members[i];
      BitSet nextPlaced = (BitSet) placed.clone();
      nextPlaced.set(i);
      // A settled call may have taken effect before the window, such as a write that was then
      // overwritten. So when it returns, also try placing it without changing the state.
      if (start.settled().get(call)
          && calls.returned()[call] == nextReturnPosition
          && mayComplete(start, nextPlaced, state)) {
        return true;
      }
      int next = transitions.step(state, calls.kind()[call]);
      boolean isOptionalNoOp =
          next == state && calls.returned()[call] > calls.returned()[refusedCall];
      if (next != StateTransitions.ILLEGAL && !isOptionalNoOp) {
        order.add(new OrderedCall(call, next));
        if (mayComplete(start, nextPlaced, next)) {
          return true;
        }
        order.removeLast();
      }
    }
    return false;
  }

  private long countUnknownOutcomes(List<OrderedCall> orderedCalls) {
    return orderedCalls.stream().filter(it -> calls.isCrashed(it.call())).count();
  }

  private int earliestUnplacedReturn(BitSet placed) {
    int first = Calls.NEVER;
    for (int i = placed.nextClearBit(0); i < members.length; i = placed.nextClearBit(i + 1)) {
      first = Math.min(first, calls.returned()[members[i]]);
    }
    return first;
  }
}
