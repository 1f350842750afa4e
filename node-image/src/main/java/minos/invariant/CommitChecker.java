package minos.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import minos.bytes.MalformedBytesException;
import minos.kv.Reply;
import minos.kv.TimestampedCommand;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.SnapshotMetadata;

/**
 * Checks that all servers commit the same entries, give the same replies and have equal states.
 * Also checks that reads see all earlier acknowledged writes.
 */
public final class CommitChecker {
  /**
   * A committed entry.
   *
   * @param term the term in which it was first committed
   */
  public record CommittedEntry(EntryId id, long term) {}

  /** The number of entries between state comparisons, since digests are expensive. */
  private static final int DIGEST_INTERVAL = 32;

  private static final long UNKNOWN_DIGEST = 0;

  // These three lists have an element for each committed entry, at its log index minus 1.
  private final List<CommittedEntry> entries = new ArrayList<>();
  private final List<Optional<Reply>> expectedReplies = new ArrayList<>();
  private final List<Long> digests = new ArrayList<>();
  private final StoreModel model;
  private long acknowledgedIndex;
  private long installedSnapshotCount;

  public CommitChecker(StoreModel model) {
    this.model = model;
  }

  public List<CommittedEntry> entries() {
    return entries;
  }

  /**
   * Checks an entry that a server has committed.
   *
   * @return whether this is its first commit
   */
  public boolean recordCommit(Entry entry, long term) {
    int index = (int) entry.index();
    if (index <= entries.size()) {
      EntryId expected = entries.get(index - 1).id();
      PropertyViolationError.throwUnless(
          expected.equals(entry.id()), "State Machine Safety", expected, entry);
      return false;
    }
    PropertyViolationError.throwUnless(
        index == entries.size() + 1, "Commit", "entries are missing before", entry);
    entries.add(new CommittedEntry(entry.id(), term));
    expectedReplies.add(
        entry.kind() == Entry.Kind.COMMAND
            ? Optional.of(model.apply(entry.index(), decodeCommand(entry.payload())))
            : Optional.empty());
    digests.add(entry.index() % DIGEST_INTERVAL == 0 ? model.digest() : UNKNOWN_DIGEST);
    return true;
  }

  public static TimestampedCommand decodeCommand(Payload payload) {
    try {
      return TimestampedCommand.decode(payload);
    } catch (MalformedBytesException e) {
      throw new PropertyViolationError("Log", payload + " " + e.getMessage());
    }
  }

  /** Compares a server's reply, and at intervals the hash of its state, with the model's. */
  public void onReply(NodeId server, Entry entry, Reply reply, LongSupplier digest) {
    int position = (int) entry.index() - 1;
    PropertyViolationError.throwUnless(
        expectedReplies.get(position).equals(Optional.of(reply)),
        "Exactly once",
        entry,
        reply,
        expectedReplies.get(position));
    if (entry.index() % DIGEST_INTERVAL == 0) {
      compareStates(server, entry.index(), digest.getAsLong());
    }
  }

  /** Checks the state that a server begins to write as a snapshot. */
  public void onSnapshot(NodeId server, SnapshotMetadata snapshot, long digest) {
    boolean committed =
        snapshot.index() <= entries.size()
            && entries.get((int) snapshot.index() - 1).id().equals(snapshot.last());
    PropertyViolationError.throwUnless(
        committed,
        "Snapshots",
        server,
        "has a snapshot up to the uncommitted entry",
        snapshot.last());
    compareStates(server, snapshot.index(), digest);
  }

  /** Records that a server has replaced its state by a leader's snapshot. */
  public void onSnapshotInstalled(NodeId server, SnapshotMetadata snapshot, long digest) {
    installedSnapshotCount++;
    onSnapshot(server, snapshot, digest);
  }

  private void compareStates(NodeId server, long index, long digest) {
    int position = (int) index - 1;
    long expected = digests.get(position);
    digests.set(position, digest); // if it was unknown, later servers must match this one
    PropertyViolationError.throwUnless(
        expected == UNKNOWN_DIGEST || expected == digest, "Equal states", server, index);
  }

  /** The number of leaders' snapshots that servers have installed. */
  public long installedSnapshotCount() {
    return installedSnapshotCount;
  }

  /** Records that a client was answered for the entry at this index. */
  public void onAcknowledged(long index) {
    acknowledgedIndex = Math.max(acknowledgedIndex, index);
  }

  /** The highest acknowledged index, which every read that begins now must see. */
  public long acknowledgedIndex() {
    return acknowledgedIndex;
  }

  /**
   * Checks the read index, not the value, since a stale read may return the right value by luck.
   *
   * @param minReadIndex the {@link #acknowledgedIndex} when the read began
   * @param appliedIndex the last entry that the read saw, which later reads must see, too
   */
  public void onRead(NodeId server, long minReadIndex, long readIndex, long appliedIndex) {
    PropertyViolationError.throwUnless(
        readIndex >= minReadIndex, "Reads", server, "read at", readIndex, "after", minReadIndex);
    acknowledgedIndex = Math.max(acknowledgedIndex, appliedIndex);
  }
}
