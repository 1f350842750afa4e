package minos.raft;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The members of the cluster (Raft paper §6). During a change, decisions need separate majorities
 * of the new and the old voters.
 *
 * @param voters servers whose majority elects leaders and commits entries
 * @param outgoing the old voters while a change is in progress (C-old,new of §6); otherwise empty
 * @param learners non-voting members (Ongaro's dissertation, §4.2.1)
 * @param members all of the above, with their addresses and incarnations (ids of their disks)
 */
public record Membership(
    SortedSet<NodeId> voters,
    SortedSet<NodeId> outgoing,
    SortedSet<NodeId> learners,
    SortedMap<NodeId, Member> members) {
  /** The membership of a joining server, before it hears from the cluster. */
  public static final Membership EMPTY = Membership.of(new TreeMap<>());

  public Membership {
    voters = sorted(voters);
    outgoing = sorted(outgoing);
    learners = sorted(learners);
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    SortedSet<NodeId> all = new TreeSet<>(voters);
    all.addAll(outgoing);
    all.addAll(learners);
    Assertion.that(members.keySet().equals(all), "the members must be the voters and learners");
    Assertion.that(!voters.isEmpty() || members.isEmpty(), "a cluster must have voters");
    Assertion.that(Collections.disjoint(voters, learners), "a voter must not be a learner");
  }

  /** Creates a membership without addresses and incarnations. */
  public Membership(
      SortedSet<NodeId> voters, SortedSet<NodeId> outgoing, SortedSet<NodeId> learners) {
    this(voters, outgoing, learners, placeholderMembers(voters, outgoing, learners));
  }

  /** Creates a non-joint membership without addresses and incarnations. */
  public static Membership of(Collection<NodeId> voters) {
    return new Membership(
        sorted(voters), Collections.emptySortedSet(), Collections.emptySortedSet());
  }

  /** Creates a non-joint membership without learners. */
  public static Membership of(Map<NodeId, Member> voters) {
    return new Membership(
        sorted(voters.keySet()),
        Collections.emptySortedSet(),
        Collections.emptySortedSet(),
        new TreeMap<>(voters));
  }

  public boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /** All members, voters and learners, in the order of their names. */
  public Set<NodeId> all() {
    return members.keySet();
  }

  /** Whether a server's vote counts, in the new or in the old configuration. */
  public boolean isVoter(NodeId server) {
    return voters.contains(server) || outgoing.contains(server);
  }

  /** Whether the incarnations of all members are known. */
  public boolean hasAllIncarnations() {
    for (Member member : members.values()) {
      if (member.incarnation() == Member.UNKNOWN_INCARNATION) {
        return false;
      }
    }
    return true;
  }

  /** The incarnation of a member; {@link Member#UNKNOWN_INCARNATION} if none is known. */
  public long incarnationOf(NodeId server) {
    Member member = members.get(server);
    return member == null ? Member.UNKNOWN_INCARNATION : member.incarnation();
  }

  /**
   * A copy with these voters and learners. Existing members keep their incarnations.
   *
   * @param addresses new or changed addresses; all others are kept
   */
  Membership with(
      SortedSet<NodeId> newVoters,
      SortedSet<NodeId> newOutgoing,
      SortedSet<NodeId> newLearners,
      SortedMap<NodeId, String> addresses) {
    SortedMap<NodeId, Member> newMembers = placeholderMembers(newVoters, newOutgoing, newLearners);
    newMembers.replaceAll((id, placeholder) -> {
      Member member = members.getOrDefault(id, placeholder);
      String address = addresses.getOrDefault(id, member.address());
      return new Member(address, member.incarnation());
    });
    return new Membership(newVoters, newOutgoing, newLearners, newMembers);
  }

  /** A copy with these incarnations for members that had none. */
  Membership withIncarnations(SortedMap<NodeId, Long> incarnations) {
    SortedMap<NodeId, Member> newMembers = new TreeMap<>(members);
    newMembers.replaceAll((id, member) ->
        member.incarnation() == Member.UNKNOWN_INCARNATION
            ? new Member(
                member.address(), incarnations.getOrDefault(id, Member.UNKNOWN_INCARNATION))
            : member);
    return new Membership(voters, outgoing, learners, newMembers);
  }

  /**
   * Formats the membership for logs and messages: {@code voters n1 n2, before n1 n3, learners n4}.
   */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("voters").append(joinIds(voters));
    if (isJoint()) {
      text.append(", before").append(joinIds(outgoing));
    }
    if (!learners.isEmpty()) {
      text.append(", learners").append(joinIds(learners));
    }
    return text.toString();
  }

  private static String joinIds(SortedSet<NodeId> ids) {
    return ids.stream().map(id -> " " + id).collect(Collectors.joining());
  }

  private static SortedSet<NodeId> sorted(Collection<NodeId> ids) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(ids));
  }

  private static SortedMap<NodeId, Member> placeholderMembers(
      Collection<NodeId> voters, Collection<NodeId> outgoing, Collection<NodeId> learners) {
    SortedMap<NodeId, Member> members = new TreeMap<>();
    voters.forEach(id -> members.put(id, Member.withUnknownIncarnation("")));
    outgoing.forEach(id -> members.put(id, Member.withUnknownIncarnation("")));
    learners.forEach(id -> members.put(id, Member.withUnknownIncarnation("")));
    return members;
  }
}
