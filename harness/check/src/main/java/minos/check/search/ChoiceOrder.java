package minos.check.search;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.Arrays;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * Offers the choices that a depth-first search has at a return, the most promising first.
 *
 * <p>On a register, each write provides its value only once, and a compare-and-set consumes the
 * value that it finds. So the search prefers moves that waste no value. Before a value is
 * overwritten, it linearizes the compare-and-sets that expect that value. It linearizes a write
 * that is about to return if a call still needs the written value, and another write can restore
 * the current value.
 */
final class ChoiceOrder {
  private static final int LOOKAHEAD_EVENTS = 64;
  private static final int UNREACHABLE = Integer.MAX_VALUE;

  private final Calls calls;
  private final StateTransitions transitions;
  private final SearchMoves moves;
  private final OpenCalls open;
  private final BacktrackStack branches;
  private final Style style;

  /** The register value that the search needs next; {@code ANY} if it needs no particular one. */
  private int goal = ANY;

  /** For each value, the number of calls of unknown outcome needed to get from it to the goal. */
  private final int[] distance;

  private boolean hasDistances;

  /** Whether compare-and-sets are offered before anything that overwrites the value they find. */
  private final boolean prefersCas;

  /** Whether some choice was left out. */
  private boolean hasPruned;

  /** The choices that the search tries first. */
  enum Style {
    /** Tries the call that returns next, or calls that lead to the value that it must find. */
    IN_TIME,
    /** Tries calls that lead to the value that will be read next. */
    AS_FOUND
  }

  ChoiceOrder(SearchMoves moves, BacktrackStack branches, Style style) {
    this.calls = moves.calls();
    this.transitions = moves.transitions();
    this.moves = moves;
    open = moves.open();
    this.branches = branches;
    this.style = style;
    distance =
        new int[transitions instanceof RegisterTransitions register ? register.valueCount() : 0];
    prefersCas = style == Style.IN_TIME && transitions instanceof RegisterTransitions;
  }

  boolean hasPruned() {
    return hasPruned;
  }

  /**
   * Offers all choices before the return of a call.
   *
   * @param position the position of the return
   */
  void offer(long[] configuration, int position) {
    int call = calls.events()[position] >> 1;
    goal =
        style == Style.AS_FOUND
            ? nextNeededValue(configuration, position)
            : expected(calls.kind()[call]);
    hasDistances = false;
    boolean mayReturn = moves.mayReturn(configuration);
    boolean returnsFirst = prefersCas ? !isWorthDoing(configuration) : returnsFirst();
    if (mayReturn && returnsFirst) {
      branches.offer(0, BacktrackStack.RETURN);
    }
    if (prefersCas) {
      offerSwaps(configuration);
    }
    offerOpen(configuration, true);
    offerCrashed(configuration, true);
    if (mayReturn && !returnsFirst) {
      branches.offer(0, BacktrackStack.RETURN);
    }
    offerOpen(configuration, false);
    offerCrashed(configuration, false);
  }

  private boolean returnsFirst() {
    return style == Style.AS_FOUND && !writesGoal(open.kind(0));
  }

  /**
   * Whether to linearize the write that is about to return: a call needs its value, and another
   * write can restore the current value.
   */
  private boolean isWorthDoing(long[] configuration) {
    boolean isNeeded = false;
    boolean isRestorable = false;
    for (int i = 0; i < open.size(); i++) {
      if (moves.isPending(configuration, i)) {
        int kind = open.kind(i);
        isNeeded |= expected(kind) == written(open.kind(0));
        isRestorable |= i > 0 && isWrite(kind) && written(kind) == SearchMoves.state(configuration);
      }
    }
    return isNeeded && isRestorable;
  }

  private int expected(int kind) {
    return transitions instanceof RegisterTransitions register ? register.expected(kind) : ANY;
  }

  private int written(int kind) {
    return transitions instanceof RegisterTransitions register ? register.written(kind) : ANY;
  }

