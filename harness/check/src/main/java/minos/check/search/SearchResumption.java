package minos.check.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import minos.check.calls.Calls;

/**
 * Converts between the configurations of a search and the states from which a later search
 * continues.
 */
record SearchResumption(SearchMoves moves) {
  private static final int CONFIGURATIONS_MAX = 1 << 10;

  /**
   * Creates the configurations before the first event from a state that earlier calls have left.
   * Usually one; if calls that were writes count as none here, one for each subset of them that may
   * have been done.
   *
   * @throws IllegalArgumentException if there are too many
   */
  List<long[]> configurationsOf(ResumeState resumed) {
    Calls calls = moves.calls();
    long[] first = moves.initial();
    first[0] = resumed.state();
    if (resumed.settled().isEmpty() && resumed.used().isEmpty()) {
      return List.of(first); // as for each whole history, of which there may be very many
    }
    List<long[]> all = new ArrayList<>(List.of(first));
    resumed.settled().stream()
        .filter(call -> !calls.isCrashed(call))
        .forEach(moves.open()::prepareSlot);
    for (int call : resumed.used().stream().toArray()) {
      if (!calls.isCrashed(call)) {
        moves.markDone(first, call);
      } else {
        moves.markCrashedUsed(first, call);
      }
    }
    BitSet mayBeDone = (BitSet) resumed.settled().clone();
    mayBeDone.andNot(resumed.used());
    for (int call : mayBeDone.stream().toArray()) {
      if (moves.mayApplyAfterSettling(call)) {
        all.forEach(configuration -> moves.markSettled(configuration, call));
      } else if (all.size() == CONFIGURATIONS_MAX) {
        throw new IllegalArgumentException(
            "too many open writes before a call whose effect the model does not describe by an"
                + " Access");
      } else {
        List<long[]> done = all.stream().map(long[]::clone).toList();
        done.forEach(configuration -> moves.markDone(configuration, call));
        all.addAll(done);
      }
    }
    return all;
  }

  /** Returns the state from which a later search can continue. */
  ResumeState stateOf(long[] configuration) {
    OpenCalls open = moves.open();
    BitSet settled = new BitSet();
    BitSet usedUp = new BitSet();
    for (int i = 0; i < open.size(); i++) {
      settled.set(open.call(i), moves.isSettled(configuration, open.slot(i)));
      usedUp.set(open.call(i), !moves.isPending(configuration, i));
    }
    for (int call = 0; call < moves.calls().size(); call++) {

      usedUp.set(call, usedUp.get(call) || moves.isCrashedUsed(configuration, call));
    }
    return new ResumeState(SearchMoves.state(configuration), settled, usedUp);
  }
}
