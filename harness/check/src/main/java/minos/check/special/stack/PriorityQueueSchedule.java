package minos.check.special.stack;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.stream.IntStream;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;

/**
 * Decides when each value of a priority queue was enqueued and dequeued. {@link
 * PriorityQueueAlgorithm} explains why the earliest possible moment is the best one.
 */
final class PriorityQueueSchedule {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final ValueLifetimes lifetimes;

  /** The values, the smallest first. */
  private final int[] sorted;

  private final int end;

  /**
   * Links that lead to the next moment at which the queue is empty: an occupied moment points to a
   * later one, and an empty moment to itself.
   */
  private final int[] nextEmpty;

  /** For each value, the moment at which it was dequeued; {@link ValueLifetimes#end} if never. */
  private final int[] dequeuedAt;

  private int scheduled;

  /**
   * Creates an empty schedule.
   *
   * @param sorted the values to schedule, the smallest first
   * @param valueCount the total number of values
   */
  PriorityQueueSchedule(ValueLifetimes lifetimes, int[] sorted, int valueCount) {
    this.lifetimes = lifetimes;
    this.sorted = sorted;
    end = lifetimes.end();
    nextEmpty = IntStream.rangeClosed(0, end).toArray();
    dequeuedAt = new int[valueCount];
  }

  /** Schedules all values; returns the first one that cannot be dequeued in time, if any. */
  int scheduleUntilBlocked() {
    for (; scheduled < sorted.length; scheduled++) {
      int value = sorted[scheduled];
      int free = firstEmpty(earliest(value));
      if (free >= lifetimes.takeEnded(value)) {
        return value;
      }
      dequeuedAt[value] = free;
      for (int moment = lifetimes.putEnded(value); moment < free; moment++) {
        moment = firstEmpty(moment);
        if (moment < free) {
          nextEmpty[moment] = moment + 1;
        }
      }
    }
    return NONE;
  }

  /** The first moment at which the value can have been dequeued, if no other one is in the way. */
  int earliest(int value) {
    return Math.min(end, lifetimes.earliestTake(value));
  }

  /** The first moment from a given one on at which no scheduled value is in the queue. */
  int firstEmpty(int from) {
    int moment = from;
    while (nextEmpty[moment] != moment) {
      nextEmpty[moment] = nextEmpty[nextEmpty[moment]];
      moment = nextEmpty[moment];
    }
    return moment;
  }

  /** The scheduled values that were certainly in the queue, one of them at each moment; or none. */
  int[] covering(int from, int to) {
    int[] smaller = Arrays.copyOf(sorted, scheduled);
    return lifetimes.covering(Indices.sorted(smaller, lifetimes::putEnded), from, to);
  }

  /**
   * The scheduled values that keep the queue filled between two moments, and those that keep these
   * from being dequeued earlier.
   */
  int[] blocking(int from, int to) {
    BitSet found = new BitSet();
    Deque<int[]> spans = new ArrayDeque<>();
    spans.add(new int[] {from, to, scheduled});
    for (int[] span = spans.poll(); span != null; span = spans.poll()) {
      for (int moment = span[0]; moment < span[1]; ) {
        int longest = longestInside(moment, span[2]);
        moment = dequeuedAt[sorted[longest]];
        if (!found.get(longest)) {
          found.set(longest);
          spans.add(new int[] {earliest(sorted[longest]), moment, longest});
        }
      }
    }
    return found.stream().map(rank -> sorted[rank]).toArray();
  }

  /**
   * Returns the rank of the value that is in the queue at a moment and stays longest; looks only at
   * the smallest values.
   */
  private int longestInside(int moment, int rankLimit) {
    int longest = NONE;
    for (int rank = 0; rank < rankLimit; rank++) {
      boolean isInside =
          lifetimes.putEnded(sorted[rank]) <= moment && dequeuedAt[sorted[rank]] > moment;
      if (isInside && (longest == NONE || dequeuedAt[sorted[rank]] > dequeuedAt[sorted[longest]])) {
        longest = rank;
      }
    }
    return longest;
  }

  /** Adds the enqueues and dequeues to an order. */
  void addTo(CallOrderBuilder calls) {
    for (int value : sorted) {
      int dequeued = dequeuedAt[value];
      if (dequeued < lifetimes.putEnded(value)) {
        calls.addPutAndTake(lifetimes.put(value), lifetimes.take(value), dequeued);
        continue;
      }
      calls.addPut(lifetimes.put(value), lifetimes.putEnded(value) - 1);
      if (dequeued < end) {
        calls.addTake(lifetimes.take(value), dequeued);
      }
    }
  }
}