  private boolean isWrite(int kind) {
    return expected(kind) == ANY && written(kind) != ANY;
  }

  /**
   * The next value that a call must find and that is not there now, looking only a few events
   * ahead.
   */
  private int nextNeededValue(long[] configuration, int position) {
    if (!(transitions instanceof RegisterTransitions)) {
      return ANY;
    }
    int end = Math.min(calls.events().length, position + LOOKAHEAD_EVENTS);
    for (int at = position; at < end; at++) {
      int call = calls.events()[at] >> 1;
      int expected = expected(calls.kind()[call]);
      if ((calls.events()[at] & 1) == 1
          && expected != ANY
          && expected != SearchMoves.state(configuration)
          && !isSettled(configuration, call)) {
        return expected;
      }
    }
    return ANY;
  }

  private boolean isSettled(long[] configuration, int call) {
    return calls.invoked()[call] < calls.returned()[open.call(0)]
        && moves.isSettled(configuration, open.slotOfCall(call));
  }

  /** Offers the compare-and-sets that find the present value. */
  private void offerSwaps(long[] configuration) {
    for (int i = 0; i < open.size(); i++) {
      int kind = open.kind(i);
      if (expected(kind) == SearchMoves.state(configuration)
          && !moves.isEager(kind)
          && moves.isNext(configuration, i)) {
        branches.offer(kind, i);
      }
    }
  }

  /**
   * @param direct whether to offer calls that leave the wanted value, or all others
   */
  private void offerOpen(long[] configuration, boolean direct) {
    for (int i = 0; i < open.size(); i++) {
      int kind = open.kind(i);
      boolean writesGoal = writesGoal(kind) || (i == 0 && goal == ANY);
      boolean isOffered = prefersCas && expected(kind) != ANY;
      if (writesGoal == direct
          && !isOffered
          && !moves.isEager(kind)
          && moves.isNext(configuration, i)
          && transitions.step(SearchMoves.state(configuration), kind) != StateTransitions.ILLEGAL) {
        branches.offer(kind, i);
      }
    }
  }

  /** Offers only calls on a shortest path to the wanted value, since there are very many others. */
  private void offerCrashed(long[] configuration, boolean direct) {
    CrashedCalls crashed = moves.crashed();
    for (int i = 0; i < crashed.worthTrying(); i++) {
      int kind = crashed.worthTrying(i);
      if (writesGoal(kind) == direct
          && transitions.step(SearchMoves.state(configuration), kind) != StateTransitions.ILLEGAL
          && moves.isNextCrashed(configuration, kind)) {
        if (isNearer(SearchMoves.state(configuration), kind)) {
          branches.offer(kind, BacktrackStack.CRASHED);
        } else {
          hasPruned = true;
        }
      }
    }
  }

  /** Whether a call of this kind leaves the value that the search needs. */
  private boolean writesGoal(int kind) {
    return goal != ANY && written(kind) == goal;
  }

  /**
   * Whether a call of this kind brings a register nearer to the value that the search needs; always
   * true for other objects.
   */
  private boolean isNearer(int state, int kind) {
    if (goal == ANY) {
      return !(transitions instanceof RegisterTransitions);
    }
    if (!hasDistances) {
      computeDistances(moves.crashed());
      hasDistances = true;
    }
    return distance[written(kind)] < distance[state];
  }

  private void computeDistances(CrashedCalls crashed) {
    Arrays.fill(distance, UNREACHABLE);
    distance[goal] = 0;
    for (boolean more = true; more; ) {
      more = false;
      for (int i = 0; i < crashed.worthTrying(); i++) {
        int kind = crashed.worthTrying(i);
        int expected = expected(kind);
        int rest = distance[written(kind)];
        if (expected != ANY && rest != UNREACHABLE && rest + 1 < distance[expected]) {
          distance[expected] = rest + 1;
          more = true;
        }
      }
    }
  }
}
