package minos.check.special.stack;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;
import minos.history.Columns;
import minos.history.Operation;

/**
 * Checks priority queues with unique values in near-linear time.
 *
 * <p>A value can be dequeued whenever no smaller value is present. {@link PriorityQueueSchedule}
 * therefore handles the values in ascending order, dequeuing each as early and enqueuing it as late
 * as possible. By induction, no linearization keeps any value in the queue for less time. So the
 * history is linearizable if and only if every dequeue, empty or not, fits into this schedule.
 *
 * <p>The code shared with other collections calls an enqueue a put, and a dequeue a take. Values
 * and calls are numbered. A rank is the position of an event, and moment n lies between events n
 * and n + 1.
 *
 * <p>A crashed call has an unknown outcome; an "unknown take" is a crashed dequeue. A crashed
 * enqueue counts only if its value was dequeued. A crashed dequeue may have taken a value that no
 * dequeue returned. That value must be gone before a greater value is dequeued. {@link
 * CrashedTakeMatcher} matches crashed dequeues with values, which reduces the problem to the case
 * above. The matching is a heuristic; inconclusive cases go to the general search.
 */
public final class PriorityQueueAlgorithm extends PutAndTakeAlgorithm {

  private static final int NO_VALUE = NO_CALL;

  /** For each value number, the integer that was enqueued. */
  private final long[] priority;

  /** The values that were enqueued, the smallest first. */
  private final int[] valuesByPriority;

  private PriorityQueueAlgorithm(DistinctValueCalls valueCalls, long[] priority) {
    super(valueCalls);
    this.priority = priority;

    valuesByPriority =
        IntStream.range(0, priority.length)
            .filter(value -> valueCalls.putByValue()[value] != NO_CALL)
            .boxed()
            .sorted(Comparator.comparingLong(value -> priority[value]))
            .mapToInt(value -> value)
            .toArray();
  }

