package minos.check.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import minos.check.calls.Calls;

/**
 * Converts between the configurations of a search (arrays with the object's state at index 0, then
 * bits for the calls; see {@link SearchMoves}) and the states from which a later search continues.
 * A crashed call is one of unknown outcome.
 */
record SearchResumption(SearchMoves moves) {
  private static final int CONFIGURATIONS_MAX = 1 << 10;

  /**
   * Converts a resume state to start configurations, usually just one. A write may be settled (free
   * to return, since it may have been overwritten unread) without being linearized. If this search
   * cannot represent that, each such write doubles the configurations: one in which it is
   * linearized, and one in which it is not.
   *
   * @throws IllegalArgumentException if there are too many configurations
   */
  List<long[]> configurationsOf(ResumeState resumeState) {
    Calls calls = moves.calls();
    long[] base = moves.initialConfiguration();
    base[0] = resumeState.state();
    if (resumeState.settled().isEmpty() && resumeState.linearized().isEmpty()) {
      return List.of(base); // fast path for the many searches that resume nothing
    }
    List<long[]> configurations = new ArrayList<>(List.of(base));
    resumeState.settled().stream()
        .filter(call -> !calls.isCrashed(call))
        .forEach(moves.openCalls()::updateExactMask);
    for (int call : resumeState.linearized().stream().toArray()) {
      if (calls.isCrashed(call)) {
        moves.markCrashedUsed(base, call);
      } else {
        moves.markLinearized(base, call);
      }
    }
    BitSet onlySettled = (BitSet) resumeState.settled().clone();
    onlySettled.andNot(resumeState.linearized());
    for (int call : onlySettled.stream().toArray()) {
      if (moves.mayApplyAfterSettling(call)) {
        configurations.forEach(configuration -> moves.markSettled(configuration, call));
      } else if (configurations.size() == CONFIGURATIONS_MAX) {
        throw new IllegalArgumentException(
            "too many open writes before a call whose effect the model does not describe by an"
                + " Access");
      } else {
        List<long[]> linearizedCopies = configurations.stream().map(long[]::clone).toList();
        linearizedCopies.forEach(configuration -> moves.markLinearized(configuration, call));
        configurations.addAll(linearizedCopies);
      }
    }
    return List.copyOf(configurations);
  }

  /** Returns the state from which a later search can continue. */
  ResumeState stateOf(long[] configuration) {
    OpenCalls open = moves.openCalls();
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
