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
 * The calls on a queue or stack with unique values. Values are identified by numbers from 0. A put is an enqueue or
 * push; a take is a dequeue or pop.
 *
 * @param value each call's value; {@link SpecializedAlgorithm#NO_CALL} for an empty or crashed take
 * @param putByValue each value's put; {@link SpecializedAlgorithm#NO_CALL} if none
 * @param putCalls the calls that are puts
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record DistinctValueCalls(Calls calls, int[] value, int[] putByValue, BitSet putCalls) {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  /**
   * Collects the calls; empty if a value is put twice, or a call is neither a put nor a take.
   *
   * @param putName the put operation, such as {@code push}
   * @param takeName the take operation, such as {@code pop}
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
      boolean isSupported = isPut ? value[call] != NONE : f.equals(takeName);
      if (!isSupported) {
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
   * The calls before the last point at which the object was empty and idle, and thus equivalent to
   * a new object.
   *
   * @param rank the position of an event; all calls invoked earlier have returned or crashed
   */
  public SpecializedAlgorithm.Discardable discardable(int rank) {
    int open = 0;
    int size = 0;
    int lastEmptyRank = 0;
    for (int at = 0; at < rank; at++) {
      int call = calls.callAt(at);
      if (calls.isCrashed(call)) {
        break;
      }
      if (calls.isInvocationAt(at)) {
        open++;
      } else {
        open--;
        if (putCalls.get(call)) {
          size++;
        } else if (value[call] != NONE) {
          size--;
        }
        if (open == 0 && size == 0) {
          lastEmptyRank = at;
        }
      }
    }
    BitSet done = new BitSet();
    for (int call = 0; call < value.length && calls.invoked()[call] < lastEmptyRank; call++) {
      done.set(call);
    }
    return done.isEmpty()
        ? SpecializedAlgorithm.Discardable.NONE
        : new SpecializedAlgorithm.Discardable(done, /* resultingState= */ Optional.of(List.of()));
  }

  public Contradiction takenBeforePut(int take) {
    int source = putByValue[value[take]];
    Operation taker = calls.operation(take);
    List<Operation> late = source == NONE ? List.of() : List.of(calls.operation(source));
    return Contradiction.of(
        new Certificate.Unfounded(taker, taker.completion().orElseThrow().value(), late),
        take,
        source);
  }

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
