package minos.check.special;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.history.Indices;

/**
 * When each value of a queue or stack was put (added) and taken (removed). Only the events up to
 * {@code lastRank} are visible; a rank is the position of an event. Moment n lies between events n
 * and n + 1. Calls and values are numbered, and methods such as {@link #putInvokedAt} return ranks.
 *
 * <p>A value is certainly present from its put's return to its take's invocation. If the take is
 * invoked first, that interval is empty.
 */
public final class ValueLifetimes {
  /** The number of a missing call or value. */
  public static final int NONE = SpecializedAlgorithm.NO_CALL;

  private static final int NO_VALUE = NONE;

  private final DistinctValueCalls valueCalls;
  private final Calls calls;
  private final int lastRank;

  /** For each value, the call that took it; {@link #NONE} if there is none. */
  private final int[] takeByValue;

  /**
   * Takes that returned the same value as another take; at most one per value has a visible return.
   */
  private final BitSet duplicateTakes = new BitSet();

  private final Optional<Contradiction> contradiction;

  /**
   * Matches each value with the call that took it.
   *
   * @param lastRank the rank of the last visible event: calls that return later may or may not have
   *     happened
   */
  public ValueLifetimes(DistinctValueCalls valueCalls, int lastRank) {
    this.valueCalls = valueCalls;
    this.lastRank = lastRank;
    calls = valueCalls.calls();
    takeByValue = new int[valueCalls.putByValue().length];
    Arrays.fill(takeByValue, NONE);
    contradiction = matchTakes();
  }

  /**
   * Also matches values with the takes that return after the last visible event; changes and
   * returns this object.
   */
  public ValueLifetimes addLaterTakes() {
    for (int call = 0; call < valueCalls.valueByCall().length; call++) {
      int value = valueCalls.valueByCall()[call];
      if (tookValue(call) && takeByValue[value] != call) {
        if (takeByValue[value] != NONE) {
          duplicateTakes.set(takeByValue[value]);
          duplicateTakes.set(call);
        }
        takeByValue[value] = firstToReturn(takeByValue[value], call);
      }
    }
    return this;
  }

  private boolean tookValue(int call) {
    return valueCalls.valueByCall()[call] != NO_VALUE && !valueCalls.putCalls().get(call);
  }

  private int firstToReturn(int knownTake, int call) {
    return knownTake == NONE || calls.returnsBefore(call, knownTake) ? call : knownTake;
  }

  private Optional<Contradiction> matchTakes() {
    for (int call = 0;
        call < valueCalls.valueByCall().length && calls.invoked()[call] <= lastRank;
        call++) {
      int value = valueCalls.valueByCall()[call];
      if (tookValue(call) && returnedAt(call) != Calls.NEVER) {
        if (putCall(value) == NONE || putInvokedAt(value) > returnedAt(call)) {
          return Optional.of(valueCalls.takenBeforePut(call));
        }
        if (takeByValue[value] != NONE) {
          return Optional.of(valueCalls.takenTwice(takeByValue[value], call));
        }
        takeByValue[value] = call;
      }
    }
    return Optional.empty();
  }

  /** The contradiction if a value was taken twice, or before it was put in; otherwise empty. */
  public Optional<Contradiction> contradiction() {
    return contradiction;
  }

  /** The first moment after all visible events. */
  public int endMoment() {
    return Math.min(lastRank, calls.lastRank()) + 1;
  }

  /** The values that pass a test and whose put began within the visible events. */
  public int[] valuesWhere(IntPredicate test) {
    return Indices.where(
        takeByValue.length,
        value -> putCall(value) != NONE && putInvokedAt(value) <= lastRank && test.test(value));
  }

  public int putCall(int value) {
    return valueCalls.putByValue()[value];
  }

  public int takeCall(int value) {
    return takeByValue[value];
  }

  public int putInvokedAt(int value) {
    return calls.invoked()[valueCalls.putByValue()[value]];
  }

  public int putReturnedAt(int value) {
    return returnedAt(valueCalls.putByValue()[value]);
  }

  /** The invocation of the value's take; {@link Calls#NEVER} if there is none. */
  public int takeInvokedAt(int value) {
    return takeByValue[value] == NONE ? Calls.NEVER : calls.invoked()[takeByValue[value]];
  }

