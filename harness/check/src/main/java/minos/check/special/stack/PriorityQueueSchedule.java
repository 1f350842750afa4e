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

  private final ValueLifetimes lives;

  /** The values, the smallest first. */
  private final int[] sorted;

  private final int end;

  /**
   * Links each moment at which a value is in the queue to a later one, so that following the links
   * leads to the next moment at which the queue is empty; links that moment to itself.
   */
  private final int[] next;

  /** For each value, the moment at which it was dequeued; {@link ValueLifetimes#end} if never. */
  private final int[] dequeuedAt;

  private int scheduled;

  /**
   * @param sorted the values, the smallest first
   * @param all number of all values
   */
  PriorityQueueSchedule(ValueLifetimes lives, int[] sorted, int all) {
    this.lives = lives;
    this.sorted = sorted;
    end = lives.end();
    next = IntStream.rangeClosed(0, end).toArray();
    dequeuedAt = new int[all];
  }

  /** Schedules all values; returns the first one that cannot be dequeued in time, if any. */
  int firstBlocked() {
    for (; scheduled < sorted.length; scheduled++) {
      int value = sorted[scheduled];
      int free = firstEmpty(earliest(value));
      if (free >= lives.takeEnded(value)) {
        return value;
      }
      dequeuedAt[value] = free;
      for (int moment = lives.putEnded(value); moment < free; moment++) {
        moment = firstEmpty(moment);
        if (moment < free) {
          next[moment] = moment + 1;
        }
      }
    }
    return NONE;
  }

  /** The first moment at which the value can have been dequeued, if no other one is in the way. */
  int earliest(int value) {
    return Math.min(end, lives.earliestTake(value));
  }

  /** The first moment from a given one on at which no scheduled value is in the queue. */
  int firstEmpty(int from) {
    int moment = from;
    while (next[moment] != moment) {
      next[moment] = next[next[moment]];
      moment = next[moment];
    }
    return moment;
  }

  /** The scheduled values that were certainly in the queue, one of them at each moment; or none. */
  int[] covering(int from, int to) {
    int[] smaller = Arrays.copyOf(sorted, scheduled);
    return lives.covering(Indices.sorted(smaller, lives::putEnded), from, to);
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
  private int longestInside(int moment, int most) {
    int longest = NONE;
    for (int rank = 0; rank < most; rank++) {
      boolean isInside =
          lives.putEnded(sorted[rank]) <= moment && dequeuedAt[sorted[rank]] > moment;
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
      if (dequeued < lives.putEnded(value)) {
        calls.instant(lives.put(value), lives.take(value), dequeued);
        continue;
      }
      calls.put(lives.put(value), lives.putEnded(value) - 1);
      if (dequeued < end) {
        calls.take(lives.take(value), dequeued);
      }
    }
  }
}
