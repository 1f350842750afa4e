package minos.check.search;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.Arrays;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * Orders the choices of a depth-first linearizability search, most promising first. When the search
 * reaches a call's return, it either linearizes some call or lets that call return.
 *
 * <p>On a register, each write supplies its value only once, and a compare-and-set consumes its
 * expected value. The search therefore avoids wasting values. For example, in state 1 it tries
 * cas(1, 2) before write(3). See also {@link #shouldApplyWrite}.
 *
 * <p>Calls that the model cannot tell apart have the same <em>kind</em>. A <em>crashed</em> call
 * has an unknown outcome, and a <em>settled</em> one is allowed to return. A configuration holds
 * the state and the status of each call; see {@link SearchMoves}.
 */
final class ChoiceOrder {
  private static final int LOOKAHEAD_EVENTS = 64;
  private static final int UNREACHABLE = Integer.MAX_VALUE;

  private final Calls calls;
  private final RegisterTransitions register;
  private final SearchMoves moves;
  private final OpenCalls open;
  private final BacktrackStack choicePoints;

  /** Whether the goal is the next value read, instead of the value the returning call expects. */
  private final boolean looksAhead;

  /** The register value that the search needs next; {@code ANY} if it needs no particular one. */
  private int goalValue = ANY;

  /** For each value, the number of crashed calls needed to reach the goal value. */
  private final int[] distanceToGoal;

  private boolean areDistancesCurrent;

  /** Whether compare-and-sets come before calls that overwrite their expected value. */
  private final boolean triesCasFirst;

  /** Whether some crashed call was left out, which makes the search incomplete. */
  private boolean hasPruned;

  /** The choices that the search tries first. */
  enum Style {
    /** Prefers the returning call, or calls that produce the value it expects. */
    RETURNING_CALL_FIRST,
    /** Prefers calls that produce the next value read. */
    NEXT_VALUE_READ_FIRST
  }

  ChoiceOrder(
      SearchMoves moves, RegisterTransitions register, BacktrackStack choicePoints, Style style) {
    this.calls = moves.calls();
    this.register = register;
    this.moves = moves;
    open = moves.openCalls();
    this.choicePoints = choicePoints;
    looksAhead = style == Style.NEXT_VALUE_READ_FIRST;
    distanceToGoal = new int[register.valueCount()];
    triesCasFirst = !looksAhead;
  }

  boolean hasPruned() {
    return hasPruned;
  }

  /**
   * Adds all choices before a call's return.
   *
   * @param position the position of the return
   */
  void addChoices(long[] configuration, int position) {
    int call = calls.callAt(position);
    goalValue =
        looksAhead
            ? nextNeededValue(configuration, position)
            : register.expected(calls.kind()[call]);
    areDistancesCurrent = false;
    boolean mayReturn = moves.mayReturn(configuration);
    boolean returnsFirst = shouldTryReturnFirst(configuration);
    if (mayReturn && returnsFirst) {
      choicePoints.addReturnChoice();
    }
    if (triesCasFirst) {
      addCasChoices(configuration);
    }
    addOpenChoices(configuration, /* addsGoalWriters= */ true);
    addCrashedChoices(configuration, /* addsGoalWriters= */ true);
    if (mayReturn && !returnsFirst) {
      choicePoints.addReturnChoice();
    }
    addOpenChoices(configuration, /* addsGoalWriters= */ false);
    int spareKind = moves.neededSpareKind(configuration);
    if (spareKind >= 0) {
      choicePoints.addChoice(spareKind, BacktrackStack.CRASHED);
    }
    addCrashedChoices(configuration, /* addsGoalWriters= */ false);
  }

  private boolean shouldTryReturnFirst(long[] configuration) {
    if (triesCasFirst) {
      return !shouldApplyWrite(configuration);
    }
    return !writesGoal(open.kind(OpenCalls.RETURNING));
  }

  /**
   * Whether to linearize the returning write. True if a call needs its value and another write can
   * restore the current value.
   */
  private boolean shouldApplyWrite(long[] configuration) {
    boolean isWrittenValueNeeded = false;
    boolean isCurrentValueRestorable = false;
    for (int i = 0; i < open.size(); i++) {
      if (moves.isPending(configuration, i)) {
        int kind = open.kind(i);
        isWrittenValueNeeded |=
            register.expected(kind) == register.writtenValue(open.kind(OpenCalls.RETURNING));
        boolean isOtherWrite = i != OpenCalls.RETURNING && register.isBlindWrite(kind);
        isCurrentValueRestorable |=
            isOtherWrite && register.writtenValue(kind) == SearchMoves.state(configuration);
      }
    }
    return isWrittenValueNeeded && isCurrentValueRestorable;
  }

  /** The next expected value that differs from the current value, within a short lookahead. */
  private int nextNeededValue(long[] configuration, int position) {
    int end = Math.min(calls.events().length, position + LOOKAHEAD_EVENTS);
    for (int at = position; at < end; at++) {
      int call = calls.callAt(at);
      int expected = register.expected(calls.kind()[call]);
      if (calls.isReturnAt(at)
          && expected != ANY
          && expected != SearchMoves.state(configuration)
          && !isSettled(configuration, call)) {
        return expected;
      }
    }
    return ANY;
  }

  private boolean isSettled(long[] configuration, int call) {
    boolean isOpen = calls.invoked()[call] < calls.returned()[open.call(OpenCalls.RETURNING)];
    return isOpen && moves.isSettled(configuration, open.slotOfCall(call));
  }

  /** Adds the compare-and-sets that expect the current value. */
  private void addCasChoices(long[] configuration) {
    for (int i = 0; i < open.size(); i++) {
      int kind = open.kind(i);
      if (register.expected(kind) == SearchMoves.state(configuration)
          && !moves.isEagerRead(kind)
          && moves.isNextAmongIdenticalCalls(configuration, i)) {
        choicePoints.addChoice(kind, i);
      }
    }
  }

  /**
   * Adds open calls as choices.
   *
   * @param addsGoalWriters true to add the writers of the goal value; false to add all other calls
   */
  private void addOpenChoices(long[] configuration, boolean addsGoalWriters) {
    for (int i = 0; i < open.size(); i++) {
      int kind = open.kind(i);
      // Without a goal value, the returning call itself is the most promising choice.
      boolean isPromising = writesGoal(kind) || (i == OpenCalls.RETURNING && goalValue == ANY);
      boolean wasAddedAsCas = triesCasFirst && register.expected(kind) != ANY;
      if (isPromising == addsGoalWriters
          && !wasAddedAsCas
          && !moves.isEagerRead(kind)
          && moves.isNextAmongIdenticalCalls(configuration, i)
          && isLegal(configuration, kind)) {
        choicePoints.addChoice(kind, i);
      }
    }
  }

  /** Crashed calls are numerous, so only calls on a shortest path to the goal value are added. */
  private void addCrashedChoices(long[] configuration, boolean addsGoalWriters) {
    CrashedCalls crashed = moves.crashedCalls();
    for (int i = 0; i < crashed.candidateCount(); i++) {
      int kind = crashed.candidateKind(i);
      if (writesGoal(kind) == addsGoalWriters
          && isLegal(configuration, kind)
          && moves.canLinearizeCrashed(configuration, kind)) {
        if (isExcludedByReturningCall(configuration)
            || approachesGoal(SearchMoves.state(configuration), kind)) {
          choicePoints.addChoice(kind, BacktrackStack.CRASHED);
        } else {
          hasPruned = true;
        }
      }
    }
  }

  /** Whether the returning call is a refused compare-and-set that needs any other value. */
  private boolean isExcludedByReturningCall(long[] configuration) {
    return register.excluded(open.kind(OpenCalls.RETURNING)) == SearchMoves.state(configuration);
  }

  private boolean isLegal(long[] configuration, int kind) {
    return register.step(SearchMoves.state(configuration), kind) != StateTransitions.ILLEGAL;
  }

  private boolean writesGoal(int kind) {
    return goalValue != ANY && register.writtenValue(kind) == goalValue;
  }

  private boolean approachesGoal(int state, int kind) {
    if (goalValue == ANY) {
      return false;
    }
    if (!areDistancesCurrent) {
      computeDistances(moves.crashedCalls());
      areDistancesCurrent = true;
    }
    return distanceToGoal[register.writtenValue(kind)] < distanceToGoal[state];
  }

  private void computeDistances(CrashedCalls crashed) {
    Arrays.fill(distanceToGoal, UNREACHABLE);
    distanceToGoal[goalValue] = 0;
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int i = 0; i < crashed.candidateCount(); i++) {
        int kind = crashed.candidateKind(i);
        int expected = register.expected(kind);
        int distanceAfter = distanceToGoal[register.writtenValue(kind)];
        if (expected != ANY
            && distanceAfter != UNREACHABLE
            && distanceAfter + 1 < distanceToGoal[expected]) {
          distanceToGoal[expected] = distanceAfter + 1;
          changed = true;
        }
      }
    }
  }
}
