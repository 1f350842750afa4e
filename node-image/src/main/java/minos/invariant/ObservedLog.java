package minos.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RecoveredState;
import minos.raft.SnapshotMetadata;

/** A server's log as the invariant checker has observed it. */
final class ObservedLog {
  /**
   * A membership and its index in the log.
   *
   * @param index 0 for the initial membership; for one from a snapshot, the snapshot's last index
   */
  private record IndexedMembership(long index, Membership membership) {}

  private final List<Entry> entries;
  private final List<IndexedMembership> memberships = new ArrayList<>();

  /** The last entry removed by compaction. */
  private EntryId base;

  /**
   * Creates a server's recovered log. If the entry before the first is unknown, treats the first
   * entry as compacted.
   */
  ObservedLog(RecoveredState recovered, Membership initial) {
    EntryId lastInSnapshot = recovered.snapshot().map(SnapshotMetadata::last).orElse(EntryId.NONE);
    memberships.add(
        new IndexedMembership(
            lastInSnapshot.index(),
            recovered.snapshot().map(SnapshotMetadata::membership).orElse(initial)));
    entries = new ArrayList<>(recovered.log());
    entries.stream()
        .filter(entry -> entry.index() > lastInSnapshot.index())
        .forEach(this::trackMembership);
    long firstIndex = entries.isEmpty() ? lastInSnapshot.index() + 1 : entries.getFirst().index();
    if (firstIndex == 1) {
      base = EntryId.NONE;
    } else if (firstIndex == lastInSnapshot.index() + 1) {
      base = lastInSnapshot;
    } else {
      base = entries.removeFirst().id();
    }
  }

  private void trackMembership(Entry entry) {
    if (entry.kind() == Entry.Kind.MEMBERSHIP) {
      memberships.add(new IndexedMembership(entry.index(), MembershipChecker.decode(entry)));
    }
  }

  long lastIndex() {
    return base.index() + entries.size();
  }

  EntryId last() {
    return entries.isEmpty() ? base : entries.getLast().id();
  }

  /** The latest membership in this log, committed or not. */
  Membership membership() {
    return memberships.getLast().membership();
  }

  /**
   * Whether {@code claimed} equals the latest membership in the log. If so, the log keeps that
   * instance, so that the next comparison is fast.
   */
  boolean isLatestMembership(Membership claimed) {
    IndexedMembership latest = memberships.getLast();
    boolean equal = claimed.equals(latest.membership());
    if (equal) {
      memberships.set(memberships.size() - 1, new IndexedMembership(latest.index(), claimed));
    }
    return equal;
  }

  long membershipIndex() {
    return memberships.getLast().index();
  }

  /** The index at which the server last joined, as far as this log shows. */
  long joinIndex(NodeId server) {
    long joinIndex = memberships.getLast().index();
    for (IndexedMembership indexed : memberships.reversed()) {
      if (!indexed.membership().members().containsKey(server)) {
        break;
      }
      joinIndex = indexed.index();
    }
    return joinIndex;
  }

  void add(Entry entry) {
    entries.add(entry);
    trackMembership(entry);
  }

  void truncateFrom(long index) {
    PropertyViolationError.throwUnless(
        index > base.index(), "Log", "truncated at", index, "before", base);
    entries.subList((int) (index - base.index()) - 1, entries.size()).clear();
    while (memberships.size() > 1 && memberships.getLast().index() >= index) {
      memberships.removeLast();
    }
  }

  void compactTo(EntryId upTo) {
    PropertyViolationError.throwUnless(
        holds(upTo), "Compaction", "up to", upTo, "which the log does not contain");
    entries.subList(0, (int) (upTo.index() - base.index())).clear();
    base = upTo;
  }

  /** Replaces the whole log by a snapshot. */
  void reset(EntryId lastIncluded, Membership membership) {
    entries.clear();
    base = lastIncluded;
    memberships.clear();
    memberships.add(new IndexedMembership(lastIncluded.index(), membership));
  }

  /** Whether the log contains this entry, or contained it before a snapshot replaced it. */
  boolean holds(EntryId id) {
    return id.index() < base.index() || id.equals(base) || idAt(id.index()).equals(Optional.of(id));
  }

  /** The id of the entry at this index. */
  Optional<EntryId> idAt(long index) {
    long position = index - base.index() - 1;
    return position >= 0 && position < entries.size()
        ? Optional.of(entries.get((int) position).id())
        : Optional.empty();
  }
}
