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
 * Decides whether a majority of the voters agrees. A membership change needs separate majorities of
 * the old and the new voters (Raft paper §6).
 */
final class Quorum {
  /** The groups of voters that each need a majority: one, or two during a membership change. */
  private final List<NodeId[]> electionGroups = new ArrayList<>();

  /** The same groups for commits, unless a planted flaw (a deliberate bug) adds the learners. */
  private final List<NodeId[]> commitGroups = new ArrayList<>();

  private final RaftRules rules;
  private final NodeId self;
  private final Predicate<NodeId> isReachable;

  /**
   * Creates the quorum rule for a membership.
   *
   * @param isReachable whether the leader has heard from a server recently; always true on
   *     non-leaders. Only a planted flaw lets it affect the size of a quorum
   */
  Quorum(Membership membership, RaftRules rules, NodeId self, Predicate<NodeId> isReachable) {
    this.rules = rules;
    this.self = self;
    this.isReachable = isReachable;
    for (SortedSet<NodeId> group : rules.voterGroups(membership.voters(), membership.outgoing())) {
      electionGroups.add(group.toArray(NodeId[]::new));
      SortedSet<NodeId> commitGroup = new TreeSet<>(group);
      if (!membership.learners().isEmpty() && rules.countsLearners()) {
        commitGroup.addAll(membership.learners());
      }
      commitGroups.add(commitGroup.toArray(NodeId[]::new));
    }
  }

  /**
   * Whether these votes win an election.
   *
   * @param votes how many votes each server has granted; 0 or 1 without a planted flaw
   */
  boolean winsElection(ToIntFunction<NodeId> votes) {
    for (NodeId[] group : electionGroups) {
      int sum = 0;
      for (NodeId voter : group) {
        sum += votes.applyAsInt(voter);
      }
      if (sum < quorumSize(group)) {
        return false;
      }
    }
    return true;
  }

  /** Whether these servers' answers prove that this server still leads. */
  boolean confirmsLeadership(Predicate<NodeId> hasConfirmed) {
    for (NodeId[] group : commitGroups) {
      if (!rules.isConfirmedLeader(count(group, hasConfirmed), quorumSize(group))) {
        return false;
      }
    }
    return true;
  }

  /**
   * The highest value, such as a matchIndex, that a majority has reached. For the values 3, 5 and
   * 9, it is 5.
   *
   * @param selfWeight how many times this server counts, if it is a voter; 1 without a planted flaw
   */
  long majorityValue(int selfWeight, ToLongFunction<NodeId> valueOf) {
    long reachedInAllGroups = Long.MAX_VALUE;
    for (NodeId[] group : commitGroups) {
      reachedInAllGroups = Math.min(reachedInAllGroups, majorityValue(group, selfWeight, valueOf));
    }
    return reachedInAllGroups;
  }

  private long majorityValue(NodeId[] group, int selfWeight, ToLongFunction<NodeId> valueOf) {
    long[] values = new long[group.length + selfWeight];
    int count = 0;
    for (NodeId voter : group) {
      int weight = voter.equals(self) ? selfWeight : 1;
      Arrays.fill(values, count, count + weight, valueOf.applyAsLong(voter));
      count += weight;
    }
    int quorumSize = quorumSize(group);
    Assertion.atMost(quorumSize, count, "a quorum must not be larger than the cluster");
    Arrays.sort(values, 0, count);
    return values[count - quorumSize];
  }

  private int quorumSize(NodeId[] group) {
    return rules.quorum(group.length, count(group, isReachable));
  }

  private static int count(NodeId[] group, Predicate<NodeId> isIncluded) {
    int count = 0;
    for (NodeId voter : group) {
      if (isIncluded.test(voter)) {
        count++;
      }
    }
    return count;
  }
}
