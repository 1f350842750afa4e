package minos.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * Decides whether a majority of the voters agrees. During a membership change this needs a majority
 * of the old and one of the new voters (§6).
 */
final class Quorum {
  private final List<NodeId[]> voters = new ArrayList<>();

  /**
   * The servers whose copies count for commits: the voters, unless {@link RaftRules} are flawed.
   */
  private final List<NodeId[]> holders = new ArrayList<>();

  private final RaftRules rules;
  private final NodeId self;
  private final Predicate<NodeId> reachable;

  /**
   * @param reachable whether the leader has heard from a server recently; true on servers that do
   *     not lead
   */
  Quorum(Membership membership, RaftRules rules, NodeId self, Predicate<NodeId> reachable) {
    this.rules = rules;
    this.self = self;
    this.reachable = reachable;
    for (SortedSet<NodeId> set : rules.voterGroups(membership.voters(), membership.outgoing())) {
      voters.add(set.toArray(NodeId[]::new));
      SortedSet<NodeId> holding = new TreeSet<>(set);
      if (!membership.learners().isEmpty() && rules.countsLearners()) {
        holding.addAll(membership.learners());
      }
      holders.add(holding.toArray(NodeId[]::new));
    }
  }

  /**
   * Whether these votes win an election.
   *
   * @param votes how many votes of a server count
   */
  boolean elects(ToIntFunction<NodeId> votes) {
    for (NodeId[] set : voters) {
      int sum = 0;
      for (NodeId voter : set) {
        sum += votes.applyAsInt(voter);
      }
      if (sum < quorum(set)) {
        return false;
      }
    }
    return true;
  }

  /** Whether these servers' answers prove that this server still leads. */
  boolean confirms(Predicate<NodeId> confirming) {
    for (NodeId[] set : holders) {
      if (!rules.isConfirmedLeader(count(set, confirming), quorum(set))) {
        return false;
      }
    }
    return true;
  }

  /**
   * The highest value that a majority has reached.
   *
   * @param selfTimes how often this server itself counts if it is a voter
   */
  long highestReached(int selfTimes, ToLongFunction<NodeId> value) {
    long highest = Long.MAX_VALUE;
    for (NodeId[] set : holders) {
      highest = Math.min(highest, highestReached(set, selfTimes, value));
    }
    return highest;
  }

  private long highestReached(NodeId[] set, int selfTimes, ToLongFunction<NodeId> value) {
    long[] values = new long[set.length + selfTimes];
    int count = 0;
    for (NodeId voter : set) {
      int times = voter.equals(self) ? selfTimes : 1;
      Arrays.fill(values, count, count + times, value.applyAsLong(voter));
      count += times;
    }
    int quorum = quorum(set);
    Assertion.atMost(quorum, count, "a quorum must not be larger than the cluster");
    Arrays.sort(values, 0, count);
    return values[count - quorum];
  }

  private int quorum(NodeId[] set) {
    return rules.quorum(set.length, count(set, reachable));
  }

  private static int count(NodeId[] set, Predicate<NodeId> which) {
    int count = 0;
    for (NodeId voter : set) {
      if (which.test(voter)) {
        count++;
      }
    }
    return count;
  }
}
