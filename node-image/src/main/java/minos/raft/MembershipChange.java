package minos.raft;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An idempotent membership change that an operator requests.
 *
 * @param voters servers to add as voters, with their addresses; for an existing member, its new
 *     address
 * @param learners servers to add as learners, with their addresses
 * @param leaving servers to remove
 */
public record MembershipChange(
    SortedMap<NodeId, String> voters,
    SortedMap<NodeId, String> learners,
    SortedSet<NodeId> leaving) {

  public MembershipChange {
    voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
    learners = Collections.unmodifiableSortedMap(new TreeMap<>(learners));
    leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
  }

  public static MembershipChange add(NodeId server, String address) {
    return new MembershipChange(
        new TreeMap<>(Map.of(server, address)), new TreeMap<>(), new TreeSet<>());
  }

  public static MembershipChange addLearner(NodeId server, String address) {
    return new MembershipChange(
        new TreeMap<>(), new TreeMap<>(Map.of(server, address)), new TreeSet<>());
  }

  public static MembershipChange remove(NodeId server) {
    return new MembershipChange(new TreeMap<>(), new TreeMap<>(), new TreeSet<>(List.of(server)));
  }

  /** Combines two changes into one. */
  public MembershipChange and(MembershipChange other) {
    SortedMap<NodeId, String> allVoters = new TreeMap<>(voters);
    allVoters.putAll(other.voters);
    SortedMap<NodeId, String> allLearners = new TreeMap<>(learners);
    allLearners.putAll(other.learners);
    SortedSet<NodeId> allLeaving = new TreeSet<>(leaving);
    allLeaving.addAll(other.leaving);
    return new MembershipChange(allVoters, allLearners, allLeaving);
  }

  /** Why this change is impossible, in one line for the operator; empty if it is possible. */
  Optional<String> whyInvalid(Membership current) {
    if (voters.isEmpty() && learners.isEmpty() && leaving.isEmpty()) {
      return Optional.of("the membership change names no server");
    }
    for (NodeId server : leaving) {
      if (voters.containsKey(server) || learners.containsKey(server)) {
        return Optional.of(server + " cannot be added and removed in one change; remove it first");
      }
    }
    for (NodeId server : learners.keySet()) {
      if (current.isVoter(server) || voters.containsKey(server)) {
        return Optional.of(server + " is a voter; remove it before you add it as a learner");
      }
    }
    boolean leavesNoVoters = voters.isEmpty() && leaving.containsAll(current.voters());
    return leavesNoVoters ? Optional.of("the cluster would have no voters") : Optional.empty();
  }

  /** The membership once this change is complete. */
  Membership applyTo(Membership current) {
    SortedSet<NodeId> goalVoters = new TreeSet<>(current.voters());
    goalVoters.addAll(voters.keySet());
    goalVoters.removeAll(leaving);
    SortedSet<NodeId> goalLearners = new TreeSet<>(current.learners());
    goalLearners.addAll(learners.keySet());
    goalLearners.removeAll(leaving);
    goalLearners.removeAll(goalVoters);
    return current.with(goalVoters, /* newOutgoing= */ new TreeSet<>(), goalLearners, addresses());
  }

  /** The addresses of all added servers. */
  SortedMap<NodeId, String> addresses() {
    SortedMap<NodeId, String> addresses = new TreeMap<>(learners);
    addresses.putAll(voters);
    return addresses;
  }
}
