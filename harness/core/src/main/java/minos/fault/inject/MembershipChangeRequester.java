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
  private static final int ATTEMPTS_MAX = 4;

  Members members() throws FaultNotInjected {
    return cluster
        .members()
        .orElseThrow(() -> new FaultNotInjected("the members of this cluster cannot be changed"));
  }

  /** Describes the current voters; empty if no leader answers even after several requests. */
  Optional<String> describeVoters() throws FaultNotInjected {
    Members members = members();
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      try {
        return Optional.of("voters " + members.voters());
      } catch (FaultNotInjected e) {
        // a leader may be elected soon
      }
    }
    return Optional.empty();
  }

  /**
   * Repeats a request until the voters satisfy a condition.
   *
   * @return a description of the resulting voters
   * @throws FaultNotInjected if the condition is not met after several attempts
   */
  String requestUntil(Wish request, Predicate<SortedSet<String>> condition)
      throws FaultNotInjected {
    FaultNotInjected lastFailure =
        new FaultNotInjected("no server was asked to change the membership");
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      try {
        SortedSet<String> voters = members().voters();
        if (condition.test(voters)) {
          return "voters " + voters;
        }
        List<String> responses = members().ask(List.of(request));
        // Thrown only if the condition still does not hold after the last attempt.
        lastFailure = new FaultNotInjected(String.join("; ", responses));
      } catch (FaultNotInjected e) {
        lastFailure = e;
      }
    }
    if (condition.test(members().voters())) {
      return "voters " + members().voters();
    }
    throw lastFailure;
  }
}
