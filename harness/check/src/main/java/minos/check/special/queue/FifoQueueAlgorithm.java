package minos.check.special.queue;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;

/**
 * Checks FIFO queues in which no value is enqueued twice, in near-linear time (Henzinger, Sezgin
 * and Vafeiadis, Aspect-Oriented Linearizability Proofs, 2013; extended to unknown outcomes).
 *
 * <p>They show that a queue's calls can be explained unless one of four things happened: a value
 * was dequeued that nobody had enqueued; a value was dequeued twice; of two values, the one that
 * was certainly enqueued second was certainly dequeued first; or a dequeue found the queue empty
 * although some value was certainly in it at every moment of that dequeue. A value is certainly in
 * the queue from the return of its enqueue to the invocation of its dequeue.
 *
 * <p>An enqueue of unknown outcome happened if its value was dequeued, and may have taken effect at
 * any time before. If its value was not dequeued, it can be left out of every order, where it would
 * only be in the way.
 *
 * <p>A dequeue of unknown outcome may have taken a value that no other dequeue returned. Once such
 * dequeues are matched with values, they are dequeues that never returned, and all is as above. The
 * best match gives the value whose enqueue returned first to the dequeue that began first, the
 * second to the second, and so on: (1) It is best to take the values that were enqueued first. A
 * value that stays is in the queue for ever, and if the earlier of two stays, it is in the way of
 * all that the later one would be. (2) It is best to use the dequeues that began first, since a
 * value that is taken earlier is in the way for a shorter time. (3) If two dequeues take two values
 * crosswise, exchange them: then there is no moment at which the two are in the queue that was not
 * one before. The same match is best for the order of dequeues, since a value must be taken before
 * the first return of a dequeue that overtook it, and of two values the one enqueued first has the
 * earlier deadline.
 */
public final class FifoQueueAlgorithm implements SpecializedAlgorithm {
  private static final int NONE = -1;

  private final DistinctValueCalls all;
  private final Calls calls;

  /** For each value, its enqueue; {@link #NONE} if there is none. */
  private final int[] enqueue;

  private final int[] dequeue;

  /**
   * For each call, its value; {@link #NONE} for a dequeue that found the queue empty or has an
   * unknown outcome.
   */
  private final int[] value;

  private final BitSet enqueues;

  /** Values that no dequeue found, in the order in which their enqueues ended. */
  private final int[] unseen;

  /** Dequeues of unknown outcome, in order of invocation. */
  private final int[] pending;

  private int unseenCount;
  private int pendingCount;
  private int limit;

  private FifoQueueAlgorithm(DistinctValueCalls all) {
    this.all = all;
    calls = all.calls();
    value = all.value();
    enqueue = all.put();
    enqueues = all.puts();
    dequeue = new int[enqueue.length];
    unseen = new int[enqueue.length];
    pending = new int[value.length];
  }

  /**
   * Creates the algorithm; empty if some value is enqueued twice, or if some call does not belong
   * to a queue.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "enqueue", "dequeue").map(FifoQueueAlgorithm::new);
  }

  @Override
  public boolean observes() {
    return all.observes();
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    limit = last;
    Optional<Contradiction> clash = unfoundedOrTwice();
    if (clash.isEmpty()) {
      match();
      clash = overtaken().or(this::neverEmpty);
    }
    return clash;
  }

  private FifoContradictionExplainer clashes() {
    int[] left = Arrays.copyOf(unseen, unseenCount);
    int[] unknown = Arrays.copyOf(pending, pendingCount);
    return new FifoContradictionExplainer(calls, enqueue, dequeue, enqueues, left, unknown, limit);
  }

  private int returned(int call) {
    return calls.returned()[call] <= limit ? calls.returned()[call] : Calls.NEVER;
  }

  private int invoked(int call) {
    return calls.invoked()[call];
  }

  private boolean isSeen(int call) {
    return invoked(call) <= limit;
  }

  /**
   * Stores which dequeue returned each value, and looks for values dequeued twice or never
   * enqueued.
   */
  private Optional<Contradiction> unfoundedOrTwice() {
    Arrays.fill(dequeue, NONE);
    for (int call = 0; call < value.length && isSeen(call); call++) {
      int content = value[call];
      if (content != NONE && !enqueues.get(call) && returned(call) != Calls.NEVER) {
        int source = enqueue[content];
        if (source == NONE || invoked(source) > returned(call)) {
          return Optional.of(all.unfounded(call));
        }
        if (dequeue[content] != NONE) {
          return Optional.of(all.takenTwice(dequeue[content], call));
        }
        dequeue[content] = call;
      }
    }
    return Optional.empty();
  }

