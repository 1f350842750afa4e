package minos.check.search;

import java.util.Arrays;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.history.Indices;

/**
 * Detects dead ends of the linearizability search early, by checking that each open (invoked, not
 * yet returned) register call can still see its expected value. The value must be current or have
 * an available writer. That writer may be open, crashed (of unknown outcome), or invoked later but
 * before the reader returns.
 */
final class ValueReachabilityCheck {
  private final RegisterTransitions register;
  private final SearchMoves moves;

  /** The event positions at which writes were invoked, grouped by value. */
  private final int[] writeInvocations;

  /** For each value, where its group starts in {@link #writeInvocations}. */
  private final int[] groupStarts;

  /**
   * For each value, the last round (call of {@link #areAllReachable}) in which it was available.
   */
  private final int[] availableInRound;

  private int round;

  ValueReachabilityCheck(Calls calls, RegisterTransitions register, SearchMoves moves) {
    this.register = register;
    this.moves = moves;
    Indices.Groups writers = register.writersByValue(calls);
    writeInvocations = IntStream.of(writers.members()).map(call -> calls.invoked()[call]).toArray();
    groupStarts = writers.starts();
    availableInRound = new int[register.valueCount()];
  }

  /**
   * Whether every open call that has not taken effect may still find its value.
   *
   * @param configuration the state and the calls that have taken effect; see {@link SearchMoves}
   * @param rank the position of the next event in the history
   */
  boolean areAllReachable(long[] configuration, int rank) {
    OpenCalls open = moves.openCalls();
    CrashedCalls crashed = moves.crashedCalls();
    round++;
    availableInRound[SearchMoves.state(configuration)] = round;
    for (int i = 0; i < open.size(); i++) {
      int written = register.writtenValue(open.kind(i));
      if (written != RegisterTransitions.ANY && moves.isPending(configuration, i)) {
        availableInRound[written] = round;
      }
    }
    for (int i = 0; i < crashed.activeCount(); i++) {
      int kind = crashed.activeKind(i);
      if (moves.hasUnusedCrashed(configuration, kind)) {
        availableInRound[register.writtenValue(kind)] = round;
      }
    }
    for (int i = 0; i < open.size(); i++) {
      int expected = register.expected(open.kind(i));
      if (expected != RegisterTransitions.ANY
          && availableInRound[expected] != round
          && moves.isPending(configuration, i)
          && !isWriteInvokedBetween(expected, rank, open.returnPosition(i))) {
        return false;
      }
    }
    return true;
  }

  private boolean isWriteInvokedBetween(int value, int after, int before) {
    int at =
        Arrays.binarySearch(writeInvocations, groupStarts[value], groupStarts[value + 1], after);
    int firstWriteAfter = at >= 0 ? at : -at - 1;
    return firstWriteAfter < groupStarts[value + 1] && writeInvocations[firstWriteAfter] < before;
  }
}
