package minos.check.search;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * Tries to prove that the register calls just before a dead end of the search are non-linearizable,
 * one value at a time.
 *
 * <p>For value v, the register is reduced to two states: v and "not v". Many calls become
 * identical, so an exhaustive search is fast. The search starts a few events back, from every
 * possible state. If the reduced history is non-linearizable, so is the original.
 *
 * @param isWholeHistory whether the calls begin at the start of the history, in the initial state
 * @param openAtStart the calls that were open before the first event
 */
record SingleValueRefutation(
    Calls calls, RegisterTransitions transitions, boolean isWholeHistory, BitSet openAtStart) {
  private static final int KEPT_VALUE = 0;
  private static final int OTHER_VALUES = 1;
  private static final int WRITES_NOTHING = RegisterTransitions.ANY;

  /**
   * The limit on compare-and-sets open at the start. Each may already have taken effect, which
   * doubles the start configurations.
   */
  private static final int OPEN_CAS_MAX = 8;

  /**
   * Whether some value proves the calls non-linearizable.
   *
   * @param from the position of the first event to examine
   * @param suspectCall the call that the search could not linearize; its value is examined first
   */
  static boolean refutes(
      Calls calls,
      RegisterTransitions transitions,
      int from,
      int suspectCall,
      SearchBudget budget) {
    int firstCall = calls.callAt(from);
    int startRank =
        calls.isInvocationAt(from) ? calls.invoked()[firstCall] : calls.returned()[firstCall];
    BitSet inWindow = new BitSet();
    BitSet openAtStart = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      if (calls.returned()[call] >= startRank && calls.mayPrecede(call, suspectCall)) {
        int callInWindow = inWindow.cardinality();
        openAtStart.set(callInWindow, calls.invoked()[call] < startRank && !calls.isCrashed(call));
        inWindow.set(call);
      }
    }
    int suspectInWindow = inWindow.get(0, suspectCall).cardinality();
    Calls windowCalls = calls.subset(inWindow).upToReturnOf(suspectInWindow);
    SingleValueRefutation refutation =
        new SingleValueRefutation(
            windowCalls, transitions, /* isWholeHistory= */ from == 0, openAtStart);
    int suspectValue = transitions.expected(calls.kind()[suspectCall]);
    return (suspectValue != RegisterTransitions.ANY && refutation.isRefutedBy(suspectValue, budget))
        || IntStream.range(0, transitions.valueCount())
            .anyMatch(other -> other != suspectValue && refutation.isRefutedBy(other, budget));
  }

  /** Whether the calls are non-linearizable even with all other values merged. */
  private boolean isRefutedBy(int value, SearchBudget budget) {
    int[] expected = new int[calls.size()];
    int[] written = new int[calls.size()];
    for (int call = 0; call < expected.length; call++) {
      expected[call] = toTwoValues(transitions.expected(calls.kind()[call]), value);
      int writtenValue = toTwoValues(transitions.writtenValue(calls.kind()[call]), value);
      boolean changesNothing = writtenValue == expected[call];
      written[call] = changesNothing ? WRITES_NOTHING : writtenValue;
    }
    int initial = toTwoValues(transitions.initial(), value);
    CallsByObject.SearchInput reduced =
        new RegisterTransitions(expected, written, /* valueCount= */ 2, String::valueOf, initial)
            .searchInput(calls);
    List<ResumeState> starts =
        isWholeHistory
            ? List.of(ResumeState.quiescent(initial))
            : permissiveStarts(reduced.calls().kind(), reduced.transitions());
    if (starts.isEmpty()) {
      return false;
    }
    SearchResult result =
        FrontierSearch.search(
            reduced.calls(),
            reduced.transitions(),
            budget,
            SearchOptimizations.ALL,
            starts,
            /* maxConfigurations= */ Long.MAX_VALUE);
    return result instanceof SearchResult.NotLinearizable;
  }

  private static int toTwoValues(int value, int keptValue) {
    if (value == RegisterTransitions.ANY) {
      return value;
    }
    return value == keptValue ? KEPT_VALUE : OTHER_VALUES;
  }

  /**
   * Returns the most permissive start states; empty if too many compare-and-sets are open. Open
   * reads count as linearized. Each open write may either have taken effect already, or still do
   * so.
   */
  private List<ResumeState> permissiveStarts(int[] kind, StateTransitions reduced) {
    BitSet mayReturn = new BitSet();
    BitSet linearized = new BitSet();
    int openCasCount = 0;
    for (int call = openAtStart.nextSetBit(0); call >= 0; call = openAtStart.nextSetBit(call + 1)) {
      mayReturn.set(call);
      linearized.set(call, reduced.onlyReads(kind[call]));
      boolean isCas = !reduced.onlyReads(kind[call]) && !reduced.isBlindWrite(kind[call]);
      openCasCount += isCas ? 1 : 0;
    }
    return openCasCount > OPEN_CAS_MAX
        ? List.of()
        : List.of(
            new ResumeState(KEPT_VALUE, mayReturn, linearized),
            new ResumeState(OTHER_VALUES, mayReturn, linearized));
  }
}
