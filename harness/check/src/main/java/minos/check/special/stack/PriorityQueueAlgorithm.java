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
 * <p>Shared code calls an enqueue a put, and a dequeue a take. A crashed call has an unknown outcome. A crashed enqueue counts only if its value was dequeued. A crashed dequeue may have taken a
 * value that no dequeue returned. That value must be gone before a greater value is dequeued.
 * {@link UnknownTakeMatcher} matches crashed dequeues with values, which reduces the problem to the
 * case above. The matching is a heuristic; inconclusive cases go to the general search.
 */
public final class PriorityQueueAlgorithm extends PutAndTakeAlgorithm {

  /** For each value, its priority. */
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
        .map(algorithm -> algorithm);
  }

  private static Optional<long[]> priorities(DistinctValueCalls valueCalls) {
    Columns columns = valueCalls.calls().columns();
    long[] priority = new long[valueCalls.putByValue().length];
    for (int value = 0; value < priority.length; value++) {
      int enqueue = valueCalls.putByValue()[value];
      if (enqueue != NO_CALL) {
        Object argument = columns.values().get(columns.argument(valueCalls.calls().op()[enqueue]));
        if (!(argument instanceof Long number)) {
          return Optional.empty();
        }
        priority[value] = number;
      }
    }
    return Optional.of(priority);
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, last).addLaterTakes();
    if (lifetimes.contradiction().isPresent()) {
      return lifetimes.contradiction();
    }
    PriorityQueueSchedule schedule = schedule(lifetimes, false);
    int blocked = schedule.scheduleUntilBlocked();
    if (blocked != NO_CALL) {
      int dequeue = lifetimes.takeCall(blocked);
      return Optional.of(
          blockedDequeue(lifetimes, schedule, dequeue, schedule.earliestDequeue(blocked)));
    }
    for (int dequeue : lifetimes.emptyTakes()) {
      if (schedule.firstEmpty(calls().invoked()[dequeue]) >= calls().returned()[dequeue]) {
        return Optional.of(
            blockedDequeue(lifetimes, schedule, dequeue, calls().invoked()[dequeue]));
      }
    }
    return unknownTakes.length == 0 ? Optional.empty() : matcher(lifetimes).takeShortage();
  }

  /**
   * @param withUnknown whether to include values that only a crashed dequeue could have taken
   */
  private PriorityQueueSchedule schedule(ValueLifetimes lifetimes, boolean withUnknown) {
    boolean includesAll = withUnknown || unknownTakes.length == 0;
    int[] values =
        IntStream.of(valuesByPriority)
            .filter(value ->
                lifetimes.putBegan(value) < lifetimes.end() && lifetimes.hasCompletedCall(value))
            .filter(value -> includesAll || lifetimes.takeCall(value) != NO_CALL)
            .toArray();
    return new PriorityQueueSchedule(lifetimes, values, priority.length);
  }

  /**
   * The contradiction for a dequeue that could never take effect, because a smaller value was in the queue at all times until it returned.
   *
   * @param from the dequeue's earliest moment, ignoring the smaller values
   */
  private Contradiction blockedDequeue(
      ValueLifetimes lifetimes, PriorityQueueSchedule schedule, int dequeue, int from) {
    int returned = calls().returned()[dequeue];
    int[] cover = schedule.minimalCover(from, returned);
    boolean isCertain = cover.length > 0;
    BitSet core = lifetimes.calls(isCertain ? cover : schedule.blockingValues(from, returned));
    List<Operation> others = calls().operations(core);
    int value = valueCalls.value()[dequeue];
    core.set(dequeue);
    if (value != NO_CALL) {
      core.set(valueCalls.putByValue()[value]);
    }
    Operation refused = calls().operation(dequeue);
    if (isCertain) {
      return new Contradiction(
          core,
          value == NO_CALL
              ? new Certificate.NeverEmpty(refused, others)
              : new Certificate.NotSmallest(refused, others));
    }
    return Contradiction.noOrder(calls(), core, dequeue);
  }

  /**
   * Computes each value's deadline. A value must be gone before a later dequeue returns a greater
   * value or nothing.
   */
  @Override
  UnknownTakeMatcher matcher(ValueLifetimes lifetimes) {
    int[] deadlines = new int[priority.length];
    // By earliest moment: the returns of the dequeues that found a greater value or nothing.
    SuffixMinimum returned = new SuffixMinimum(lifetimes.end());
    for (int dequeue : lifetimes.emptyTakes()) {
      returned.add(calls().invoked()[dequeue], calls().returned()[dequeue]);
    }
    for (int i = valuesByPriority.length - 1; i >= 0; i--) {
      int value = valuesByPriority[i];
      boolean isVisible = lifetimes.putBegan(value) < lifetimes.end();
      if (isVisible && lifetimes.takeEnded(value) != Calls.NEVER) {
        returned.add(lifetimes.earliestTake(value), lifetimes.takeEnded(value));
      } else if (isVisible && lifetimes.putEnded(value) != Calls.NEVER) {
        deadlines[value] = returned.minimumFrom(lifetimes.putEnded(value));
      }
    }
    return new UnknownTakeMatcher(lifetimes, calls(), unknownTakes, deadlines);
  }

  /**
   * Tries to schedule all values.
   *
   * @param withUnknown as in {@link #schedule}
   */
  @Override
  OrderAttempt attemptOrder(ValueLifetimes lifetimes, boolean withUnknown) {
    PriorityQueueSchedule schedule = schedule(lifetimes, withUnknown);
    int blocked = schedule.scheduleUntilBlocked();
    if (blocked != NO_CALL) {
      int returned = lifetimes.takeEnded(blocked);
      return OrderAttempt.failed(
          schedule.blockingValues(schedule.earliestDequeue(blocked), returned), returned);
    }
    CallOrderBuilder order = new CallOrderBuilder(2 * calls().size());
    for (int dequeue : lifetimes.emptyTakes()) {
      int invoked = calls().invoked()[dequeue];
      int returned = calls().returned()[dequeue];
      if (schedule.firstEmpty(invoked) >= returned) {
        return OrderAttempt.failed(schedule.blockingValues(invoked, returned), returned);
      }
      order.addEmptyTake(dequeue, schedule.firstEmpty(invoked));
    }
    schedule.addTo(order);
    return OrderAttempt.succeeded(order.order());
  }
}
