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
   * Converts a resume state to start configurations, usually just one. A write may be settled (free to
   * return) without being linearized. If this search cannot represent that, each such write doubles the
   * configurations: one in which it is linearized, and one in which it is not.
   *
   * @throws IllegalArgumentException if there are too many
   */
  List<long[]> configurationsOf(ResumeState resumed) {
    Calls calls = moves.calls();
    long[] first = moves.initial();
    first[0] = resumed.state();
    if (resumed.settled().isEmpty() && resumed.linearized().isEmpty()) {
      return List.of(first); // fast path for whole histories, which can be numerous
    }
    List<long[]> all = new ArrayList<>(List.of(first));
    resumed.settled().stream()
        .filter(call -> !calls.isCrashed(call))
        .forEach(moves.open()::prepareSlot);
    for (int call : resumed.linearized().stream().toArray()) {
      if (calls.isCrashed(call)) {
        moves.markCrashedUsed(first, call);
      } else {
        moves.markLinearized(first, call);
      }
    }
    BitSet onlySettled = (BitSet) resumed.settled().clone();
    onlySettled.andNot(resumed.linearized());
    for (int call : onlySettled.stream().toArray()) {
      if (moves.mayApplyAfterSettling(call)) {
        all.forEach(configuration -> moves.markSettled(configuration, call));
      } else if (all.size() == CONFIGURATIONS_MAX) {
        throw new IllegalArgumentException(
            "too many open writes before a call whose effect the model does not describe by an"
                + " Access");
      } else {
        List<long[]> done = all.stream().map(long[]::clone).toList();
        done.forEach(configuration -> moves.markLinearized(configuration, call));
        all.addAll(done);
      }
    }
    return all;
  }

  /** Returns the state from which a later search can continue. */
  ResumeState stateOf(long[] configuration) {
    OpenCalls open = moves.open();
    BitSet settled = new BitSet();
    BitSet linearized = new BitSet();
    for (int i = 0; i < open.size(); i++) {
      settled.set(open.call(i), moves.isSettled(configuration, open.slot(i)));
      linearized.set(open.call(i), !moves.isPending(configuration, i));
    }
    for (int call = 0; call < moves.calls().size(); call++) {

      if (moves.isCrashedUsed(configuration, call)) {
        linearized.set(call);
      }
    }
    return new ResumeState(SearchMoves.state(configuration), settled, linearized);
  }
}
