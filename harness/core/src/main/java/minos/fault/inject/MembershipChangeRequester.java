package minos.fault.inject;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Members.Wish;

/** Requests membership changes until the voters are as required. */
record MembershipChangeRequester(Cluster cluster) {
  private static final int TRIES = 4;

  Members members() throws FaultNotInjected {
    return cluster
        .members()
        .orElseThrow(() -> new FaultNotInjected("the members of this cluster cannot be changed"));
  }

  /** Describes the current voters; empty if no leader answers even after several requests. */
  Optional<String> votersInWords() throws FaultNotInjected {
    Members members = members();
    for (int i = 0; i < TRIES; i++) {
      try {
        return Optional.of("voters " + members.voters());
      } catch (FaultNotInjected e) {
        // a leader may be elected soon
      }
    }
    return Optional.empty();
  }

  /**
   * @return the voters then, in words
   * @throws FaultNotInjected if they are never reached
   */
  String requestUntil(Wish wish, Predicate<SortedSet<String>> reached) throws FaultNotInjected {
    FaultNotInjected last = new FaultNotInjected("no server was asked to change the membership");
    for (int i = 0; i < TRIES; i++) {
      try {
        SortedSet<String> voters = members().voters();
        if (reached.test(voters)) {
          return "voters " + voters;
        }
        last = new FaultNotInjected(String.join("; ", members().ask(List.of(wish))));
      } catch (FaultNotInjected e) {
        last = e;
      }
    }
    if (reached.test(members().voters())) {
      return "voters " + members().voters();
    }
    throw last;
  }
}
