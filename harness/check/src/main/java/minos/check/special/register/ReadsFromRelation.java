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
  final int[] found;

  /** The value that each call left, or {@link RegisterTransitions#ANY}. */
  final int[] left;

  /** The initial value. */
  final int initial;

  /** The call that wrote each value. */
  final int[] writer;

  /** A call that found each value, which proves that it was written. */
  final int[] proof;

  /** For each value, the call that returned first among those that only read the value. */
  final int[] firstFinder;

  /** For each value, the call that was invoked last among those that only read the value. */
  final int[] lastFinder;

  /** The rank of the last visible event. */
  int limit;

  private ReadsFromRelation(RegisterCalls values, int[] writer) {
    this.calls = values.calls();
    this.writer = writer;
    found = values.found();
    left = values.left();
    initial = values.initial();
    proof = new int[writer.length];
    firstFinder = new int[writer.length];
    lastFinder = new int[writer.length];
  }

  /**
   * Analyses the calls; empty if some value is written more than once, or if the initial value is
   * written.
   */
  static Optional<ReadsFromRelation> of(RegisterCalls values) {
    int[] left = values.left();
    int[] writer = new int[values.values()];
    Arrays.fill(writer, NONE);
    for (int call = 0; call < left.length; call++) {
      int value = left[call];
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

  boolean happened(int call) {
    return returned(call) != Calls.NEVER
        || (left[call] != RegisterTransitions.ANY && proof[left[call]] != NONE);
  }

  /** The number of calls that have begun; calls are in order of invocation. */
  int seen() {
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
  Optional<BitSet> unfounded(int last) {
    limit = last;
    Arrays.fill(proof, NONE);
    Arrays.fill(firstFinder, NONE);
    Arrays.fill(lastFinder, NONE);
    int seen = seen();
    for (int call = 0; call < seen; call++) {
      if (found[call] != RegisterTransitions.ANY && returned(call) != Calls.NEVER) {
        OptionalInt odd = found(call, seen);
        if (odd.isPresent()) {
          return Optional.of(core(odd.getAsInt()));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the call if it found a value that was not written yet, or if it proves that a call of
   * unknown outcome found one.
   */
  private OptionalInt found(int finder, int seen) {
    int call = finder;
    while (true) {
      int value = found[call];
      if (left[call] == RegisterTransitions.ANY) {
        int first = firstFinder[value];
        firstFinder[value] = first == NONE || returned(call) < returned(first) ? call : first;
        lastFinder[value] = call;
      }
      boolean known = proof[value] != NONE;
      proof[value] = known ? proof[value] : call;
      int source = writer[value];
      if (value != initial && (source == NONE || source >= seen)) {
        return OptionalInt.of(finder);
      }
      boolean goesOn =
          !known
              && value != initial
              && returned(source) == Calls.NEVER
              && found[source] != RegisterTransitions.ANY;
      if (!goesOn) {
        return OptionalInt.empty();
      }
      call = source;
    }
  }

  /**
   * The given calls, with all calls that they depend on; {@link SpecializedAlgorithm#NO_CALL} is
   * ignored.
   */
  BitSet core(int... some) {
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
      int value = found[call];
      int source = value == RegisterTransitions.ANY ? NONE : writer[value];
      call = source == NONE || calls.invoked()[source] > limit ? NONE : source;
    }
    int call = some;
    while (call != NONE && calls.returned()[call] > limit) {
      call = proof[left[call]];
      all.set(call);
    }
  }
}
