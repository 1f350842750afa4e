package minos.check.anomaly.order;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * The justification for an edge (one transaction precedes another) that {@link OrderSearch}
 * inferred, or guessed in its backtracking search.
 *
 * @param guesses the indices of the guesses that the edge relies on
 * @param transactions the transactions involved, without duplicates
 * @param premises the reasons for other edges that this edge relies on
 */
record DependencyReason(
    BitSet guesses, List<Integer> transactions, List<DependencyReason> premises) {

  static DependencyReason guess(int guess) {
    BitSet guesses = new BitSet();
    guesses.set(guess);
    return new DependencyReason(guesses, /* transactions= */ List.of(), /* premises= */ List.of());
  }

  static DependencyReason of(List<Integer> transactions, List<DependencyReason> premises) {
    BitSet guesses = new BitSet();
    premises.forEach(premise -> guesses.or(premise.guesses));
    return new DependencyReason(guesses, transactions, premises);
  }

  /** A reason that relies on both this one and the other. */
  DependencyReason and(DependencyReason otherReason) {
    return of(/* transactions= */ List.of(), List.of(this, otherReason));
  }

  /** A copy without one of the guesses. */
  DependencyReason withoutGuess(int guess) {
    BitSet remaining = (BitSet) guesses.clone();
    remaining.clear(guess);
    return new DependencyReason(remaining, transactions, premises);
  }

  /** All transactions that the reason depends on, directly or indirectly. */
  Set<Integer> allTransactions() {
    Set<Integer> involved = new HashSet<>();
    Set<DependencyReason> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    List<DependencyReason> pending = new ArrayList<>(List.of(this));
    while (!pending.isEmpty()) {
      DependencyReason reason = pending.removeLast();
      if (visited.add(reason)) {
        involved.addAll(reason.transactions);
        pending.addAll(reason.premises);
      }
    }
    return involved;
  }
}
