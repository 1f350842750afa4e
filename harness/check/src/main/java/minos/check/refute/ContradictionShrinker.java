package minos.check.refute;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;

/**
 * Finds a few calls that contradict each other, in a larger set of calls without a legal order.
 *
 * <p>Leaving out a call must not create a new contradiction: a read of 2 is impossible without the
 * write of 2, even if both happened. So, for objects of one value, a reader is kept only together
 * with every possible writer of its value. These are the writers that began before the reader
 * ended, unless another kept call shows that their value was replaced before the reader began. Then
 * an order that explains all calls also explains the kept calls, so a contradiction among these is
 * a contradiction in the history. For other objects only reads are left out.
 *
 * <p>Halves are left out first, then quarters, and so on (Zeller's delta debugging).
 */
public final class ContradictionShrinker {
  private final Calls calls;
  private final StateTransitions transitions;
  private final int refused;
  private final SearchBudget budget;
  private final int[][] writersByValue;
  private BitSet core;

  private ContradictionShrinker(
      Calls calls, StateTransitions transitions, int refused, SearchBudget budget) {
    this.calls = calls;
    this.transitions = transitions;
    this.refused = refused;
    this.budget = budget;
    this.writersByValue =
        transitions instanceof RegisterTransitions register
            ? register.writersByValue(calls).split()
            : new int[0][];
    this.core = new BitSet();
    core.set(0, calls.size());
  }

  /**
   * Returns the calls that remain after shrinking, including the refused call. If time runs out,
   * the result is not minimal.
   */
  public static BitSet core(
      Calls calls, StateTransitions transitions, int refused, SearchBudget budget) {
    return new ContradictionShrinker(calls, transitions, refused, budget).shrink();
  }

  private BitSet shrink() {
    int[] later =
        IntStream.range(0, calls.size())
            .filter(call -> calls.invoked()[call] > calls.returned()[refused])
            .toArray();
    if (transitions instanceof RegisterTransitions) {
      tryWithout(later);
    } else {
      // These calls began after the refused call had returned, so they cannot explain it.
      IntStream.of(later).forEach(core::clear);
    }
    tryOverwritten();
    for (int chunk = Math.max(1, core.cardinality() / 2); chunk > 1; chunk /= 2) {
      removeChunks(chunk);
    }
    while (removeChunks(1)) {
      // Removing one call may make another removable.
    }
    return core;
  }

  /**
   * First tries the most common contradiction: a read returned a value that is older than the last
   * write before the read.
   */
  private void tryOverwritten() {
    if (!(transitions instanceof RegisterTransitions register)) {
      return;
    }
    int value = register.expected(calls.kind()[refused]);
    BitSet kept = new BitSet();
    core.stream()
        .filter(call -> register.written(calls.kind()[call]) != RegisterTransitions.ANY)
        .filter(
            call -> register.written(calls.kind()[call]) != value && calls.precedes(call, refused))
        .boxed()
        .max(Comparator.comparingInt(call -> calls.returned()[call]))
        .ifPresent(kept::set);
    if (value != RegisterTransitions.ANY) {
      IntStream.of(writersByValue[value]).forEach(kept::set);
    }
    tryWithout(core.stream().filter(call -> !kept.get(call)).toArray());
  }

  private boolean removeChunks(int chunk) {
    int[] members = core.stream().toArray();
    boolean shrunk = false;
    for (int from = 0; from < members.length && !budget.timeIsUp(); from += chunk) {
      shrunk |=
          tryWithout(Arrays.copyOfRange(members, from, Math.min(members.length, from + chunk)));
    }
    return shrunk;
  }

  private boolean tryWithout(int[] removed) {
    BitSet candidate = (BitSet) core.clone();
    for (int call : removed) {
      if (call != refused
          && (transitions instanceof RegisterTransitions
              || transitions.onlyReads(calls.kind()[call]))) {
        candidate.clear(call);
      }
    }
    if (transitions instanceof RegisterTransitions register) {
      dropOrphanedReads(candidate, register);
    }
    if (candidate.equals(core) || !candidate.get(refused) || !isRefused(candidate)) {
      return false;
    }
    core = candidate;
    return true;
  }

  private boolean isRefused(BitSet candidate) {
    int refusedIndex = candidate.get(0, refused).cardinality();
    Calls keptCalls = calls.only(candidate).upToReturnOf(refusedIndex);
    return LinearizationSearch.search(keptCalls, transitions, budget)
        instanceof SearchResult.Refused;
  }

  /** Repeatedly drops calls that may have read their value from a call that is left out. */
  private void dropOrphanedReads(BitSet candidate, RegisterTransitions register) {
    for (boolean dropped = true; dropped; ) {
      dropped = false;
      ValueReplacementFinder replaced = new ValueReplacementFinder(calls, register, candidate);
      for (int call = candidate.nextSetBit(0); call >= 0; call = candidate.nextSetBit(call + 1)) {
        int found = register.expected(calls.kind()[call]);
        if (found != RegisterTransitions.ANY
            && !areWritersKept(call, found, candidate, replaced, register)) {
          candidate.clear(call);
          dropped = true;
        }
      }
    }
  }

  /**
   * Whether the value that a call found can only come from kept calls, from the initial state or
   * from nowhere.
   */
  private boolean areWritersKept(
      int reader,
      int found,
      BitSet candidate,
      ValueReplacementFinder replaced,
      RegisterTransitions register) {
    boolean originInside = found == register.initial();
    boolean originAnywhere = false;
    for (int writer : writersByValue[found]) {
      if (writer != reader && calls.invoked()[writer] < calls.returned()[reader]) {
        originAnywhere = true;
        if (candidate.get(writer)) {
          originInside = true;
        } else if (replaced.replacedAt(writer) >= calls.invoked()[reader]) {
          return false;
        }
      }
    }
    return originInside || !originAnywhere;
  }
}