  /** Matches dequeues of unknown outcome with values that no dequeue returned. */
  private void match() {
    unseenCount = 0;
    pendingCount = 0;
    for (int call = 0; call < value.length && isSeen(call); call++) {
      if (!enqueues.get(call) && returned(call) == Calls.NEVER) {
        pending[pendingCount++] = call;
      }
    }
    for (int rank = 0; rank < calls.events().length && rank <= limit; rank++) {
      int call = calls.events()[rank] >> 1;
      boolean ends = (calls.events()[rank] & 1) == 1;
      if (ends && enqueues.get(call) && dequeue[value[call]] == NONE) {
        if (unseenCount < pendingCount) {
          dequeue[value[call]] = pending[unseenCount];
        }
        unseen[unseenCount++] = value[call];
      }
    }
  }

  /** Compares each value, at its enqueue, with the value in the queue that is dequeued last. */
  private Optional<Contradiction> overtaken() {
    int slowest = NONE;
    for (int rank = 0; rank < calls.events().length && rank <= limit; rank++) {
      int call = calls.events()[rank] >> 1;
      if (enqueues.get(call)) {
        int content = value[call];
        boolean ends = (calls.events()[rank] & 1) == 1;
        if (ends) {
          slowest = slowest == NONE || taken(content) > taken(slowest) ? content : slowest;
        } else if (slowest != NONE
            && dequeue[content] != NONE
            && returned(dequeue[content]) < taken(slowest)) {
          return Optional.of(clashes().overtaken(slowest, content));
        }
      }
    }
    return Optional.empty();
  }

  /** When the dequeue of a value began; {@link Calls#NEVER} if there is none. */
  private int taken(int content) {
    return dequeue[content] == NONE ? Calls.NEVER : invoked(dequeue[content]);
  }

  /** Looks for a dequeue that found the queue empty although it never was during that dequeue. */
  private Optional<Contradiction> neverEmpty() {
    int[] lastFree = lastFree();
    for (int call = 0; call < value.length && isSeen(call); call++) {
      if (isEmpty(call) && lastFree[returned(call) - 1] < invoked(call)) {
        return Optional.of(clashes().filled(call));
      }
    }
    return Optional.empty();
  }

  /** Whether the call certainly found the queue empty. */
  private boolean isEmpty(int call) {
    return !enqueues.get(call) && value[call] == NONE && returned(call) != Calls.NEVER;
  }

  /**
   * For each moment between two events, the latest moment up to then at which the queue can have
   * been empty.
   */
  private int[] lastFree() {
    int[] inside = new int[Math.min(limit, calls.events().length - 1) + 2];
    for (int content = 0; content < enqueue.length; content++) {
      int call = enqueue[content];
      if (call != NONE && isSeen(call) && isEverInside(content)) {
        inside[returned(call)]++;
        inside[Math.min(inside.length - 1, taken(content))]--;
      }
    }
    int[] lastFree = new int[inside.length];
    int free = NONE;
    int values = 0;
    for (int moment = 0; moment < inside.length; moment++) {
      values += inside[moment];
      free = values == 0 ? moment : free;
      lastFree[moment] = free;
    }
    return lastFree;
  }

  private boolean isEverInside(int content) {
    return returned(enqueue[content]) < taken(content);
  }

  @Override
  public Calls calls() {
    return calls;
  }

  @Override
  public Forgettable forgettable(int rank) {
    int[] seen = dequeue.clone();
    for (int i = 0; i < Math.min(unseenCount, pendingCount); i++) {
      seen[unseen[i]] = NO_CALL;
    }
    DiscardableFifoCalls past =
        new DiscardableFifoCalls(
            calls,
            value,
            enqueue,
            seen,
            Arrays.copyOf(unseen, unseenCount),
            Arrays.copyOf(pending, pendingCount));
    return new Forgettable(past.before(rank), Optional.empty());
  }

  @Override
  public int[] order(int last) {
    if (contradiction(last).isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    FifoLinearization line = new FifoLinearization(calls, enqueue, dequeue, last);
    int[] lastFree = lastFree();
    for (int call = 0; call < value.length && isSeen(call); call++) {
      if (isEmpty(call)) {
        line.empty(call, lastFree[returned(call) - 1]);
      }
    }
    return line.order();
  }
}
