package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import minos.bytes.MalformedBytesException;

/**
 * The memberships in the log, in log order. The first is the initial membership (index 0) or the
 * membership of a snapshot.
 */
final class MembershipHistory {
  private record IndexedMembership(long index, Membership membership) {}

  private final List<IndexedMembership> memberships = new ArrayList<>();
  private final RaftRules rules;

  /**
   * Creates a history with one membership.
   *
   * @param index the snapshot's last index; 0 for an initial membership
   */
  MembershipHistory(long index, Membership first, RaftRules rules) {
    this.rules = rules;
    memberships.add(new IndexedMembership(index, first));
  }

  /** Records an appended entry if it contains a membership. */
  void append(Entry entry) {
    if (entry.kind() == Entry.Kind.MEMBERSHIP) {
      Assertion.above(
          entry.index(), latestMembershipIndex(), "memberships must be recorded in log order");
      memberships.add(new IndexedMembership(entry.index(), decode(entry)));
    }
  }

  /** Decodes a membership entry. Leaders encode these themselves, so a failure is a bug. */
  private static Membership decode(Entry entry) {
    try {
      return MembershipCodec.decode(entry.payload());
    } catch (MalformedBytesException e) {
      throw new InvariantViolationException(entry.id() + " is not a membership: " + e.getMessage());
    }
  }

  /**
   * Removes the memberships from this index on, so the server falls back to the previous one (Raft
   * paper, §6).
   */
  void truncateFrom(long index) {
    while (latestMembershipIndex() >= index) {
      Assertion.that(
          memberships.size() > 1,
          "a committed membership must not be removed",
          index,
          latestMembershipIndex());
      memberships.removeLast();
    }
  }

  /**
   * Removes the memberships that a snapshot up to this index has replaced; keeps the one in effect
   * at that index.
   */
  void compactTo(long index) {
    while (memberships.size() > 1 && memberships.get(1).index() <= index) {
      memberships.removeFirst();
    }
  }

  /** Replaces the history by the membership of a snapshot. */
  void replaceBy(long index, Membership installed) {
    memberships.clear();
    memberships.add(new IndexedMembership(index, installed));
  }

  /** The index of the latest membership. */
  long latestMembershipIndex() {
    return memberships.getLast().index();
  }

  /**
   * The membership that the server uses: the latest one, unless a deliberate bug in the rules skips
   * it.
   */
  Membership current(long commitIndex) {
    int position = memberships.size() - 1;
    while (position > 0
        && !rules.usesMembershipAt(memberships.get(position).index(), commitIndex)) {
      position--;
    }
    return memberships.get(position).membership();
  }

  /** The membership in effect at this index, as a snapshot records it. */
  Membership at(long index) {
    IndexedMembership latest = memberships.getFirst();
    for (IndexedMembership next : memberships) {
      if (next.index() <= index) {
        latest = next;
      }
    }
    return latest.membership();
  }

  /** All members of the latest committed membership and of later ones. */
  SortedSet<NodeId> membersSince(long commitIndex) {
    SortedSet<NodeId> members = new TreeSet<>(at(commitIndex).all());
    for (IndexedMembership next : memberships) {
      if (next.index() > commitIndex) {
        members.addAll(next.membership().all());
      }
    }
    return members;
  }
}
