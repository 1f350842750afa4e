package minos.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import minos.bytes.MalformedBytesException;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Member;
import minos.raft.Membership;
import minos.raft.MembershipCodec;
import minos.raft.NodeId;

/**
 * Checks that membership changes happen one at a time, with overlapping majorities. Also checks
 * that a majority has every committed entry on disk. A server whose disk was replaced is a new
 * incarnation, which holds none of the entries on the old disk.
 */
public final class MembershipChecker {
  private final CommitChecker commitChecker;
  private final Map<ServerIncarnation, PersistentState> disksByIncarnation = new HashMap<>();
  private final Map<NodeId, PersistentState> currentDisks = new HashMap<>();
  private Optional<EntryId> committedMembershipEntry = Optional.empty();
  private Optional<Membership> committedMembership = Optional.empty();
  private long changeCount;

  public MembershipChecker(CommitChecker commitChecker) {
    this.commitChecker = commitChecker;
  }

  public void onStart(ServerIncarnation server, PersistentState disk) {
    disksByIncarnation.put(server, disk);
    currentDisks.put(server.id(), disk);
  }

  public static Membership decode(Entry entry) {
    try {
      return MembershipCodec.decode(entry.payload());
    } catch (MalformedBytesException e) {
      throw new PropertyViolationError("Log", entry + " " + e.getMessage());
    }
  }

  /** The sets that each need a majority: the voters and, in joint consensus, the old voters. */
  public static List<SortedSet<NodeId>> voterGroups(Membership membership) {
    return membership.isJoint()
        ? List.of(membership.voters(), membership.outgoing())
        : List.of(membership.voters());
  }

  /**
   * Whether the matching servers form a quorum; joint consensus needs a majority of both
   * configurations.
   */
  public static boolean hasQuorum(Membership membership, Predicate<NodeId> isIncluded) {
    return hasQuorum(membership.voters(), isIncluded)
        && (!membership.isJoint() || hasQuorum(membership.outgoing(), isIncluded));
  }

  private static boolean hasQuorum(SortedSet<NodeId> voters, Predicate<NodeId> isIncluded) {
    int count = 0;
    for (NodeId voter : voters) {
      count += isIncluded.test(voter) ? 1 : 0;
    }
    return 2 * count > voters.size();
  }

  /** Checks a membership that a leader appends to its log. */
  public void onChange(ObservedLog log, long commitIndex, Entry entry) {
    changeCount++;
    Membership before = log.membership();
    Membership after = decode(entry);
    PropertyViolationError.throwUnless(
        log.membershipIndex() <= commitIndex,
        "Membership changes must not overlap in time",
        before,
        after);
    // Voters may change only by entering joint consensus, where "outgoing" are the old voters.
    boolean entersJoint =
        !before.isJoint() && after.isJoint() && after.outgoing().equals(before.voters());
    boolean keepsOrDropsOutgoing = before.outgoing().equals(after.outgoing()) || !after.isJoint();
    boolean keepsVoters = before.voters().equals(after.voters()) && keepsOrDropsOutgoing;
    PropertyViolationError.throwUnless(
        entersJoint || keepsVoters || before.members().isEmpty(),
        "Old and new majorities must overlap",
        before,
        after);
    if (entersJoint) {
      Optional<EntryId> lastCommitted = log.idAt(commitIndex);
      PropertyViolationError.throwUnless(
          lastCommitted.isEmpty() || lastCommitted.get().term() == entry.term(),
          "A leader must commit an entry of its term before it changes the membership",
          entry.id(),
          "after",
          commitIndex);
      assertCaughtUp(log, before, after);
    }
  }

  /** Checks that each new voter has caught up to the index at which it joined as a learner. */
  private void assertCaughtUp(ObservedLog log, Membership before, Membership after) {
    SortedSet<NodeId> newVoters = new TreeSet<>(after.voters());
    newVoters.removeAll(before.voters());
    for (NodeId server : newVoters) {
      long joinIndex = log.joinIndex(server);
      PropertyViolationError.throwUnless(
          diskOf(before, server).map(disk -> disk.coversIndex(joinIndex)).orElse(false),
          "New voters must have caught up",
          server,
          "joined at",
          joinIndex);
    }
  }

  private Optional<PersistentState> diskOf(Membership membership, NodeId server) {
    long expectedIncarnation = membership.incarnationOf(server);
    return Optional.ofNullable(
        expectedIncarnation == Member.UNKNOWN_INCARNATION
            ? currentDisks.get(server)
            : disksByIncarnation.get(new ServerIncarnation(server, expectedIncarnation)));
  }

  private boolean hasOnDisk(Membership membership, NodeId server, EntryId id) {
    return diskOf(membership, server).map(disk -> disk.holds(id)).orElse(false);
  }

  /** Checks the first commit of an entry, given the log of the committing server. */
  public void onCommit(ObservedLog log, Entry entry) {
    Membership membership = log.membership();
    PropertyViolationError.throwUnless(
        hasQuorum(membership, voter -> hasOnDisk(membership, voter, entry.id())),
        "Committed entries must be durable on a majority",
        entry.id(),
        "under",
        membership);
    if (entry.kind() == Entry.Kind.MEMBERSHIP) {
      committedMembership = Optional.of(decode(entry));
      committedMembershipEntry = Optional.of(entry.id());
    }
  }

  /**
   * Checks that a majority of the current voters holds every committed entry. In joint consensus, a
   * majority of either the old or the new voters suffices.
   */
  public void assertAllDurable() {
    committedMembership.ifPresent(membership -> {
      for (CommitChecker.CommittedEntry committed : commitChecker.entries()) {
        boolean isDurable =
            voterGroups(membership).stream()
                .anyMatch(voters ->
                    hasQuorum(voters, voter -> hasOnDisk(membership, voter, committed.id())));
        PropertyViolationError.throwUnless(isDurable, "Durability", committed, "under", membership);
      }
    });
  }

  /** The latest committed membership. */
  public Optional<Membership> committedMembership() {
    return committedMembership;
  }

  /** The log entry that contains the latest committed membership. */
  public Optional<EntryId> committedMembershipEntry() {
    return committedMembershipEntry;
  }

  /** Whether the server's incarnation (disk id) matches the membership's, or none is recorded. */
  public static boolean matchesIncarnation(Membership membership, ServerIncarnation server) {
    long expectedIncarnation = membership.incarnationOf(server.id());
    return expectedIncarnation == Member.UNKNOWN_INCARNATION
        || expectedIncarnation == server.number();
  }

  /** The number of memberships that leaders have appended. */
  public long changeCount() {
    return changeCount;
  }
}
