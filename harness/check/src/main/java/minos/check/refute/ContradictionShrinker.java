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
 * Shrinks a non-linearizable set of calls to a small core. Removes halves, then quarters, and so on
 * (Zeller's delta debugging). The refused call, the first one that cannot be linearized, always
 * stays.
 *
 * <p>Removal must not create a false contradiction, such as a read of 2 without the write of 2. For
 * registers, a reader is therefore kept only with all its possible writers. A writer is ruled out
 * if it began after the reader ended, or if a kept call proves it was overwritten before the reader
 * began. A refused compare-and-set may have read any write. For other objects, only reads are
 * removed.
 *
 * <p>With these rules, any linearization of all calls would also be one of the core. So if the core
 * has none, the whole history has none.
 */
public final class ContradictionShrinker {
  private static final int READS_NOTHING = RegisterTransitions.ANY;
  private static final int WRITES_NOTHING = RegisterTransitions.ANY;

  /**
   * The verdict waits for the shrinking, so that gets a few seconds. They are counted in steps of
   * the search, so that the core does not depend on the speed of the machine.
   */
  private static final long BASE_STEPS = 1_500_000;

  private static final long STEPS_PER_CALL = 20;

  /** In a pass over all calls, this many take as long as a step. */
  private static final int CALLS_PER_STEP = 8;

  private final Calls calls;
  private final StateTransitions transitions;
  private final int refusedCall;
  private final SearchBudget budget;
  private final int[][] writersByValue;
  private BitSet core;

  private ContradictionShrinker(
      Calls calls, StateTransitions transitions, int refusedCall, SearchBudget budget) {
    this.calls = calls;
    this.transitions = transitions;
    this.refusedCall = refusedCall;
    this.budget = budget.limitedTo(BASE_STEPS + STEPS_PER_CALL * calls.size());
    this.writersByValue =
        transitions instanceof RegisterTransitions register
            ? register.writersByValue(calls).toArrays()
            : new int[0][];
    this.core = new BitSet();
    core.set(0, calls.size());
  }

  /**
   * Returns the calls that remain after shrinking, including the refused call. If time or steps run
   * out, the result is not minimal.
   */
  public static BitSet findCore(
      Calls calls, StateTransitions transitions, int refusedCall, SearchBudget budget) {
    return new ContradictionShrinker(calls, transitions, refusedCall, budget).shrink();
  }

  private BitSet shrink() {
    int[] invokedAfterRefusal =
        calls.where(call -> calls.invoked()[call] > calls.returned()[refusedCall]).toArray();
    if (transitions instanceof RegisterTransitions) {
      tryWithout(invokedAfterRefusal);
    } else {
      // These calls began after the refused call had returned, so they cannot explain it.
      IntStream.of(invokedAfterRefusal).forEach(core::clear);
    }
    tryStaleRead();
    for (int chunkSize = Math.max(1, core.cardinality() / 2); chunkSize > 1; chunkSize /= 2) {
      removeChunks(chunkSize);
    }
    while (removeChunks(/* chunkSize= */ 1)) {
      // Removing one call may make another removable.
    }
    return core;
  }

  /** Tries the most common case first: a read missed the last preceding write. */
  private void tryStaleRead() {
    if (!(transitions instanceof RegisterTransitions register)) {
      return;
    }
    int readValue = register.expected(calls.kind()[refusedCall]);
    // Keep only the last preceding write of another value, and the writers of the value read.
    BitSet kept = new BitSet();
    core.stream()
        .filter(call -> isWriter(register, call))
        .filter(call ->
            register.writtenValue(calls.kind()[call]) != readValue
                && calls.precedes(call, refusedCall))
        .boxed()
        .max(Comparator.comparingInt(call -> calls.returned()[call]))
        .ifPresent(kept::set);
    if (readValue != READS_NOTHING) {
      IntStream.of(writersByValue[readValue]).forEach(kept::set);
    }
    tryWithout(core.stream().filter(call -> !kept.get(call)).toArray());
  }

  private boolean isWriter(RegisterTransitions register, int call) {
    return register.writtenValue(calls.kind()[call]) != WRITES_NOTHING;
  }

  private boolean removeChunks(int chunkSize) {
    int[] members = core.stream().toArray();
    boolean shrunk = false;
    for (int from = 0; from < members.length && !budget.timeIsUp(); from += chunkSize) {
      shrunk |=
          tryWithout(Arrays.copyOfRange(members, from, Math.min(members.length, from + chunkSize)));
    }
    return shrunk;
  }

  /** Removes the calls from the core if it stays contradictory; returns whether the core shrank. */
  private boolean tryWithout(int[] removed) {
    budget.spend(calls.size() / CALLS_PER_STEP);
    BitSet candidate = (BitSet) core.clone();
    for (int call : removed) {
      if (isRemovable(call)) {
        candidate.clear(call);
      }
    }
    if (transitions instanceof RegisterTransitions register) {
      dropOrphanedReads(candidate, register);
    }
    if (candidate.equals(core) || !candidate.get(refusedCall) || !isContradictory(candidate)) {
      return false;
    }
    core = candidate;
    return true;
  }

  private boolean isRemovable(int call) {
    return call != refusedCall
        && (transitions instanceof RegisterTransitions
            || transitions.onlyReads(calls.kind()[call]));
  }

  private boolean isContradictory(BitSet candidate) {
    int refusedCallInSubset = candidate.get(0, refusedCall).cardinality();
    Calls keptCalls = calls.subset(candidate).upToReturnOf(refusedCallInSubset);
    return LinearizationSearch.search(keptCalls, transitions, budget)
        instanceof SearchResult.NotLinearizable;
  }

  /** Repeatedly removes calls that may have read from a removed call. */
  private void dropOrphanedReads(BitSet candidate, RegisterTransitions register) {
    for (boolean dropped = true; dropped && candidate.get(refusedCall); ) {
      dropped = false;
      budget.spend(calls.size() / CALLS_PER_STEP);
      ValueReplacementFinder replacements = new ValueReplacementFinder(register, candidate);
      EarlierWriters earlier = new EarlierWriters(register, candidate, replacements);
      for (int call = candidate.nextSetBit(0); call >= 0; call = candidate.nextSetBit(call + 1)) {
        int readValue = register.expected(calls.kind()[call]);
        boolean isReader = readValue != READS_NOTHING;
        boolean isMismatch = register.excluded(calls.kind()[call]) != RegisterTransitions.ANY;
        if ((isReader && !earlier.areWritersKept(call, readValue))
            || (isMismatch && mayHaveReadRemovedWrite(call, candidate, replacements, register))) {
          candidate.clear(call);
          dropped = true;
        }
      }
    }
  }

  /**
   * Sums up, for each value, the writers that began before a reader, so that a pass over all
   * readers in order of invocation takes linear time.
   */
  private final class EarlierWriters {
    private final int initial;
    private final BitSet candidate;
    private final ValueReplacementFinder replacements;
    private final int[] count = new int[writersByValue.length];
    private final BitSet isAnyKept = new BitSet();

    /** The last rank by which the value of a removed writer was replaced. */
    private final int[] lastReplacedAt = new int[writersByValue.length];

    EarlierWriters(
        RegisterTransitions register, BitSet candidate, ValueReplacementFinder replacements) {
      initial = register.initial();
      this.candidate = candidate;
      this.replacements = replacements;
      Arrays.fill(lastReplacedAt, -1);
    }

    /** Whether all possible writers of the value read are still in the candidate. */
    boolean areWritersKept(int reader, int value) {
      int[] writers = writersByValue[value];
      while (count[value] < writers.length && writers[count[value]] < reader) {
        int writer = writers[count[value]++];
        if (candidate.get(writer)) {
          isAnyKept.set(value);
        } else {
          lastReplacedAt[value] = Math.max(lastReplacedAt[value], replacements.replacedAt(writer));
        }
      }
      if (lastReplacedAt[value] >= calls.invoked()[reader]) {
        return false; // The reader may have read from a removed writer.
      }
      boolean hasKeptSource = value == initial || isAnyKept.get(value);
      for (int at = count[value];
          at < writers.length && calls.mayPrecede(writers[at], reader);
          at++) {
        if (!candidate.get(writers[at])) {
          return false;
        }
        hasKeptSource |= writers[at] != reader;
      }
      // A value that nobody wrote in time is a true contradiction, so its reader may stay.
      return hasKeptSource || count[value] == 0;
    }
  }

  /** Whether a removed call may have written the value that made the cas fail. */
  private boolean mayHaveReadRemovedWrite(
      int mismatch,
      BitSet candidate,
      ValueReplacementFinder replacements,
      RegisterTransitions register) {
    for (int call = candidate.nextClearBit(0);
        call < calls.size() && calls.mayPrecede(call, mismatch);
        call = candidate.nextClearBit(call + 1)) {
      if (isWriter(register, call) && replacements.replacedAt(call) >= calls.invoked()[mismatch]) {
        return true;
      }
    }
    return false;
  }

  /**
   * Finds the event by which a written value must have been overwritten. Any later successful write
   * proves this, as does a read of a different value. The earliest return of such a call is the
   * answer. Events are identified by rank: their position in the object's history.
   */
  private final class ValueReplacementFinder {
    /**
     * The entry in {@link #firstReadValue} for a call that writes. It differs from every real
     * value, since any write proves an overwrite.
     */
    private static final int ANY_WRITE = -2;

    /** Marks a call that writes nothing, or reads no particular value. */
    private static final int NO_VALUE = RegisterTransitions.ANY;

    /** The value that each call writes; {@link #NO_VALUE} if it writes none. */
    private final int[] written;

    /** For each rank, the earliest return among the calls invoked from that rank on. */
    private final int[] firstReturn;

    /** The value that the call of {@link #firstReturn} read; {@link #ANY_WRITE} if it wrote. */
    private final int[] firstReadValue;

    /**
     * Like {@link #firstReturn}, among the calls with another value than {@link #firstReadValue}.
     */
    private final int[] otherValueReturn;

    /**
     * Indexes the returns of the given calls.
     *
     * @param evidenceCalls the calls that may serve as evidence
     */
    ValueReplacementFinder(RegisterTransitions register, BitSet evidenceCalls) {
      written = Arrays.stream(calls.kind()).map(register::writtenValue).toArray();
      int rankCount = 2 * calls.size() + 1;
      firstReturn = new int[rankCount + 1];
      firstReadValue = new int[rankCount + 1];
      otherValueReturn = new int[rankCount + 1];
      Arrays.fill(firstReturn, Calls.NEVER);
      Arrays.fill(firstReadValue, NO_VALUE);
      Arrays.fill(otherValueReturn, Calls.NEVER);
      int[] callInvokedAt = new int[rankCount];
      Arrays.fill(callInvokedAt, -1);
      evidenceCalls.stream().forEach(call -> callInvokedAt[calls.invoked()[call]] = call);
      for (int rank = rankCount - 1; rank >= 0; rank--) {
        firstReturn[rank] = firstReturn[rank + 1];
        firstReadValue[rank] = firstReadValue[rank + 1];
        otherValueReturn[rank] = otherValueReturn[rank + 1];
        int invokedCall = callInvokedAt[rank];
        if (invokedCall >= 0 && !calls.isCrashed(invokedCall)) {
          int readValue = register.expected(calls.kind()[invokedCall]);
          if (written[invokedCall] != NO_VALUE) {
            recordReturn(rank, calls.returned()[invokedCall], ANY_WRITE);
          } else if (readValue != NO_VALUE) {
            recordReturn(rank, calls.returned()[invokedCall], readValue);
          }
        }
      }
    }

    private void recordReturn(int rank, int returned, int readValue) {
      if (returned < firstReturn[rank]) {
        if (readValue != firstReadValue[rank]) {
          otherValueReturn[rank] = firstReturn[rank];
        }
        firstReturn[rank] = returned;
        firstReadValue[rank] = readValue;
      } else if (readValue != firstReadValue[rank] && returned < otherValueReturn[rank]) {
        otherValueReturn[rank] = returned;
      }
    }

    /**
     * The rank by which the writer's value was certainly replaced; {@link Calls#NEVER} if it was
     * not.
     */
    int replacedAt(int writer) {
      if (calls.isCrashed(writer)) {
        return Calls.NEVER;
      }
      int rankAfterWrite = calls.returned()[writer] + 1;
      return firstReadValue[rankAfterWrite] == written[writer]
          ? otherValueReturn[rankAfterWrite]
          : firstReturn[rankAfterWrite];
    }
  }
}
