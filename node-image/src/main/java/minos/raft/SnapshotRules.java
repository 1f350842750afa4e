package minos.raft;

/**
 * Raft's rules on snapshots and log compaction (Raft paper §7), one per method; a part of {@link
 * RaftRules}. Each default is the correct rule, which a planted flaw may override. A parameter that
 * the correct rule ignores is there for a flaw.
 */
public interface SnapshotRules {

  /**
   * The last included entry of a new snapshot: "the last included index is the index of the last
   * entry in the log that the snapshot replaces (the last entry the state machine had applied), and
   * the last included term is the term of this entry" (§7).
   */
  default EntryId lastIncluded(EntryId lastApplied, long currentTerm) {
    return lastApplied;
  }

  /**
   * Whether snapshots hold client sessions. They must: "In snapshotting, the entire current system
   * state is written to a snapshot" (§7), and the replies to earlier commands are a part of that
   * state (dissertation §6.3).
   */
  default boolean snapshotHoldsSessions() {
    return true;
  }

  /**
   * Whether the entries that a snapshot covers may be removed: the state "is written to a snapshot
   * on stable storage, then the entire log up to that point is discarded" (§7).
   */
  default boolean mayCompact(boolean snapshotDurable) {
    return snapshotDurable;
  }

  /**
   * The index to compact to once a snapshot is durable: "the entire log up to that point is
   * discarded" (§7), and no more.
   *
   * @param coveredIndex the snapshot's index, or less if entries are kept for slow followers
   */
  default long removesLogUpTo(long coveredIndex, long lastApplied) {
    return coveredIndex;
  }

  /**
   * The value of lastApplied after a restart. It is the snapshot's last index, since the snapshot
   * "replaces all log entries" up to there (§7). Anything lower would break "lastApplied increases
   * monotonically" (figure 2).
   *
   * @param base the last compacted index; at most {@code snapshotIndex}
   */
  default long lastAppliedAtStart(long snapshotIndex, long base) {
    return snapshotIndex;
  }

  /**
   * Whether a follower needs a snapshot: "This happens when the leader has already discarded the
   * next log entry that it needs to send" (§7), even if the leader has no newer entries to send.
   *
   * @param base the leader's last compacted index
   */
  default boolean needsSnapshot(long nextIndex, long base, long lastIndex) {
    return nextIndex <= base;
  }

  /**
   * Whether unacknowledged chunks of a snapshot are sent again: "Servers retry RPCs if they do not
   * receive a response in a timely manner" (§5.1).
   */
  default boolean retriesChunks() {
    return true;
  }

  /**
   * Whether a follower stores a chunk. "Write data into snapshot file at given offset" (figure 13):
   * each chunk once, in order, and undamaged.
   *
   * @param expected the next offset that the follower needs
   */
  default boolean isNextChunk(long offset, long expected, boolean intact) {
    return offset == expected && intact;
  }

  /**
   * The membership after a snapshot was installed: a server resets its state "using snapshot
   * contents (and load snapshot's cluster configuration)" (figure 13).
   *
   * @param previous the membership before the snapshot was installed
   */
  default Membership membershipInstalled(Membership fromSnapshot, Membership previous) {
    return fromSnapshot;
  }

  /**
   * Whether a follower that installs a snapshot keeps its later entries: "If existing log entry has
   * same index and term as snapshot's last included entry, retain log entries following it"; else
   * "discard the entire log" (figure 13).
   */
  default boolean retainsRest(boolean holdsLastIncluded) {
    return holdsLastIncluded;
  }
}
