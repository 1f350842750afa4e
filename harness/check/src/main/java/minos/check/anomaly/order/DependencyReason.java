package minos.check.anomaly.order;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * The reason for a dependency that does not follow directly from the reads.
 *
 * @param guesses of the search, by number
 * @param transactions that show it, without duplicates
 * @param others further reasons that it relies on
 */
record DependencyReason(BitSet guesses, List<Integer> transactions, List<DependencyReason> others) {

  static DependencyReason guess(int guess) {
    BitSet guesses = new BitSet();
    guesses.set(guess);
    return new DependencyReason(guesses, List.of(), List.of());
  }

  static DependencyReason of(List<Integer> transactions, List<DependencyReason> others) {
    BitSet guesses = new BitSet();
    others.forEach(other -> guesses.or(other.guesses));
    return new DependencyReason(guesses, transactions, others);
  }

  /** A copy without one of the assumptions. */
  DependencyReason without(int guess) {
    BitSet less = (BitSet) guesses.clone();
    less.clear(guess);
    return new DependencyReason(less, transactions, others);
  }

  /** All transactions that the reason depends on, directly or indirectly. */
  Set<Integer> involved() {
    Set<Integer> involved = new HashSet<>();
    Set<DependencyReason> known = Collections.newSetFromMap(new IdentityHashMap<>());
    List<DependencyReason> open = new ArrayList<>(List.of(this));
    while (!open.isEmpty()) {
      DependencyReason cause = open.removeLast();
      if (known.add(cause)) {
        involved.addAll(cause.transactions);
        open.addAll(cause.others);
      }
    }
    return involved;
  }
}
