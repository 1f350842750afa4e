package minos.raft;

/**
 * Rules on what a server may do with its disk, one per method; a part of {@link RaftRules}. All
 * follow from "Persistent state on all servers (Updated on stable storage before responding to
 * RPCs)" (figure 2).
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
   * Whether a server whose log was damaged may vote and lead: only once it holds an entry from the
   * leader of a later term, and thus has recovered every entry that it may have acknowledged and
   * lost (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018). That
   * later leader was elected without this server's vote; so by leader completeness its log holds
   * every entry that was committed with this server's acknowledgement.
   *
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
   * Whether a server stops if it cannot write its vote. It must, since it must not send that vote,
   * now or later.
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

  /** Whether bytes count as a record of the log: only with the right checksum. */
  default boolean isRecord(boolean checksumIsRight) {
    return checksumIsRight;
  }

  /**
   * Whether a server treats a damaged record as the end of its log. Only a torn write may be
   * removed, since it was never acknowledged; other records may have been (Alagappan et al., FAST
   * 2018).
   *
   * @param maybeAcked whether the record may have been acknowledged
   */
  default boolean endsBeforeBadRecord(boolean maybeAcked) {
    return !maybeAcked;
  }

  /** Whether the rest of a torn write is removed before the next write. */
  default boolean clearsTornWrites() {
    return true;
  }

  /**
   * "If an existing entry conflicts with a new one, delete the existing entry and all that follow
   * it" (figure 2), on the disk as well.
   */
  default boolean deletesConflictsOnDisk() {
    return true;
  }

  /**
   * The last index that counts as written after a newer leader has replaced the end of the log:
   * "delete the existing entry and all that follow it" (figure 2). The new entries count only once
   * they are on stable storage themselves.
   *
   * @param writtenIndex the last index that counted before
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
   * Whether a snapshot replaces the snapshot on disk: only if it is newer, since a transfer from
   * the leader may complete after this server has taken a later snapshot itself.
   */
  default boolean replacesSnapshot(long newestIndex, long index) {
    return index > newestIndex;
  }

  /** Whether a server stops taking commands while its disk is full. */
  default boolean stopsWritesWhenFull() {
    return true;
  }
}
