package minos.raft;

/**
 * Rules on what a server may do with its disk, one per method; a part of {@link RaftRules}. All
 * follow from "Persistent state on all servers (Updated on stable storage before responding to
 * RPCs)" (figure 2 of the Raft paper). Each default is the correct rule, which a flaw (a bug
 * planted on purpose) may override.
 */
public interface StorageRules {
  /**
   * Term and vote after a restart: "currentTerm: latest term server has seen"; "votedFor" (figure
   * 2).
   *
   * @param lastLogTerm term of the last entry on the disk
   */
  default TermAndVote ballotAfterRestart(TermAndVote stored, long lastLogTerm) {
    return stored;
  }

  /**
   * Whether a server whose log was damaged may vote and lead. The server must first hold an entry
   * from a term after the damage. That term's leader was elected without this server's vote, so the
   * leader has every committed entry (Leader Completeness). A server that holds an entry of that
   * leader also holds all earlier entries, including those it had lost (Alagappan et al.,
   * "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018).
   *
   * @param last the last entry of the server's log
   * @param damagedInTerm term in which the damage was found; 0 if never
   */
  default boolean mayVoteWith(EntryId last, long damagedInTerm) {
    return damagedInTerm == 0 || last.term() > damagedInTerm;
  }

  /** Whether writes are followed by an fsync. Without it they are not on stable storage. */
  default boolean fsyncs() {
    return true;
  }

  /**
   * Whether the directory is fsynced after a file is created. Otherwise the file may be gone after
   * a power failure.
   */
  default boolean fsyncsDirectories() {
    return true;
  }

  /**
   * Whether a server stops if it cannot persist its vote. A vote that is not durable must never be
   * sent.
   */
  default boolean stopsWhenVoteIsLost() {
    return true;
  }

  /**
   * Whether a server stops after a failed fsync. It must: the data may be lost although the next
   * fsync succeeds (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
   */
  default boolean stopsWhenFsyncFails() {
    return true;
  }

  /** Whether to accept a log record. Its checksum must match. */
  default boolean isRecord(boolean checksumIsRight) {
    return checksumIsRight;
  }

  /**
   * Whether a server treats a damaged record as the end of its log. That is safe only for a torn
   * write, which was never acknowledged (Alagappan et al., FAST 2018).
   *
   * @param maybeAcked whether the record may have been acknowledged
   */
  default boolean endsBeforeBadRecord(boolean maybeAcked) {
    return !maybeAcked;
  }

  /** Whether a torn write's leftover bytes are zeroed before the next write. */
  default boolean clearsTornWrites() {
    return true;
  }

  /**
   * Whether conflicting entries are also deleted on the disk: "If an existing entry conflicts with
   * a new one, delete the existing entry and all that follow it" (figure 2).
   */
  default boolean deletesConflictsOnDisk() {
    return true;
  }

  /**
   * The durable index after a newer leader overwrites the end of the log: "delete the existing
   * entry and all that follow it" (figure 2). The new entries count only after their own write is
   * durable.
   *
   * @param writtenIndex the previous durable index
   * @param from the index of the first replaced entry
   */
  default long writtenAfterReplacing(long writtenIndex, long from) {
    return Math.min(writtenIndex, from - 1);
  }

  /**
   * Whether a new snapshot is fsynced before it replaces the old one. Otherwise a power failure may
   * lose both, and the compacted log is gone, too.
   */
  default boolean fsyncsSnapshots() {
    return true;
  }

  /**
   * Whether a snapshot replaces the one on disk: only if it is newer. A leader's snapshot may
   * arrive after this server has taken a later one itself.
   *
   * @param newestIndex the last included index of the snapshot on disk
   * @param index the last included index of the new snapshot
   */
  default boolean replacesSnapshot(long newestIndex, long index) {
    return index > newestIndex;
  }

  /** Whether a server stops taking commands while its disk is full. */
  default boolean stopsWritesWhenFull() {
    return true;
  }
}
