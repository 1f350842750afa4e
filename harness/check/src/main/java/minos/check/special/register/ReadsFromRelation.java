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
 * Finds out which call wrote each value, and which calls read it, up to an event. For objects on
 * which each value is written at most once, and the initial value never.
 *
 * <p>A call of unknown outcome happened if some call found the value that it left, and then may
 * have taken effect at any time after its invocation. Otherwise it can be left out of every order.
 */
final class ReadsFromRelation {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  final Calls calls;

  /** The value that each call found, or {@link RegisterTransitions#ANY}. */
  final int[] expected;

  /** The value that each call wrote, or {@link RegisterTransitions#ANY}. */
  final int[] written;

  /** The initial value. */
  final int initial;

  /** The call that wrote each value. */
  final int[] writer;

  /** A call that found each value, which proves that it was written. */
  final int[] provingRead;

  /** For each value, the call that returned first among those that only read the value. */
  final int[] firstReader;

  /** For each value, the call that was invoked last among those that only read the value. */
  final int[] lastReader;

  /** The rank of the last visible event. */
  int limit;

  private ReadsFromRelation(RegisterCalls values, int[] writer) {
    this.calls = values.calls();
    this.writer = writer;
    expected = values.expected();
    written = values.written();
    initial = values.initial();
    provingRead = new int[writer.length];
    firstReader = new int[writer.length];
    lastReader = new int[writer.length];
  }

  /**
   * Analyses the calls; empty if some value is written more than once, or if the initial value is
   * written.
   */
  static Optional<ReadsFromRelation> of(RegisterCalls values) {
    int[] written = values.written();
    int[] writer = new int[values.valueCount()];
    Arrays.fill(writer, NONE);
    for (int call = 0; call < written.length; call++) {
      int value = written[call];
      if (value != RegisterTransitions.ANY) {
        if (value == values.initial() || writer[value] != NONE) {
          return Optional.empty();
        }
        writer[value] = call;
      }
    }
    return Optional.of(new ReadsFromRelation(values, writer));
  }

  int returned(int call) {
    return calls.returned()[call] <= limit ? calls.returned()[call] : Calls.NEVER;
  }

  boolean tookEffect(int call) {
    return returned(call) != Calls.NEVER
        || (written[call] != RegisterTransitions.ANY && provingRead[written[call]] != NONE);
  }

  /** The number of calls that have begun; calls are in order of invocation. */
  int invokedCount() {
    int[] invoked = calls.invoked();
    if (invoked.length == 0 || invoked[invoked.length - 1] <= limit) {
      return invoked.length;
    }
    int at = Arrays.binarySearch(invoked, limit);
    return at >= 0 ? at + 1 : -at - 1;
  }

  /**
   * Finds out which values were read and by which calls, and looks for a read of a value that was
   * not written yet.
   *
   * @param last the rank of the last visible event
   * @return calls that contradict each other, since one found a value that was not written yet
   */
  Optional<BitSet> resolveReads(int last) {
    limit = last;
    Arrays.fill(provingRead, NONE);
    Arrays.fill(firstReader, NONE);
    Arrays.fill(lastReader, NONE);
    int invokedCount = invokedCount();
    for (int call = 0; call < invokedCount; call++) {
      if (expected[call] != RegisterTransitions.ANY && returned(call) != Calls.NEVER) {
        OptionalInt invalidRead = recordRead(call, invokedCount);
        if (invalidRead.isPresent()) {
          return Optional.of(withDependencies(invalidRead.getAsInt()));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Records a read. Returns the call if it read a value that was not written yet, or if it proves
   * that a call of unknown outcome did so.
   */
  private OptionalInt recordRead(int reader, int invokedCount) {
    int call = reader;
    while (true) {
      int value = expected[call];
      if (written[call] == RegisterTransitions.ANY) {
        int first = firstReader[value];
        firstReader[value] = first == NONE || returned(call) < returned(first) ? call : first;
        lastReader[value] = call;
      }
      boolean known = provingRead[value] != NONE;
      provingRead[value] = known ? provingRead[value] : call;
      int source = writer[value];
      if (value != initial && (source == NONE || source >= invokedCount)) {
        return OptionalInt.of(reader);
      }
      boolean provesUnknownCas =
          !known
              && value != initial
              && returned(source) == Calls.NEVER
              && expected[source] != RegisterTransitions.ANY;
      if (!provesUnknownCas) {
        return OptionalInt.empty();
      }
      call = source;
    }
  }

  /**
   * The given calls, with all calls that they depend on; {@link SpecializedAlgorithm#NO_CALL} is
   * ignored.
   */
  BitSet withDependencies(int... some) {
    BitSet all = new BitSet();
    for (int call : some) {
      addWithDependencies(all, call);
    }
    return all;
  }

  /**
   * Adds a call, the writes of the values that it depends on, and the reads that prove that calls
   * of unknown outcome took effect.
   */
  private void addWithDependencies(BitSet all, int some) {
    for (int call = some; call != NONE && !all.get(call); ) {
      all.set(call);
      int value = expected[call];
      int source = value == RegisterTransitions.ANY ? NONE : writer[value];
      call = source == NONE || calls.invoked()[source] > limit ? NONE : source;
    }
    int call = some;
    while (call != NONE && calls.returned()[call] > limit) {
      call = provingRead[written[call]];
      all.set(call);
    }
  }
}
