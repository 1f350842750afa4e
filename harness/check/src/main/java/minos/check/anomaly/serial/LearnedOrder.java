package minos.check.anomaly.serial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Ordering constraints that {@link SerialOrderSearch} learns from dead ends. That search builds an order by <em>placing</em> (appending) one transaction at a time. At a dead end, it
 * proposes reversing each choice involved. This class picks the latest untried reversal, or
 * a random proposal if none is left. Few transactions are involved, so the random walk quickly
 * finds an order if any exists.
 */
final class LearnedOrder {
  /** What {@link #applyProposal} returns if nothing was proposed. */
  static final int NO_CHOICE = -2;

  /** Returned by {@link #applyProposal} if no placed transaction has to move. */
  private static final int NOT_PLACED = -1;

  private static final int NO_BLOCKER = -1;

  private final SplittableRandom random = new SplittableRandom(0);

  /** The learned predecessors of each transaction. */
  private final Map<Integer, Set<Integer>> predecessors = new HashMap<>();

  private final Set<Pair> triedPairs = new HashSet<>();
  private final List<Proposal> proposals = new ArrayList<>();

  /** The constraint that the first transaction precedes the second. */
  private record Pair(int first, int second) {}

  /**
   * A proposed change.
   *
   * @param constraint the constraint to add or remove
   * @param position the position of the second transaction; {@link #NOT_PLACED} to remove the
   *     constraint
   */
  private record Proposal(Pair constraint, int position) {}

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
    return NO_BLOCKER;
  }

  /**
   * Proposes to undo the choice that made a transaction wait for a blocker.
   *
   * @param alternative a placed transaction to move after the waiting transaction; negative if none
   * @param position the alternative's position in the order
   */
  void propose(int transaction, int blocker, int alternative, int position) {
    boolean isBlockedByConstraint = predecessors.getOrDefault(transaction, Set.of()).contains(blocker);
    if (isBlockedByConstraint) {
      proposals.add(new Proposal(new Pair(blocker, transaction), NOT_PLACED));
    } else if (alternative >= 0) {
      proposals.add(new Proposal(new Pair(transaction, alternative), position));
    }
  }

  /** Applies one proposal, and returns the position from which the order must be rebuilt. */
  int applyProposal() {
    if (proposals.isEmpty()) {
      return NO_CHOICE;
    }
    Proposal choice = proposals.get(random.nextInt(proposals.size()));
    int latest = NOT_PLACED;
    for (Proposal change : proposals) {
      if (change.position > latest && !triedPairs.contains(change.constraint)) {
        choice = change;
        latest = change.position;
      }
    }
    proposals.clear();
    Pair constraint = choice.constraint;
    if (choice.position == NOT_PLACED) {
      predecessorsOf(constraint.second).remove(constraint.first);
    } else {
      triedPairs.add(constraint);
      predecessorsOf(constraint.second).add(constraint.first);
      predecessorsOf(constraint.first).remove(constraint.second);
    }
    return choice.position;
  }

  private Set<Integer> predecessorsOf(int transaction) {
    return predecessors.computeIfAbsent(transaction, none -> new HashSet<>());
  }
}