  public int takeReturnedAt(int value) {
    return takeByValue[value] == NONE ? Calls.NEVER : returnedAt(takeByValue[value]);
  }

  /** The first moment at which both the value's put and its take have begun. */
  public int earliestTake(int value) {
    return Math.max(putInvokedAt(value), takeInvokedAt(value));
  }

  /**
   * For each moment up to {@link #endMoment}, how many of the given values were certainly present.
   *
   * @param values values that satisfy {@link #isCertainlyPresent}
   */
  public int[] presentCountsByMoment(int[] values) {
    int[] changes = new int[endMoment() + 1];
    for (int value : values) {
      changes[putReturnedAt(value)]++;
      changes[Math.min(endMoment(), takeInvokedAt(value))]--;
    }
    // Prefix sums turn the changes into counts.
    for (int moment = 1; moment < changes.length; moment++) {
      changes[moment] += changes[moment - 1];
    }
    return changes;
  }

  /** Whether the value's put returned before its take began. */
  public boolean isCertainlyPresent(int value) {
    return putReturnedAt(value) < takeInvokedAt(value);
  }

  /** Whether the value's put or take has returned. */
  public boolean hasCompletedCall(int value) {
    return putReturnedAt(value) != Calls.NEVER || takeReturnedAt(value) != Calls.NEVER;
  }

  /** The completed takes that found the object empty. */
  public int[] emptyTakes() {
    return Indices.where(
        calls.size(),
        call -> valueCalls.valueByCall()[call] == NO_VALUE && returnedAt(call) != Calls.NEVER);
  }

  /**
   * A smallest subset of values whose lifetimes cover {@code [from, to)}; empty if there is none.
   *
   * @param values the candidates, sorted by {@link #putReturnedAt}
   */
  public int[] minimalCover(int[] values, int from, int to) {
    IntStream.Builder chosen = IntStream.builder();
    int next = 0;
    for (int moment = from; moment < to; ) {
      int longestLived = NO_VALUE;
      for (; next < values.length && putReturnedAt(values[next]) <= moment; next++) {
        if (longestLived == NO_VALUE || takeInvokedAt(values[next]) > takeInvokedAt(longestLived)) {
          longestLived = values[next];
        }
      }
      if (longestLived == NO_VALUE || takeInvokedAt(longestLived) <= moment) {
        return new int[0];
      }
      chosen.add(longestLived);
      moment = takeInvokedAt(longestLived);
    }
    return chosen.build().toArray();
  }

  /** The puts and takes of the given values. */
  public BitSet callsOfValues(int[] values) {
    BitSet calls = new BitSet();
    for (int value : values) {
      calls.set(putCall(value));
      if (takeByValue[value] != NONE) {
        calls.set(takeByValue[value]);
      }
      duplicateTakes.stream()
          .filter(call -> valueCalls.valueByCall()[call] == value)
          .forEach(calls::set);
    }
    return calls;
  }

  /** The values with a completed put but no known take. */
  public int[] neverTaken() {
    return valuesWhere(value -> takeByValue[value] == NONE && putReturnedAt(value) != Calls.NEVER);
  }

  /** Assumes that a call of unknown outcome took a value. */
  public void assumeTaken(int value, int call) {
    takeByValue[value] = call;
  }

  /** The latest visible return among the takes of these values. */
  public int lastTakeReturn(int[] values) {
    return IntStream.of(values)
        .map(this::takeReturnedAt)
        .filter(event -> event != Calls.NEVER)
        .max()
        .orElse(Calls.NEVER);
  }

  /** Returns a call and, if it has a value, the put and the takes of that value. */
  public BitSet callsWithSameValue(int call) {
    int value = valueCalls.valueByCall()[call];
    BitSet related = value == NO_VALUE ? new BitSet() : callsOfValues(new int[] {value});
    related.set(call);
    return related;
  }

  /** The return of a call; {@link Calls#NEVER} if it is not visible. */
  public int returnedAt(int call) {
    return calls.returned()[call] <= lastRank ? calls.returned()[call] : Calls.NEVER;
  }
}
