package minos.check.search;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.Arrays;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * Offers the choices that a depth-first search has at a return, the most promising first.
 *
 * <p>On a register, values are scarce: each write provides its value once, and a compare-and-set
 * needs the value that it finds for itself alone. So the search does what costs nothing. Before a
 * value is overwritten, it does the compare-and-sets that find it. It does a write that is about to
 * return if a call still needs its value, unless nothing else could bring back the present value.
 */
final class ChoiceOrder {
  private static final int LOOK_AHEAD = 64;
  private static final int FAR = Integer.MAX_VALUE;

  private final Calls calls;
  private final StateTransitions steps;
  private final SearchMoves moves;
  private final OpenCalls open;
  private final BacktrackStack branches;
  private final Style style;

  /** The register value that the search needs next; {@code ANY} if it needs no particular one. */
  private int goal = ANY;

  /** For each value, the number of calls of unknown outcome needed to get from it to the goal. */
  private final int[] distance;

  private boolean isMeasured;

  /** Whether compare-and-sets are offered before anything that overwrites the value they find. */
  private final boolean isFrugal;

  /** Whether some choice was left out. */
  private boolean leftOut;

  /** The choices that the search tries first. */
  enum Style {
    /** Tries the call that returns next, or calls that lead to the value that it must find. */
    IN_TIME,
    /** Tries calls that lead to the value that will be read next. */
    AS_FOUND
  }

  ChoiceOrder(SearchMoves moves, BacktrackStack branches, Style style) {
    this.calls = moves.calls();
    this.steps = moves.steps();
    this.moves = moves;
    open = moves.open();
    this.branches = branches;
    this.style = style;
    distance = new int[steps instanceof RegisterTransitions values ? values.values() : 0];
    isFrugal = style == Style.IN_TIME && steps instanceof RegisterTransitions;
  }

  boolean hasLeftOut() {
    return leftOut;
  }

  /**
   * Offers all choices before the return of a call.
   *
   * @param position of the return
   */
  void offer(long[] configuration, int position) {
    int call = calls.events()[position] >> 1;
    goal = style == Style.AS_FOUND ? wanted(configuration, position) : found(calls.kind()[call]);
    isMeasured = false;
    boolean returns = moves.mayReturn(configuration);
    boolean returnsFirst = isFrugal ? !isWorthDoing(configuration) : returnsFirst();
    if (returns && returnsFirst) {
      branches.offer(0, BacktrackStack.RETURN);
    }
    if (isFrugal) {
      offerSwaps(configuration);
    }
    offerOpen(configuration, true);
    offerCrashed(configuration, true);
    if (returns && !returnsFirst) {
      branches.offer(0, BacktrackStack.RETURN);
    }
    offerOpen(configuration, false);
    offerCrashed(configuration, false);
  }

  private boolean returnsFirst() {
    return style == Style.AS_FOUND && !leads(open.kind(0));
  }

  /**
   * Whether to do the write that is about to return: a call needs its value, and another write can
   * bring back the present one.
   */
  private boolean isWorthDoing(long[] configuration) {
    boolean isNeeded = false;
    boolean returns = false;
    for (int i = 0; i < open.size(); i++) {
      if (moves.isLeft(configuration, i)) {
        int kind = open.kind(i);
        isNeeded |= found(kind) == left(open.kind(0));
        returns |= i > 0 && isWrite(kind) && left(kind) == SearchMoves.state(configuration);
      }
    }
    return isNeeded && returns;
  }

  private int found(int kind) {
    return steps instanceof RegisterTransitions values ? values.found(kind) : ANY;
  }

  private int left(int kind) {
    return steps instanceof RegisterTransitions values ? values.left(kind) : ANY;
  }

  private boolean isWrite(int kind) {
    return found(kind) == ANY && left(kind) != ANY;
  }

  /**
   * The next value that a call must find and that is not there now, looking only a few events
   * ahead.
   */
  private int wanted(long[] configuration, int position) {
    if (!(steps instanceof RegisterTransitions)) {
      return ANY;
    }
    int end = Math.min(calls.events().length, position + LOOK_AHEAD);
    for (int at = position; at < end; at++) {
      int call = calls.events()[at] >> 1;
      int found = found(calls.kind()[call]);
      if ((calls.events()[at] & 1) == 1
          && found != ANY
          && found != SearchMoves.state(configuration)
          && !isSettled(configuration, call)) {
        return found;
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
      if (found(kind) == SearchMoves.state(configuration)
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
      boolean leads = leads(kind) || (i == 0 && goal == ANY);
      boolean isOffered = isFrugal && found(kind) != ANY;
      if (leads == direct
          && !isOffered
          && !moves.isEager(kind)
          && moves.isNext(configuration, i)
          && steps.step(SearchMoves.state(configuration), kind) != StateTransitions.ILLEGAL) {
        branches.offer(kind, i);
      }
    }
  }

  /** Offers only calls on a shortest path to the wanted value, since there are very many others. */
  private void offerCrashed(long[] configuration, boolean direct) {
    CrashedCalls crashed = moves.crashed();
    for (int i = 0; i < crashed.worthTrying(); i++) {
      int kind = crashed.worthTrying(i);
      if (leads(kind) == direct
          && steps.step(SearchMoves.state(configuration), kind) != StateTransitions.ILLEGAL
          && moves.isNextCrashed(configuration, kind)) {
        if (isNearer(SearchMoves.state(configuration), kind)) {
          branches.offer(kind, BacktrackStack.CRASHED);
        } else {
          leftOut = true;
        }
      }
    }
  }

  /** Whether a call of this kind leaves the value that the search needs. */
  private boolean leads(int kind) {
    return goal != ANY && left(kind) == goal;
  }

  /**
   * Whether a call of this kind brings a register nearer to the value that the search needs; always
   * true for other objects.
   */
  private boolean isNearer(int state, int kind) {
    if (goal == ANY) {
      return !(steps instanceof RegisterTransitions);
    }
    if (!isMeasured) {
      measure(moves.crashed());
      isMeasured = true;
    }
    return distance[left(kind)] < distance[state];
  }

  private void measure(CrashedCalls crashed) {
    Arrays.fill(distance, FAR);
    distance[goal] = 0;
    for (boolean more = true; more; ) {
      more = false;
      for (int i = 0; i < crashed.worthTrying(); i++) {
        int kind = crashed.worthTrying(i);
        int found = found(kind);
        int rest = distance[left(kind)];
        if (found != ANY && rest != FAR && rest + 1 < distance[found]) {
          distance[found] = rest + 1;
          more = true;
        }
      }
    }
  }
}
