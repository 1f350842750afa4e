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
 * PriorityQueueAlgorithm} explains why the earliest possible dequeue is the best one. Moment n lies
 * between the events (invocations and returns) n and n + 1. A put is an enqueue, and a take is a
 * dequeue. A value's rank is its index in {@link #valuesByPriority}.
 */
final class PriorityQueueSchedule {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final ValueLifetimes lifetimes;

  /** The values, the smallest first. */
  private final int[] valuesByPriority;

  private final int endMoment;

  /**
   * Union-find links to the next moment at which the queue is empty; an empty moment points to
   * itself.
   */
  private final int[] nextEmpty;

  /**
   * For each value, the moment at which it was dequeued; {@link ValueLifetimes#endMoment} if never.
   */
  private final int[] dequeuedAt;

  private int scheduledCount;

  /** Moments {@code [from, to)} in which one of the {@code rankLimit} smallest values is queued. */
  private record BlockedSpan(int from, int to, int rankLimit) {}

  /**
   * Creates an empty schedule.
   *
   * @param valuesByPriority the values to schedule, the smallest first
   * @param valueCount the total number of values
   */
  PriorityQueueSchedule(ValueLifetimes lifetimes, int[] valuesByPriority, int valueCount) {
    this.lifetimes = lifetimes;
    this.valuesByPriority = valuesByPriority;
    endMoment = lifetimes.endMoment();
    nextEmpty = IntStream.rangeClosed(0, endMoment).toArray();
    dequeuedAt = new int[valueCount];
  }

  /** Schedules all values; returns the first that cannot be dequeued in time, or {@link #NONE}. */
  int scheduleUntilBlocked() {
    for (; scheduledCount < valuesByPriority.length; scheduledCount++) {
      int value = valuesByPriority[scheduledCount];
      int emptyMoment = firstEmptyMoment(earliestDequeue(value));
      if (emptyMoment >= lifetimes.takeReturnedAt(value)) {
        return value;
      }
      dequeuedAt[value] = emptyMoment;
      markNonEmpty(lifetimes.putReturnedAt(value), emptyMoment);
    }
    return NONE;
  }

  private void markNonEmpty(int from, int to) {
    for (int moment = from; moment < to; moment++) {
      moment = firstEmptyMoment(moment);
      if (moment < to) {
        nextEmpty[moment] = moment + 1;
      }
    }
  }

  /** The value's earliest dequeue moment, ignoring other values. */
  int earliestDequeue(int value) {
    return Math.min(endMoment, lifetimes.earliestTake(value));
  }

  /** The first moment at or after {@code from} with no scheduled value in the queue. */
  int firstEmptyMoment(int from) {
    int moment = from;
    while (nextEmpty[moment] != moment) {
      nextEmpty[moment] = nextEmpty[nextEmpty[moment]]; // path halving
      moment = nextEmpty[moment];
    }
    return moment;
  }

  /**
   * Scheduled values that provably keep the queue non-empty in {@code [from, to)}; empty if none
   * do.
   */
  int[] minimalCover(int from, int to) {
    int[] scheduled = Arrays.copyOf(valuesByPriority, scheduledCount);
    return lifetimes.minimalCover(Indices.sorted(scheduled, lifetimes::putReturnedAt), from, to);
  }

  /**
   * The scheduled values that keep the queue non-empty in {@code [from, to)} and, transitively, the
   * smaller values that kept those from being dequeued earlier.
   */
  int[] blockingValues(int from, int to) {
    BitSet blockers = new BitSet();
    Deque<BlockedSpan> spans = new ArrayDeque<>();
    spans.add(new BlockedSpan(from, to, scheduledCount));
    for (BlockedSpan span = spans.poll(); span != null; span = spans.poll()) {
      for (int moment = span.from(); moment < span.to(); ) {
        int blockerRank = lastToLeave(moment, span.rankLimit());
        moment = dequeuedAt[valuesByPriority[blockerRank]];
        if (!blockers.get(blockerRank)) {
          blockers.set(blockerRank);
          spans.add(
              new BlockedSpan(earliestDequeue(valuesByPriority[blockerRank]), moment, blockerRank));
        }
      }
    }
    return blockers.stream().map(rank -> valuesByPriority[rank]).toArray();
  }

  /**
   * The rank of the value that is in the queue at the moment and is dequeued last. Considers only
   * the {@code rankLimit} smallest values.
   */
  private int lastToLeave(int moment, int rankLimit) {
    int blockerRank = NONE;
    for (int rank = 0; rank < rankLimit; rank++) {
      int value = valuesByPriority[rank];
      boolean isPresent = lifetimes.putReturnedAt(value) <= moment && dequeuedAt[value] > moment;
      if (isPresent
          && (blockerRank == NONE
              || dequeuedAt[value] > dequeuedAt[valuesByPriority[blockerRank]])) {
        blockerRank = rank;
      }
    }
    return blockerRank;
  }

  /** Adds the enqueues and dequeues to an order. */
  void addTo(CallOrderBuilder builder) {
    for (int value : valuesByPriority) {
      int dequeueMoment = dequeuedAt[value];
      boolean isDequeuedDuringItsPut = dequeueMoment < lifetimes.putReturnedAt(value);
      if (isDequeuedDuringItsPut) {
        builder.addPutAndTake(lifetimes.putCall(value), lifetimes.takeCall(value), dequeueMoment);
        continue;
      }
      builder.addPut(lifetimes.putCall(value), lifetimes.putReturnedAt(value) - 1);
      if (dequeueMoment < endMoment) {
        builder.addTake(lifetimes.takeCall(value), dequeueMoment);
      }
    }
  }
}
