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

  private PriorityQueueAlgorithm(DistinctValueCalls all, long[] priority) {
    super(all);
    this.priority = priority;

    sorted =
        IntStream.range(0, priority.length)
            .filter(value -> all.put()[value] != NO_CALL)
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
        .flatMap(all -> priorities(all).map(known -> new PriorityQueueAlgorithm(all, known)))
        .filter(PutAndTakeAlgorithm::decides)
        .map(algorithm -> algorithm);
  }

  private static Optional<long[]> priorities(DistinctValueCalls all) {
    Columns columns = all.calls().columns();
    long[] priority = new long[all.put().length];
    for (int value = 0; value < priority.length; value++) {
      int enqueue = all.put()[value];
      if (enqueue != NO_CALL) {
        Object argument = columns.values().get(columns.argument(all.calls().op()[enqueue]));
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
    ValueLifetimes lives = new ValueLifetimes(all, last).withLaterTakes();
    if (lives.contradiction().isPresent()) {
      return lives.contradiction();
    }
    PriorityQueueSchedule schedule = schedule(lives, false);
    int blocked = schedule.firstBlocked();
    if (blocked != NO_CALL) {
      int dequeue = lives.take(blocked);
      return Optional.of(clash(lives, schedule, dequeue, schedule.earliest(blocked)));
    }
    for (int dequeue : lives.emptyTakes()) {
      if (schedule.firstEmpty(calls().invoked()[dequeue]) >= calls().returned()[dequeue]) {
        return Optional.of(clash(lives, schedule, dequeue, calls().invoked()[dequeue]));
      }
    }
    return unknownTakes.length == 0 ? Optional.empty() : matcher(lives).shortage();
  }

  /**
   * @param withUnknown whether to include values that no call is known to have dequeued, although a
   *     dequeue of unknown outcome may have taken them
   */
  private PriorityQueueSchedule schedule(ValueLifetimes lives, boolean withUnknown) {
    boolean isWhole = withUnknown || unknownTakes.length == 0;
    int[] some =
        IntStream.of(sorted)
            .filter(value -> lives.putBegan(value) < lives.end() && lives.isCertain(value))
            .filter(value -> isWhole || lives.take(value) != NO_CALL)
            .toArray();
    return new PriorityQueueSchedule(lives, some, priority.length);
  }

  /**
   * Creates the contradiction that smaller values were in the queue at every moment of a dequeue.
   *
   * @param from the first moment at which the dequeue could take effect without them
   */
  private Contradiction clash(
      ValueLifetimes lives, PriorityQueueSchedule schedule, int dequeue, int from) {
    int returned = calls().returned()[dequeue];
    int[] inside = schedule.covering(from, returned);
    boolean isCertain = inside.length > 0;
    BitSet core = lives.calls(isCertain ? inside : schedule.blocking(from, returned));
    List<Operation> others = calls().operations(core);
    int value = all.value()[dequeue];
    core.set(dequeue);
    if (value != NO_CALL) {
      core.set(all.put()[value]);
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
  UnknownTakeMatcher matcher(ValueLifetimes lives) {
    int[] deadlines = new int[priority.length];
    SuffixMinimum returned = new SuffixMinimum(lives.end());
    for (int dequeue : lives.emptyTakes()) {
      returned.add(calls().invoked()[dequeue], calls().returned()[dequeue]);
    }
    for (int i = sorted.length - 1; i >= 0; i--) {
      int value = sorted[i];
      boolean isSeen = lives.putBegan(value) < lives.end();
      if (isSeen && lives.takeEnded(value) != Calls.NEVER) {
        int earliest = lives.earliestTake(value);
        returned.add(earliest, lives.takeEnded(value));
      } else if (isSeen && lives.putEnded(value) != Calls.NEVER) {
        deadlines[value] = returned.from(lives.putEnded(value));
      }
    }
    return new UnknownTakeMatcher(lives, calls(), unknownTakes, deadlines);
  }

  /**
   * @param withUnknown as in {@link #schedule}
   */
  @Override
  OrderAttempt attempt(ValueLifetimes lives, boolean withUnknown) {
    PriorityQueueSchedule schedule = schedule(lives, withUnknown);
    int blocked = schedule.firstBlocked();
    if (blocked != NO_CALL) {
      int returned = lives.takeEnded(blocked);
      return OrderAttempt.failed(schedule.blocking(schedule.earliest(blocked), returned), returned);
    }
    CallOrderBuilder order = new CallOrderBuilder(2 * calls().size());
    for (int dequeue : lives.emptyTakes()) {
      int invoked = calls().invoked()[dequeue];
      int returned = calls().returned()[dequeue];
      if (schedule.firstEmpty(invoked) >= returned) {
        return OrderAttempt.failed(schedule.blocking(invoked, returned), returned);
      }
      order.empty(dequeue, schedule.firstEmpty(invoked));
    }
    schedule.addTo(order);
    return new OrderAttempt(Optional.of(order.order()), new int[0], 0);
  }
}
