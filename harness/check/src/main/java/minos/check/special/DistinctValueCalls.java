package minos.check.special;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Indices;
import minos.history.Operation;
import minos.history.Values;

/**
 * The calls on a queue or stack into which no value is put twice, with a number for each value.
 *
 * @param value for each call, the value that it put in or took out; {@link
 *     SpecializedAlgorithm#NO_CALL} for a call that found nothing to take or has an unknown outcome
 * @param putByValue for each value, the call that put it in; {@link SpecializedAlgorithm#NO_CALL}
 *     if there is none
 * @param putCalls which calls put values in
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record DistinctValueCalls(Calls calls, int[] value, int[] putByValue, BitSet putCalls) {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  /**
   * Collects the calls; empty if some value is put in twice, or if some call is of another kind.
   *
   * @param putName the operation that puts a value in, such as {@code push}
   * @param takeName the operation that takes one out, such as {@code pop}
   */
  public static Optional<DistinctValueCalls> of(Calls calls, String putName, String takeName) {
    Columns columns = calls.columns();
    DenseNumbering numbers = new DenseNumbering();
    int[] value = new int[calls.size()];
    BitSet putCalls = new BitSet();
    for (int call = 0; call < value.length; call++) {
      int op = calls.op()[call];
      String f = calls.f(call);
      boolean isPut = f.equals(putName);
      int content = isPut ? columns.argument(op) : columns.result(op);
      boolean isKnown = isPut || !calls.isCrashed(call);
      value[call] = isKnown && content != Values.NIL ? numbers.intern(content) : NONE;
      putCalls.set(call, isPut);
      if (isPut ? value[call] == NONE : !f.equals(takeName)) {
        return Optional.empty();
      }
    }
    int[] putByValue = new int[numbers.size()];
    Arrays.fill(putByValue, NONE);
    for (int call = putCalls.nextSetBit(0); call >= 0; call = putCalls.nextSetBit(call + 1)) {
      if (putByValue[value[call]] != NONE) {
        return Optional.empty();
      }
      putByValue[value[call]] = call;
    }
    return Optional.of(new DistinctValueCalls(calls, value, putByValue, putCalls));
  }

  /** Whether the result of some completed call depends on the state. */
  public boolean observesState() {
    return IntStream.range(0, value.length)
        .anyMatch(call -> !putCalls.get(call) && !calls.isCrashed(call));
  }

  /** The calls that may have taken any value, since their outcome is unknown. */
  public int[] unknownTakes() {
    return Indices.where(value.length, call -> !putCalls.get(call) && calls.isCrashed(call));
  }

  /**
   * The calls up to the last moment at which the object was certainly empty and no call was open.
   * Later calls cannot distinguish the object from a new one.
   *
   * @param rank an event's rank; calls that began before it have returned or never will
   */
  public SpecializedAlgorithm.Discardable discardable(int rank) {
    int open = 0;
    int size = 0;
    int lastEmptyRank = 0;
    for (int at = 0; at < rank; at++) {
      int call = calls.events()[at] >> 1;
      if (calls.isCrashed(call)) {
        break;
      }
      if ((calls.events()[at] & 1) == 0) {
        open++;
      } else {
        open--;
        size += putCalls.get(call) ? 1 : value[call] == NONE ? 0 : -1;
        lastEmptyRank = open == 0 && size == 0 ? at : lastEmptyRank;
      }
    }
    BitSet done = new BitSet();
    for (int call = 0; call < value.length && calls.invoked()[call] < lastEmptyRank; call++) {
      done.set(call);
    }
    return done.isEmpty()
        ? SpecializedAlgorithm.Discardable.NONE
        : new SpecializedAlgorithm.Discardable(done, Optional.of(List.of()));
  }

  /** Creates the contradiction that a call took a value that had not been put in by then. */
  public Contradiction takenBeforePut(int take) {
    int source = putByValue[value[take]];
    Operation taker = calls.operation(take);
    List<Operation> late = source == NONE ? List.of() : List.of(calls.operation(source));
    return Contradiction.of(
        new Certificate.Unfounded(taker, taker.completion().orElseThrow().value(), late),
        take,
        source);
  }

  /** Creates the contradiction that two calls took the same value. */
  public Contradiction takenTwice(int first, int again) {
    Operation source = calls.operation(putByValue[value[first]]);
    Certificate twice =
        new Certificate.TakenTwice(
            source.invocation().value(),
            List.of(source),
            List.of(calls.operation(first), calls.operation(again)));
    return Contradiction.of(twice, putByValue[value[first]], first, again);
  }
}
