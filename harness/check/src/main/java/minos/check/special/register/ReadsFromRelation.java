package minos.check.special.register;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalInt;
import minos.check.calls.Calls;
import minos.check.calls.RegisterCalls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.SpecializedAlgorithm;

/**
 * The writer and readers of each value of a register, in a prefix of its history. Written values
 * must be unique and differ from the initial value.
 *
 * <p>If the value of a crashed call (one of unknown outcome) was read, the call took effect at some
 * time after its invocation. Otherwise it can be ignored.
 */
final class ReadsFromRelation {
  private static final int NO_CALL = SpecializedAlgorithm.NO_CALL;

  /** Marks a call that read nothing, or wrote nothing. */
  private static final int NO_VALUE = RegisterTransitions.ANY;

  final Calls calls;

  /** The value that each call read; {@link #NO_VALUE} if it read none. */
  final int[] expected;

  /** The value that each call wrote; {@link #NO_VALUE} if it wrote none. */
  final int[] written;

  final int initial;

  /** The call that wrote each value. */
  final int[] writerByValue;

  /** For each value, a call that read it, which proves the write. */
  final int[] provingReadByValue;

  /** For each value, the pure read (not a compare-and-set) that returned first. */
  final int[] firstReturnedReaderByValue;

  /** For each value, the pure read that was invoked last. */
  final int[] lastInvokedReaderByValue;

  /** The position of the last event to consider; a call that returns later counts as crashed. */
  int lastRank;

  private ReadsFromRelation(RegisterCalls registerCalls, int[] writerByValue) {
    this.calls = registerCalls.calls();
    this.writerByValue = writerByValue;
    expected = registerCalls.expected();
    written = registerCalls.written();
    initial = registerCalls.initial();
    provingReadByValue = new int[writerByValue.length];
    firstReturnedReaderByValue = new int[writerByValue.length];
    lastInvokedReaderByValue = new int[writerByValue.length];
  }

  /**
   * Analyses the calls; empty if some value is written more than once, or if the initial value is
   * written.
   */
  static Optional<ReadsFromRelation> of(RegisterCalls registerCalls) {
    int[] written = registerCalls.written();
    int[] writerByValue = new int[registerCalls.valueCount()];
    Arrays.fill(writerByValue, NO_CALL);
    for (int call = 0; call < written.length; call++) {
      int value = written[call];
      if (value != NO_VALUE) {
        if (value == registerCalls.initial() || writerByValue[value] != NO_CALL) {
          return Optional.empty();
        }
        writerByValue[value] = call;
      }
    }
    return Optional.of(new ReadsFromRelation(registerCalls, writerByValue));
  }

  int returnedAt(int call) {
    return calls.returned()[call] <= lastRank ? calls.returned()[call] : Calls.NEVER;
  }

  boolean tookEffect(int call) {
    return returnedAt(call) != Calls.NEVER
        || (written[call] != NO_VALUE && provingReadByValue[written[call]] != NO_CALL);
  }

  /** The number of calls invoked up to {@link #lastRank}; calls are in order of invocation. */
  int invokedCount() {
    int[] invoked = calls.invoked();
    if (invoked.length == 0 || invoked[invoked.length - 1] <= lastRank) {
      return invoked.length;
    }
    int at = Arrays.binarySearch(invoked, lastRank);
    return at >= 0 ? at + 1 : -at - 1;
  }

  /**
   * Indexes the readers of each value, and looks for a read of a not yet written value.
   *
   * @param newLastRank the new {@link #lastRank}
   * @return such a read with its dependencies, if any
   */
  Optional<BitSet> indexReadsAndFindInvalid(int newLastRank) {
    lastRank = newLastRank;
    Arrays.fill(provingReadByValue, NO_CALL);
    Arrays.fill(firstReturnedReaderByValue, NO_CALL);
    Arrays.fill(lastInvokedReaderByValue, NO_CALL);
    int invokedCount = invokedCount();
    for (int call = 0; call < invokedCount; call++) {
      if (expected[call] != NO_VALUE && returnedAt(call) != Calls.NEVER) {
        OptionalInt invalidRead = recordRead(call, invokedCount);
        if (invalidRead.isPresent()) {
          return Optional.of(withDependencies(invalidRead.getAsInt()));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Records a read. If a crashed compare-and-set wrote the value, the read proves that the
   * compare-and-set took effect, so its expected value is recorded as read, too, and so on. Returns
   * the reader if that leads to an unwritten value.
   */
  private OptionalInt recordRead(int reader, int invokedCount) {
    int call = reader;
    while (true) {
      int value = expected[call];
      if (written[call] == NO_VALUE) {
        int first = firstReturnedReaderByValue[value];
        if (first == NO_CALL || returnedAt(call) < returnedAt(first)) {
          firstReturnedReaderByValue[value] = call;
        }
        lastInvokedReaderByValue[value] = call;
      }
      boolean wasProven = provingReadByValue[value] != NO_CALL;
      if (!wasProven) {
        provingReadByValue[value] = call;
      }
      int writer = writerByValue[value];
      boolean hasWriteBegun = writer != NO_CALL && writer < invokedCount;
      if (value != initial && !hasWriteBegun) {
        return OptionalInt.of(reader);
      }
      boolean provesCrashedCas =
          !wasProven
              && value != initial
              && returnedAt(writer) == Calls.NEVER
              && expected[writer] != NO_VALUE;
      if (!provesCrashedCas) {
        return OptionalInt.empty();
      }
      call = writer;
    }
  }

  /**
   * The given calls, with all calls that they depend on; {@link SpecializedAlgorithm#NO_CALL} is
   * ignored.
   */
  BitSet withDependencies(int... roots) {
    BitSet closure = new BitSet();
    for (int call : roots) {
      addWithDependencies(closure, call);
    }
    return closure;
  }

  /**
   * Adds a call and, transitively, the writes that it read from. For a crashed call, also adds the
   * reads that prove it took effect.
   */
  private void addWithDependencies(BitSet closure, int root) {
    for (int call = root; call != NO_CALL && !closure.get(call); ) {
      closure.set(call);
      int value = expected[call];
      int writer = value == NO_VALUE ? NO_CALL : writerByValue[value];
      boolean hasWriteBegun = writer != NO_CALL && calls.invoked()[writer] <= lastRank;
      call = hasWriteBegun ? writer : NO_CALL;
    }
    int call = root;
    while (call != NO_CALL && calls.returned()[call] > lastRank) {
      call = provingReadByValue[written[call]];
      closure.set(call);
    }
  }
}
