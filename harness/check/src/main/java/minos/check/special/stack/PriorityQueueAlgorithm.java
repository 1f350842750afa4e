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
 * Checks priority queues into which no number is enqueued twice, in near-linear time.
 *
 * <p>A value can be dequeued at any moment at which no smaller one is in the queue. So {@link
 * PriorityQueueSchedule} goes through the values from the smallest to the greatest. It dequeues
 * each as early as the smaller ones allow, and enqueues it as late as possible before that. In any
 * other order that explains the calls, each value is in the queue at least as long: by induction,
 * the smaller ones are, so they leave no earlier moment. So there is such an order if and only if
 * each value finds a moment during its dequeue, and each dequeue that found nothing a moment at
 * which the queue is empty.
 *
 * <p>An enqueue of unknown outcome happened if its value was dequeued; otherwise it is left out. A
 * dequeue of unknown outcome may have taken a value that no other dequeue returned: one that was in
 * the queue had to be gone when a greater one was dequeued. {@link UnknownTakeMatcher} decides
 * which dequeue took which value, and then all is as above. That finds most orders, but not all, so
 * calls for which it finds neither an order nor a contradiction are left to the search.
 */
public final class PriorityQueueAlgorithm extends PutAndTakeAlgorithm {

  /** For each value, its priority. */
  private final long[] priority;

  /** The values that were enqueued, the smallest first. */
  private final int[] sorted;

  private PriorityQueueAlgorithm(DistinctValueCalls valueCalls, long[] priority) {
    super(valueCalls);
    this.priority = priority;

    sorted =
        IntStream.range(0, priority.length)
            .filter(value -> valueCalls.put()[value] != NO_CALL)
            .boxed()
            .sorted(Comparator.comparingLong(value -> priority[value]))
            .mapToInt(value -> value)
            .toArray();
  }

  /**
   * Creates the algorithm; empty if some value is enqueued twice or is not a whole number, if some
   * call does not belong to a queue, or if dequeues of unknown outcome leave the result open.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "enqueue", "dequeue")
        .flatMap(valueCalls ->
            priorities(valueCalls).map(known -> new PriorityQueueAlgorithm(valueCalls, known)))
        .filter(PutAndTakeAlgorithm::isConclusive)
        .map(algorithm -> algorithm);
  }

  private static Optional<long[]> priorities(DistinctValueCalls valueCalls) {
    Columns columns = valueCalls.calls().columns();
    long[] priority = new long[valueCalls.put().length];
    for (int value = 0; value < priority.length; value++) {
      int enqueue = valueCalls.put()[value];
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
      int dequeue = lifetimes.take(blocked);
      return Optional.of(blockedDequeue(lifetimes, schedule, dequeue, schedule.earliest(blocked)));
    }
    for (int dequeue : lifetimes.emptyTakes()) {
      if (schedule.firstEmpty(calls().invoked()[dequeue]) >= calls().returned()[dequeue]) {
        return Optional.of(
            blockedDequeue(lifetimes, schedule, dequeue, calls().invoked()[dequeue]));
      }
    }
    return unknownTakes.length == 0 ? Optional.empty() : matcher(lifetimes).shortage();
  }

  /**
   * @param withUnknown whether to include values that no call is known to have dequeued, although a
   *     dequeue of unknown outcome may have taken them
   */
  private PriorityQueueSchedule schedule(ValueLifetimes lifetimes, boolean withUnknown) {
    boolean includesAll = withUnknown || unknownTakes.length == 0;
    int[] values =
        IntStream.of(sorted)
            .filter(
                value -> lifetimes.putBegan(value) < lifetimes.end() && lifetimes.isCertain(value))
            .filter(value -> includesAll || lifetimes.take(value) != NO_CALL)
            .toArray();
    return new PriorityQueueSchedule(lifetimes, values, priority.length);
  }

  /**
   * Creates the contradiction that smaller values were in the queue at every moment of a dequeue.
   *
   * @param from the first moment at which the dequeue could take effect without them
   */
  private Contradiction blockedDequeue(
      ValueLifetimes lifetimes, PriorityQueueSchedule schedule, int dequeue, int from) {
    int returned = calls().returned()[dequeue];
    int[] inside = schedule.covering(from, returned);
    boolean isCertain = inside.length > 0;
    BitSet core = lifetimes.calls(isCertain ? inside : schedule.blocking(from, returned));
    List<Operation> others = calls().operations(core);
    int value = valueCalls.value()[dequeue];
    core.set(dequeue);
    if (value != NO_CALL) {
      core.set(valueCalls.put()[value]);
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
   * Finds out by when each value must have been dequeued: before the return of any dequeue that
   * took effect after the value was enqueued, and that returned a greater value or found the queue
   * empty.
   */
  @Override
  UnknownTakeMatcher matcher(ValueLifetimes lifetimes) {
    int[] deadlines = new int[priority.length];
    SuffixMinimum returned = new SuffixMinimum(lifetimes.end());
    for (int dequeue : lifetimes.emptyTakes()) {
      returned.add(calls().invoked()[dequeue], calls().returned()[dequeue]);
    }
    for (int i = sorted.length - 1; i >= 0; i--) {
      int value = sorted[i];
      boolean isVisible = lifetimes.putBegan(value) < lifetimes.end();
      if (isVisible && lifetimes.takeEnded(value) != Calls.NEVER) {
        int earliest = lifetimes.earliestTake(value);
        returned.add(earliest, lifetimes.takeEnded(value));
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
  OrderAttempt attempt(ValueLifetimes lifetimes, boolean withUnknown) {
    PriorityQueueSchedule schedule = schedule(lifetimes, withUnknown);
    int blocked = schedule.scheduleUntilBlocked();
    if (blocked != NO_CALL) {
      int returned = lifetimes.takeEnded(blocked);
      return OrderAttempt.failed(schedule.blocking(schedule.earliest(blocked), returned), returned);
    }
    CallOrderBuilder order = new CallOrderBuilder(2 * calls().size());
    for (int dequeue : lifetimes.emptyTakes()) {
      int invoked = calls().invoked()[dequeue];
      int returned = calls().returned()[dequeue];
      if (schedule.firstEmpty(invoked) >= returned) {
        return OrderAttempt.failed(schedule.blocking(invoked, returned), returned);
      }
      order.addEmptyTake(dequeue, schedule.firstEmpty(invoked));
    }
    schedule.addTo(order);
    return new OrderAttempt(Optional.of(order.order()), new int[0], 0);
  }
}
