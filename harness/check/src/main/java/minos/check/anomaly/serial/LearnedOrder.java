package minos.check.anomaly.serial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Pairs of transactions that {@link SerialOrderSearch} must place in a certain order, because the
 * opposite order failed. After a failure, the search proposes all choices that contributed. The
 * latest choice that was never changed is changed first, otherwise a random one: few transactions
 * are involved, so a random walk soon finds an order if there is one.
 */
final class LearnedOrder {
  /** What {@link #applyProposal} returns if nothing was proposed. */
  static final int NO_CHOICE = -2;

  /** What {@link #applyProposal} returns if nothing that is already placed has to change. */
  private static final int NOT_PLACED = -1;

  private final SplittableRandom random = new SplittableRandom(0);

  /** For some transactions, others that must come before them. */
  private final Map<Integer, Set<Integer>> predecessors = new HashMap<>();

  private final Set<Pair> changed = new HashSet<>();
  private final List<Change> proposed = new ArrayList<>();

  private record Pair(int first, int second) {}

  /**
   * A proposed change.
   *
   * @param order the constraint to add or remove
   * @param position the position of the second transaction; {@link #NOT_PLACED} to remove the
   *     constraint
   */
  private record Change(Pair order, int position) {}

  /**
   * An unplaced transaction that must precede the given one; negative if there is none.
   *
   * @param positions the position of each transaction; negative if unplaced
   */
  int blocker(int transaction, int[] positions) {
    if (!predecessors.isEmpty()) {
      for (int other : predecessors.getOrDefault(transaction, Set.of())) {
        if (positions[other] < 0) {
          return other;
        }
      }
    }
    return NOT_PLACED;
  }

  /**
   * Proposes to undo the choice that made a transaction wait for a blocker.
   *
   * @param alternative a transaction that it could precede instead; negative if there is none
   * @param position the position of the alternative in the order
   */
  void propose(int transaction, int blocker, int alternative, int position) {
    if (predecessors.getOrDefault(transaction, Set.of()).contains(blocker)) {
      proposed.add(new Change(new Pair(blocker, transaction), NOT_PLACED));
    } else if (alternative >= 0) {
      proposed.add(new Change(new Pair(transaction, alternative), position));
    }
  }

  /**
   * Applies one of the proposed changes, and returns the first position at which the order is now
   * wrong.
   */
  int applyProposal() {
    if (proposed.isEmpty()) {
      return NO_CHOICE;
    }
    Change choice = proposed.get(random.nextInt(proposed.size()));
    int latest = NOT_PLACED;
    for (Change change : proposed) {
      if (change.position > latest && !changed.contains(change.order)) {
        choice = change;
        latest = change.position;
      }
    }
    proposed.clear();
    Pair order = choice.order;
    if (choice.position == NOT_PLACED) {
      predecessorsOf(order.second).remove(order.first);
    } else {
      changed.add(order);
      predecessorsOf(order.second).add(order.first);
      predecessorsOf(order.first).remove(order.second);
    }
    return choice.position;
  }

  private Set<Integer> predecessorsOf(int transaction) {
    return predecessors.computeIfAbsent(transaction, none -> new HashSet<>());
  }
}
