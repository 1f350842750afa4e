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
 * When each value of a queue or stack was put in and taken out, as far as the events up to a given
 * one show. Moments are numbered like events: moment 5 is between events 5 and 6.
 *
 * <p>A value is certainly inside from the return of the call that put it in until the invocation of
 * the call that took it out. If the latter comes first, the value need not have been inside for any
 * time.
 */
public final class ValueLifetimes {
  public static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final DistinctValueCalls valueCalls;
  private final Calls calls;
  private final int limit;

  /** For each value, the call that took it; {@link #NONE} if there is none. */
  private final int[] take;

  /** Calls that took a value that another call takes, too; only one of them can have returned. */
  private final BitSet takenAgain = new BitSet();

  private final Optional<Contradiction> contradiction;

  /**
   * Matches each value with the call that took it.
   *
   * @param limit the rank of the last visible event: calls that return later may or may not have
   *     happened
   */
  public ValueLifetimes(DistinctValueCalls valueCalls, int limit) {
    this.valueCalls = valueCalls;
    this.limit = limit;
    calls = valueCalls.calls();
    take = new int[valueCalls.put().length];
    Arrays.fill(take, NONE);
    contradiction = matchTakes();
  }

  /**
   * Adds the results of takes that return after the last visible event; changes and returns this
   * object.
   */
  public ValueLifetimes addLaterTakes() {
    for (int call = 0; call < valueCalls.value().length; call++) {
      int value = valueCalls.value()[call];
      if (value != NONE && !valueCalls.puts().get(call) && take[value] != call) {
        if (take[value] != NONE) {
          takenAgain.set(take[value]);
          takenAgain.set(call);
        }
        take[value] = firstToReturn(take[value], call);
      }
    }
    return this;
  }

  private int firstToReturn(int known, int call) {
    return known == NONE || calls.returned()[call] < calls.returned()[known] ? call : known;
  }

  private Optional<Contradiction> matchTakes() {
    for (int call = 0; call < valueCalls.value().length && calls.invoked()[call] <= limit; call++) {
      int value = valueCalls.value()[call];
      if (value != NONE && !valueCalls.puts().get(call) && ended(call) != Calls.NEVER) {
        if (valueCalls.put()[value] == NONE || putBegan(value) > ended(call)) {
          return Optional.of(valueCalls.unfounded(call));
        }
        if (take[value] != NONE) {
          return Optional.of(valueCalls.takenTwice(take[value], call));
        }
        take[value] = call;
      }
    }
    return Optional.empty();
  }

  /** A value that was taken twice, or before it was put in; empty if there is none. */
  public Optional<Contradiction> contradiction() {
    return contradiction;
  }

  /** The first moment after all visible events. */
  public int end() {
    return Math.min(limit, calls.events().length - 1) + 1;
  }

  /** The values that pass a test and whose put began within the visible events. */
  public int[] values(IntPredicate test) {
    return Indices.where(
        take.length, value -> put(value) != NONE && putBegan(value) <= limit && test.test(value));
  }

  public int put(int value) {
    return valueCalls.put()[value];
  }

  public int take(int value) {
    return take[value];
  }

  public int putBegan(int value) {
    return calls.invoked()[valueCalls.put()[value]];
  }

  public int putEnded(int value) {
    return ended(valueCalls.put()[value]);
  }

  /** When the call began that took the value; {@link Calls#NEVER} if there is none. */
  public int takeBegan(int value) {
    return take[value] == NONE ? Calls.NEVER : calls.invoked()[take[value]];
  }

  public int takeEnded(int value) {
    return take[value] == NONE ? Calls.NEVER : ended(take[value]);
  }

  /** The first moment at which the value can have been put in and taken out. */
  public int earliestTake(int value) {
    return Math.max(putBegan(value), takeBegan(value));
  }

  /**
   * For each moment up to {@link #end}, how many of the given values were certainly inside.
   *
   * @param values values that satisfy {@link #isCertainlyInside}
   */
  public int[] countsByMoment(int[] values) {
    int[] changes = new int[end() + 1];
    for (int value : values) {
      changes[putEnded(value)]++;
      changes[Math.min(end(), takeBegan(value))]--;
    }
    for (int moment = 1; moment < changes.length; moment++) {
      changes[moment] += changes[moment - 1];
    }
    return changes;
  }

  /** Whether the value was certainly inside for some time. */
  public boolean isCertainlyInside(int value) {
    return putEnded(value) < takeBegan(value);
  }

  /** Whether the value was certainly put in or taken out. */
  public boolean isCertain(int value) {
    return putEnded(value) != Calls.NEVER || takeEnded(value) != Calls.NEVER;
  }

  /** The calls that certainly found nothing to take. */
  public int[] emptyTakes() {
    return Indices.where(
        calls.size(), call -> valueCalls.value()[call] == NONE && ended(call) != Calls.NEVER);
  }

  /**
   * Chooses a smallest subset of values such that at each moment one of them was certainly inside;
   * empty if some moment is not covered.
   *
   * @param values the candidates, sorted by {@link #putEnded}
   */
  public int[] covering(int[] values, int from, int to) {
    IntStream.Builder chosen = IntStream.builder();
    int next = 0;
    for (int moment = from; moment < to; ) {
      int longest = NONE;
      for (; next < values.length && putEnded(values[next]) <= moment; next++) {
        if (longest == NONE || takeBegan(values[next]) > takeBegan(longest)) {
          longest = values[next];
        }
      }
      if (longest == NONE || takeBegan(longest) <= moment) {
        return new int[0];
      }
      chosen.add(longest);
      moment = takeBegan(longest);
    }
    return chosen.build().toArray();
  }

  /** The calls that put in and took out some values. */
  public BitSet calls(int[] values) {
    BitSet calls = new BitSet();
    for (int value : values) {
      calls.set(put(value));
      if (take[value] != NONE) {
        calls.set(take[value]);
      }
      takenAgain.stream().filter(call -> valueCalls.value()[call] == value).forEach(calls::set);
    }
    return calls;
  }

  /** The values that were certainly put in, but that no call is known to have taken. */
  public int[] neverTaken() {
    return values(value -> take[value] == NONE && putEnded(value) != Calls.NEVER);
  }

  /** Assumes that a call of unknown outcome took a value. */
  public void assumeTaken(int value, int call) {
    take[value] = call;
  }

  /** The last event at which one of these values was certainly taken. */
  public int lastTaken(int[] values) {
    return IntStream.of(values)
        .map(this::takeEnded)
        .filter(event -> event != Calls.NEVER)
        .max()
        .orElse(Calls.NEVER);
  }

  /** Returns a call and, if it took a value, also the call that had put this value in. */
  public BitSet callsWith(int call) {
    int value = valueCalls.value()[call];
    BitSet both = value == NONE ? new BitSet() : calls(new int[] {value});
    both.set(call);
    return both;
  }

  /** The return of a call; {@link Calls#NEVER} if it is not visible. */
  public int ended(int call) {
    return calls.returned()[call] <= limit ? calls.returned()[call] : Calls.NEVER;
  }
}
