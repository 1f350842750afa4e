package minos.check.anomaly.serial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Ordering constraints that {@link SerialOrderSearch} learns from dead ends. That search builds an
 * order by <em>placing</em> (appending) one transaction at a time. At a dead end, the search
 * proposes to reverse each ordering choice that led there. This class picks the untried reversal
 * that is latest in the order, or a random one if all were tried. Few transactions are involved, so
 * these random picks quickly find an order if any exists.
 */
final class LearnedOrder {
  /** What {@link #applyProposal} returns if nothing was proposed. */
  static final int NO_PROPOSAL = -2;

  /** The position of a proposal that removes a constraint, so no placed transaction has to move. */
  private static final int NO_POSITION = -1;

  private static final int NO_BLOCKER = -1;

  private final SplittableRandom random = new SplittableRandom(0);

  /** The learned predecessors of each transaction. */
  private final Map<Integer, Set<Integer>> predecessors = new HashMap<>();

  private final Set<Precedence> triedConstraints = new HashSet<>();
  private final List<Proposal> proposals = new ArrayList<>();

  /** The constraint that the first transaction precedes the second. */
  private record Precedence(int first, int second) {}

  /**
   * A proposed change.
   *
   * @param constraint the constraint to add or remove
   * @param position the position of the second transaction; {@link #NO_POSITION} to remove the
   *     constraint
   */
  private record Proposal(Precedence constraint, int position) {}

  /**
   * An unplaced transaction that must precede the given one; negative if there is none.
   *
   * @param positions the position of each transaction; negative if unplaced
   */
  int unplacedPredecessor(int transaction, int[] positions) {
    if (!predecessors.isEmpty()) {
      for (int predecessor : predecessors.getOrDefault(transaction, Set.of())) {
        if (positions[predecessor] < 0) {
          return predecessor;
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
  void proposeReordering(int transaction, int blocker, int alternative, int position) {
    boolean isBlockedByConstraint =
        predecessors.getOrDefault(transaction, Set.of()).contains(blocker);
    if (isBlockedByConstraint) {
      proposals.add(new Proposal(new Precedence(blocker, transaction), NO_POSITION));
    } else if (alternative >= 0) {
      proposals.add(new Proposal(new Precedence(transaction, alternative), position));
    }
  }

  /** Applies one proposal; returns the position to rebuild the order from, negative if none. */
  int applyProposal() {
    if (proposals.isEmpty()) {
      return NO_PROPOSAL;
    }
    Proposal chosen = proposals.get(random.nextInt(proposals.size()));
    int latestPosition = NO_POSITION;
    for (Proposal proposal : proposals) {
      if (proposal.position > latestPosition && !triedConstraints.contains(proposal.constraint)) {
        chosen = proposal;
        latestPosition = proposal.position;
      }
    }
    proposals.clear();
    Precedence constraint = chosen.constraint;
    boolean isRemoval = chosen.position == NO_POSITION;
    if (isRemoval) {
      predecessorsOf(constraint.second).remove(constraint.first);
    } else {
      triedConstraints.add(constraint);
      predecessorsOf(constraint.second).add(constraint.first);
      predecessorsOf(constraint.first).remove(constraint.second);
    }
    return chosen.position;
  }

  private Set<Integer> predecessorsOf(int transaction) {
    return predecessors.computeIfAbsent(transaction, none -> new HashSet<>());
  }
}
