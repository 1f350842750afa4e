package minos.check.special.stack;

import java.util.Arrays;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;

/**
 * Checks a stack or priority queue with unique values. A take is a pop or dequeue. A take of
 * unknown outcome is called crashed, or unknown; it may have removed a value that no other take
 * returned. Tries matchings of crashed takes to values until one is linearizable. A rank is the
 * position of an event in the history; {@code lastRank} ends the prefix that is checked.
 */
abstract class PutAndTakeAlgorithm implements SpecializedAlgorithm {
  private static final int ATTEMPTS_MAX = 100;

  final DistinctValueCalls valueCalls;
  final int[] crashedTakes;

  PutAndTakeAlgorithm(DistinctValueCalls valueCalls) {
    this.valueCalls = valueCalls;
    crashedTakes = valueCalls.crashedTakes();
  }

  /** Creates a matcher that knows the deadline by which each value must be taken. */
  abstract CrashedTakeMatcher matcher(ValueLifetimes lifetimes);

  /**
   * Tries to linearize the calls under the current matching.
   *
   * @param includeUnknownTakes whether to include values that only a crashed take could have
   *     removed
   */
  abstract OrderAttempt attemptOrder(ValueLifetimes lifetimes, boolean includeUnknownTakes);

  /**
   * Whether the algorithm finds an order or a contradiction; otherwise the calls are left to the
   * general search.
   */
  boolean isConclusive() {
    int lastRank = calls().lastRank();
    return crashedTakes.length == 0
        || contradiction(lastRank).isPresent()
        || findOrder(lastRank).isPresent();
  }

  @Override
  public Calls calls() {
    return valueCalls.calls();
  }

  @Override
  public boolean observesState() {
    return valueCalls.observesState();
  }

  @Override
  public Discardable discardable(int rank) {
    return valueCalls.discardable(rank);
  }

  /**
   * {@inheritDoc}
   *
   * <p>For a prefix of the history, the matching may be inconclusive. The result then omits the
   * values with no known take.
   */
  @Override
  public int[] order(int lastRank) {
    return findOrder(lastRank)
        .or(() -> orderWithKnownTakesOnly(lastRank))
        .orElseThrow(() -> new IllegalStateException("contradictory calls have no order"));
  }

  private Optional<int[]> orderWithKnownTakesOnly(int lastRank) {
    return attemptOrder(
            new ValueLifetimes(valueCalls, lastRank).addLaterTakes(),
            /* includeUnknownTakes= */ false)
        .order();
  }

  /** A linearization; empty if none was found. */
  private Optional<int[]> findOrder(int lastRank) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, lastRank).addLaterTakes();
    if (crashedTakes.length == 0) {
      return attemptOrder(lifetimes, /* includeUnknownTakes= */ true).order();
    }
    CrashedTakeMatcher matcher = matcher(lifetimes);
    for (int attempts = 0; attempts < ATTEMPTS_MAX && matcher.tryAssign(); attempts++) {
      OrderAttempt attempt = attemptOrder(lifetimes, /* includeUnknownTakes= */ true);
      if (attempt.order().isPresent()) {
        return attempt.order();
      }
      boolean canRetry = matcher.tightenDeadline(attempt.blockingValues(), attempt.deadline());
      if (!canRetry) {
        break;
      }
    }
    return Optional.empty();
  }

  /**
   * The result of trying to linearize the calls on a stack or priority queue, after {@link
   * CrashedTakeMatcher} has guessed which value each crashed pop or dequeue (one of unknown
   * outcome) removed.
   *
   * @param order the linearization; empty if there is none with these guesses
   * @param blockingValues the values that prevent a linearization
   * @param deadline the event by which at least one blocking value must be removed
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record OrderAttempt(Optional<int[]> order, int[] blockingValues, int deadline) {
    static OrderAttempt succeeded(int[] order) {
      return new OrderAttempt(Optional.of(order), new int[0], 0);
    }

    static OrderAttempt failed(int[] blockingValues, int deadline) {
      return new OrderAttempt(Optional.empty(), blockingValues, deadline);
    }
  }

  /**
   * A Fenwick tree for suffix minima, with O(log n) updates and queries. Positions are mirrored,
   * which turns suffixes into the prefixes that such a tree supports.
   */
  static final class SuffixMinimum {
    private final int[] tree;

    SuffixMinimum(int positions) {
      tree = new int[positions + 1];
      Arrays.fill(tree, Integer.MAX_VALUE);
    }

    void add(int position, int number) {
      for (int node = tree.length - 1 - position; node < tree.length; node += node & -node) {
        tree[node] = Math.min(tree[node], number);
      }
    }

    /** The minimum at or after a position; {@link Integer#MAX_VALUE} if there is none. */
    int minimumFrom(int position) {
      int smallest = Integer.MAX_VALUE;
      for (int node = tree.length - 1 - position; node > 0; node -= node & -node) {
        smallest = Math.min(smallest, tree[node]);
      }
      return smallest;
    }
  }
}
