package minos.check.anomaly.serial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Ordering constraints that {@link SerialOrderSearch} has learned because the opposite order
 * failed. After a failure, the search proposes to reverse each contributing choice. This class
 * reverses the latest choice not reversed before, or else a random choice: few transactions are
 * involved, so a random walk soon finds an order if one exists.
 */
final class LearnedOrder {
  /** What {@link #applyProposal} returns if nothing was proposed. */
  static final int NO_CHOICE = -2;

  /** What {@link #applyProposal} returns if nothing that is already placed has to change. */
  private static final int NOT_PLACED = -1;

  private final SplittableRandom random = new SplittableRandom(0);

  /** For some transactions, others that must come before them. */
  private final Map<Integer, Set<Integer>> predecessors = new HashMap<>();

  private final Set<Pair> triedPairs = new HashSet<>();
  private final List<Proposal> proposals = new ArrayList<>();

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
      proposals.add(new Proposal(new Pair(blocker, transaction), NOT_PLACED));
    } else if (alternative >= 0) {
      proposals.add(new Proposal(new Pair(transaction, alternative), position));
    }
  }

  /**
   * Applies one of the proposed changes, and returns the first position at which the order is now
   * wrong.
   */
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