  /**
   * Creates the algorithm; empty unless all calls are queue operations on unique integers. Also
   * empty if crashed dequeues make the result inconclusive.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "enqueue", "dequeue")
        .flatMap(valueCalls ->
            priorities(valueCalls)
                .map(priorities -> new PriorityQueueAlgorithm(valueCalls, priorities)))
        .filter(PutAndTakeAlgorithm::isConclusive)
        .map(SpecializedAlgorithm.class::cast);
  }

  private static Optional<long[]> priorities(DistinctValueCalls valueCalls) {
    Columns columns = valueCalls.calls().columns();
    long[] priority = new long[valueCalls.putByValue().length];
    for (int value = 0; value < priority.length; value++) {
      int enqueue = valueCalls.putByValue()[value];
      if (enqueue != NO_CALL) {
        Object argument = columns.argumentValue(valueCalls.calls().op()[enqueue]);
        if (!(argument instanceof Long number)) {
          return Optional.empty();
        }
        priority[value] = number;
      }
    }
    return Optional.of(priority);
  }

  @Override
  public Optional<Contradiction> contradiction(int lastRank) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, lastRank).addLaterTakes();
    if (lifetimes.contradiction().isPresent()) {
      return lifetimes.contradiction();
    }
    PriorityQueueSchedule schedule = schedule(lifetimes, /* includeUnknownTakes= */ false);
    int blockedValue = schedule.scheduleUntilBlocked();
    if (blockedValue != NO_VALUE) {
      int dequeue = lifetimes.takeCall(blockedValue);
      return Optional.of(
          blockedDequeueContradiction(
              lifetimes, schedule, dequeue, schedule.earliestDequeue(blockedValue)));
    }
    for (int dequeue : lifetimes.emptyTakes()) {
      if (schedule.firstEmptyMoment(calls().invoked()[dequeue]) >= calls().returned()[dequeue]) {
        return Optional.of(
            blockedDequeueContradiction(lifetimes, schedule, dequeue, calls().invoked()[dequeue]));
      }
    }
    return crashedTakes.length == 0
        ? Optional.empty()
        : matcher(lifetimes).tooFewTakesContradiction();
  }

  /**
   * Creates the schedule; no value is placed yet.
   *
   * @param includeUnknownTakes whether to include values that only a crashed dequeue could have
   *     taken
   */
  private PriorityQueueSchedule schedule(ValueLifetimes lifetimes, boolean includeUnknownTakes) {
    boolean includesAll = includeUnknownTakes || crashedTakes.length == 0;
    int[] values =
        IntStream.of(valuesByPriority)
            .filter(value ->
                lifetimes.putInvokedAt(value) < lifetimes.endMoment()
                    && lifetimes.hasCompletedCall(value))
            .filter(value -> includesAll || lifetimes.takeCall(value) != NO_CALL)
            .toArray();
    return new PriorityQueueSchedule(lifetimes, values, priority.length);
  }

  /**
   * The contradiction for a dequeue that could never take effect, because a smaller value was in
   * the queue at all times until it returned.
   *
   * @param from the dequeue's earliest moment, ignoring the smaller values
   */
  private Contradiction blockedDequeueContradiction(
      ValueLifetimes lifetimes, PriorityQueueSchedule schedule, int dequeue, int from) {
    int returned = calls().returned()[dequeue];
    // A cover: values that together provably keep the queue non-empty for this whole time.
    int[] cover = schedule.minimalCover(from, returned);
    boolean isProvenByCover = cover.length > 0;
    BitSet involvedCalls =
        lifetimes.callsOfValues(isProvenByCover ? cover : schedule.blockingValues(from, returned));
    List<Operation> blockingOperations = calls().operations(involvedCalls);
    int value = valueCalls.valueByCall()[dequeue];
    involvedCalls.set(dequeue);
    if (value != NO_VALUE) {
      involvedCalls.set(valueCalls.putByValue()[value]);
    }
    Operation illegalDequeue = calls().operation(dequeue);
    if (isProvenByCover) {
      return new Contradiction(
          involvedCalls,
          value == NO_VALUE
              ? new Certificate.NeverEmpty(illegalDequeue, blockingOperations)
              : new Certificate.NotSmallest(illegalDequeue, blockingOperations));
    }
    return Contradiction.noOrder(calls(), involvedCalls, dequeue);
  }

  /**
   * Creates the matcher with a deadline for each value that no dequeue returned. Such a value must
   * be gone before a later dequeue returns a greater value or nothing.
   */
  @Override
  CrashedTakeMatcher matcher(ValueLifetimes lifetimes) {
    int[] deadlines = new int[priority.length];
    // Maps each dequeue's earliest moment to its return. Values are visited in descending
    // order, so this holds only the dequeues that found a greater value or nothing.
    SuffixMinimum dequeueReturns = new SuffixMinimum(lifetimes.endMoment());
    for (int dequeue : lifetimes.emptyTakes()) {
      dequeueReturns.add(calls().invoked()[dequeue], calls().returned()[dequeue]);
    }
    for (int i = valuesByPriority.length - 1; i >= 0; i--) {
      int value = valuesByPriority[i];
      boolean hasPutBegun = lifetimes.putInvokedAt(value) < lifetimes.endMoment();
      if (hasPutBegun && lifetimes.takeReturnedAt(value) != Calls.NEVER) {
        dequeueReturns.add(lifetimes.earliestTake(value), lifetimes.takeReturnedAt(value));
      } else if (hasPutBegun && lifetimes.putReturnedAt(value) != Calls.NEVER) {
        deadlines[value] = dequeueReturns.minimumFrom(lifetimes.putReturnedAt(value));
      }
    }
    return new CrashedTakeMatcher(lifetimes, calls(), crashedTakes, deadlines);
  }

  /**
   * Tries to schedule all values.
   *
   * @param includeUnknownTakes as in {@link #schedule}
   */
  @Override
  OrderAttempt attemptOrder(ValueLifetimes lifetimes, boolean includeUnknownTakes) {
    PriorityQueueSchedule schedule = schedule(lifetimes, includeUnknownTakes);
    int blockedValue = schedule.scheduleUntilBlocked();
    if (blockedValue != NO_VALUE) {
      int returned = lifetimes.takeReturnedAt(blockedValue);
      return OrderAttempt.failed(
          schedule.blockingValues(schedule.earliestDequeue(blockedValue), returned), returned);
    }
    CallOrderBuilder order = new CallOrderBuilder(2 * calls().size());
    for (int dequeue : lifetimes.emptyTakes()) {
      int invoked = calls().invoked()[dequeue];
      int returned = calls().returned()[dequeue];
      if (schedule.firstEmptyMoment(invoked) >= returned) {
        return OrderAttempt.failed(schedule.blockingValues(invoked, returned), returned);
      }
      order.addEmptyTake(dequeue, schedule.firstEmptyMoment(invoked));
    }
    schedule.addTo(order);
    return OrderAttempt.succeeded(order.order());
  }
}
