package minos.check.anomaly.serial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Pairs of transactions that {@link SerialOrderSearch} must place in a certain order, because it
 * failed with the other one. After a failure it proposes all choices that contributed to it. The
 * latest one that was never changed is changed first; then any, at random: few transactions are
 * involved, so that a random walk soon finds an order if there is one.
 */
final class LearnedOrder {
  /** What {@link #choose} returns if nothing was proposed. */
  static final int NO_CHOICE = -2;

  /** What {@link #choose} returns if nothing that is already placed has to change. */
  private static final int NOT_PLACED = -1;

  private final SplittableRandom random = new SplittableRandom(0);

  /** For some transactions, others that must come before them. */
  private final Map<Integer, Set<Integer>> before = new HashMap<>();

  private final Set<Pair> changed = new HashSet<>();
  private final List<Change> proposed = new ArrayList<>();

  private record Pair(int first, int second) {}

  /**
   * @param order that is to hold from now on
   * @param place of the second transaction; {@link #NOT_PLACED} if the order is only forgotten
   */
  private record Change(Pair order, int place) {}

  /**
   * A transaction that is not placed, but must come before another one; negative if there is none.
   *
   * @param places of all transactions; negative if they have none
   */
  int blocker(int transaction, int[] places) {
    if (!before.isEmpty()) {
      for (int other : before.getOrDefault(transaction, Set.of())) {
        if (places[other] < 0) {
          return other;
        }
      }
    }
    return NOT_PLACED;
  }

  /**
   * Proposes to change the reason why a transaction waited for a blocker.
   *
   * @param alternative a transaction that it could come before instead; negative if there is none
   * @param place of the alternative in the order
   */
  void propose(int transaction, int blocker, int alternative, int place) {
    if (before.getOrDefault(transaction, Set.of()).contains(blocker)) {
      proposed.add(new Change(new Pair(blocker, transaction), NOT_PLACED));
    } else if (alternative >= 0) {
      proposed.add(new Change(new Pair(transaction, alternative), place));
    }
  }

  /** Makes one of the proposed changes, and returns from which place on the order is wrong. */
  int choose() {
    if (proposed.isEmpty()) {
      return NO_CHOICE;
    }
    Change choice = proposed.get(random.nextInt(proposed.size()));
    int latest = NOT_PLACED;
    for (Change change : proposed) {
      if (change.place > latest && !changed.contains(change.order)) {
        choice = change;
        latest = change.place;
      }
    }
    proposed.clear();
    Pair order = choice.order;
    if (choice.place == NOT_PLACED) {
      earlier(order.second).remove(order.first);
    } else {
      changed.add(order);
      earlier(order.second).add(order.first);
      earlier(order.first).remove(order.second);
    }
    return choice.place;
  }

  private Set<Integer> earlier(int transaction) {
    return before.computeIfAbsent(transaction, none -> new HashSet<>());
  }
}
