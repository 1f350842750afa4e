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
 * The calls on a queue or stack with unique values. Values are identified by numbers from 0. A put
 * is an enqueue or push; a take is a dequeue or pop.
 *
 * @param valueByCall each call's value; {@link SpecializedAlgorithm#NO_CALL} for a take that found
 *     nothing or crashed (has an unknown outcome)
 * @param putByValue each value's put; {@link SpecializedAlgorithm#NO_CALL} if none
 * @param putCalls the calls that are puts
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record DistinctValueCalls(
    Calls calls, int[] valueByCall, int[] putByValue, BitSet putCalls) {
  private static final int NO_VALUE = SpecializedAlgorithm.NO_CALL;
  private static final int NO_PUT = SpecializedAlgorithm.NO_CALL;

  /**
   * Collects the calls; empty if a value is put twice, or a call is neither a put nor a take.
   *
   * @param putName the put operation, such as {@code push}
   * @param takeName the take operation, such as {@code pop}
   */
  public static Optional<DistinctValueCalls> of(Calls calls, String putName, String takeName) {
    Columns columns = calls.columns();
    DenseNumbering numbers = new DenseNumbering();
    int[] valueByCall = new int[calls.size()];
    BitSet putCalls = new BitSet();
    for (int call = 0; call < valueByCall.length; call++) {
      int op = calls.op()[call];
      String f = calls.f(call);
      boolean isPut = f.equals(putName);
      int columnValueId = isPut ? columns.argument(op) : columns.result(op);
      boolean isValueKnown = isPut || !calls.isCrashed(call);
      valueByCall[call] =
          isValueKnown && columnValueId != Values.NIL ? numbers.intern(columnValueId) : NO_VALUE;
      putCalls.set(call, isPut);
      boolean isSupported = isPut ? valueByCall[call] != NO_VALUE : f.equals(takeName);
      if (!isSupported) {
        return Optional.empty();
      }
    }
    int[] putByValue = new int[numbers.size()];
    Arrays.fill(putByValue, NO_PUT);
    for (int call = putCalls.nextSetBit(0); call >= 0; call = putCalls.nextSetBit(call + 1)) {
      if (putByValue[valueByCall[call]] != NO_PUT) {
        return Optional.empty();
      }
      putByValue[valueByCall[call]] = call;
    }
    return Optional.of(new DistinctValueCalls(calls, valueByCall, putByValue, putCalls));
  }

  /** Whether the result of some completed call depends on the state. */
  public boolean observesState() {
    return IntStream.range(0, valueByCall.length)
        .anyMatch(call -> !putCalls.get(call) && !calls.isCrashed(call));
  }

  /** The calls that may have taken any value, since their outcome is unknown. */
  public int[] crashedTakes() {
    return Indices.where(valueByCall.length, call -> !putCalls.get(call) && calls.isCrashed(call));
  }

  /**
   * The calls before the last point at which the object was empty and idle, and thus equivalent to
   * a new object.
   *
   * @param rank the position of an event; all calls invoked earlier have returned or crashed
   */
  public SpecializedAlgorithm.Discardable discardable(int rank) {
    int openCount = 0;
    int elementCount = 0;
    int lastEmptyAt = 0;
    for (int at = 0; at < rank; at++) {
      int call = calls.callAt(at);
      if (calls.isCrashed(call)) {
        break; // It may take effect at any time, so the object is never idle again.
      }
      if (calls.isInvocationAt(at)) {
        openCount++;
      } else {
        openCount--;
        if (putCalls.get(call)) {
          elementCount++;
        } else if (valueByCall[call] != NO_VALUE) {
          elementCount--;
        }
        if (openCount == 0 && elementCount == 0) {
          lastEmptyAt = at;
        }
      }
    }
    BitSet discarded = new BitSet();
    for (int call = 0; call < valueByCall.length && calls.invoked()[call] < lastEmptyAt; call++) {
      discarded.set(call);
    }
    return discarded.isEmpty()
        ? SpecializedAlgorithm.Discardable.NONE
        : new SpecializedAlgorithm.Discardable(
            discarded, /* resultingState= */ Optional.of(List.of()));
  }

  public Contradiction takenBeforePut(int take) {
    int put = putByValue[valueByCall[take]];
    Operation taker = calls.operation(take);
    List<Operation> latePut = put == NO_PUT ? List.of() : List.of(calls.operation(put));
    return Contradiction.of(
        new Certificate.UnwrittenValue(taker, taker.completion().orElseThrow().value(), latePut),
        take,
        put);
  }

  public Contradiction takenTwice(int firstTake, int secondTake) {
    Operation put = calls.operation(putByValue[valueByCall[firstTake]]);
    Certificate certificate =
        new Certificate.RemovedTooOften(
            put.argument(),
            List.of(put),
            List.of(calls.operation(firstTake), calls.operation(secondTake)));
    return Contradiction.of(certificate, putByValue[valueByCall[firstTake]], firstTake, secondTake);
  }
}
