package minos.check.search;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * Refutes the last calls on a register by looking at one value at a time.
 *
 * <p>If all other values are taken for one and the same, fewer results have to be explained, and
 * far fewer calls differ, so a search over all orders is quick. It begins a few events earlier,
 * with everything that the calls before may have left. If it finds no order, there is none for the
 * whole history with all its values either.
 *
 * @param isOpen whether each call was open before the first event
 */
record SingleValueRefutation(
    Calls calls, RegisterTransitions steps, boolean isWhole, BitSet isOpen) {
  private static final int THIS = 0;
  private static final int OTHER = 1;

  /**
   * The maximum number of open compare-and-sets at the first event; each may have taken effect
   * already, which doubles the number of configurations to begin with.
   */
  private static final int MAYBE_DONE_MAX = 8;

  /**
   * Whether some value shows that no order explains the calls.
   *
   * @param from position of the first event to look at
   * @param last the call that seems to have no explanation; its value is examined first
   */
  static boolean refutes(
      Calls calls, RegisterTransitions steps, int from, int last, SearchBudget budget) {
    int first = calls.events()[from] >> 1;
    int since = (calls.events()[from] & 1) == 0 ? calls.invoked()[first] : calls.returned()[first];
    BitSet kept = new BitSet();
    BitSet isOpen = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      if (calls.returned()[call] >= since && calls.invoked()[call] < calls.returned()[last]) {
        isOpen.set(kept.cardinality(), calls.invoked()[call] < since && !calls.isCrashed(call));
        kept.set(call);
      }
    }
    Calls some = calls.only(kept).upToReturnOf(kept.get(0, last).cardinality());
    SingleValueRefutation refutation = new SingleValueRefutation(some, steps, from == 0, isOpen);
    int value = steps.found(calls.kind()[last]);
    return (value != RegisterTransitions.ANY && refutation.isRefutedBy(value, budget))
        || IntStream.range(0, steps.values())
            .anyMatch(other -> other != value && refutation.isRefutedBy(other, budget));
  }

  /**
   * Whether no order explains the calls even if all other values are taken for one and the same.
   */
  private boolean isRefutedBy(int value, SearchBudget budget) {
    int[] found = new int[calls.size()];
    int[] left = new int[calls.size()];
    for (int call = 0; call < found.length; call++) {
      found[call] = merged(steps.found(calls.kind()[call]), value);
      int leaves = merged(steps.left(calls.kind()[call]), value);
      left[call] = leaves == found[call] ? RegisterTransitions.ANY : leaves;
    }
    int initial = merged(steps.initial(), value);
    CallsByObject.SearchInput merged =
        new RegisterTransitions(found, left, 2, String::valueOf, initial).searchInput(calls);
    List<ResumeState> starts =
        isWhole
            ? List.of(ResumeState.idle(initial))
            : starts(merged.calls().kind(), merged.steps());
    return !starts.isEmpty()
        && FrontierSearch.search(
                merged.calls(),
                merged.steps(),
                budget,
                SearchOptimizations.ALL,
                starts,
                Long.MAX_VALUE)
            instanceof SearchResult.Refused;
  }

  private static int merged(int value, int kept) {
    if (value == RegisterTransitions.ANY) {
      return value;
    }
    return value == kept ? THIS : OTHER;
  }

  /**
   * Returns the configurations to begin with, as good as earlier calls can have left them: all open
   * reads are done, and all open writes may return and may still take effect. Empty if there are
   * too many possibilities.
   */
  private List<ResumeState> starts(int[] kind, StateTransitions merged) {
    BitSet settled = new BitSet();
    BitSet used = new BitSet();
    int maybeDone = 0;
    for (int call = isOpen.nextSetBit(0); call >= 0; call = isOpen.nextSetBit(call + 1)) {
      settled.set(call);
      used.set(call, merged.onlyReads(kind[call]));
      boolean isSwap = !merged.onlyReads(kind[call]) && !merged.overwrites(kind[call]);
      maybeDone += isSwap ? 1 : 0;
    }
    return maybeDone > MAYBE_DONE_MAX
        ? List.of()
        : List.of(new ResumeState(THIS, settled, used), new ResumeState(OTHER, settled, used));
  }
}
