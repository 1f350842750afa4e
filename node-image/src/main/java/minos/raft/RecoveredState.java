package minos.raft;

import java.util.List;
import java.util.Optional;

/**
 * The term, vote, log and snapshot that a server reads from disk at startup.
 *
 * @param snapshot the newest complete snapshot; the state machine starts from it
 * @param log contiguous; begins at index 1, or later if the snapshot covers the earlier entries
 * @param damagedInTerm the term in which the log was last found damaged, so that entries
 *     acknowledged up to that term may be lost. Always below the current term; 0 if never
 */
public record RecoveredState(
    TermAndVote termAndVote,
    Optional<SnapshotMetadata> snapshot,
    List<Entry> log,
    long damagedInTerm) {
  public static final RecoveredState EMPTY = new RecoveredState(TermAndVote.NONE, List.of());

  /** Creates a state without a snapshot and without damage. */
  public RecoveredState(TermAndVote termAndVote, List<Entry> log) {
    this(termAndVote, /* snapshot= */ Optional.empty(), log, /* damagedInTerm= */ 0);
  }

  /** A copy with a snapshot, and with the part of the log that follows it. */
  public RecoveredState withSnapshot(
      Optional<SnapshotMetadata> newSnapshot, List<Entry> logSuffix) {
    return new RecoveredState(termAndVote, newSnapshot, logSuffix, damagedInTerm);
  }

  /** Whether there is neither a log nor a snapshot. */
  public boolean isEmpty() {
    return snapshot.isEmpty() && log.isEmpty();
  }

  /**
   * Whether the log is obsolete and must be removed. This happens if power fails after a snapshot
   * is installed but before the log is reset.
   */
  public boolean isLogSuperseded() {
    return snapshot.isPresent() && !log.isEmpty() && !logConnectsTo(snapshot.get().last());
  }

  private boolean logConnectsTo(EntryId snapshotLast) {
    long positionInLog = snapshotLast.index() - log.getFirst().index();
    boolean beginsRightAfter = positionInLog == -1;
    boolean containsSnapshotLast =
        positionInLog >= 0
            && positionInLog < log.size()
            && log.get((int) positionInLog).id().equals(snapshotLast);
    return beginsRightAfter || containsSnapshotLast;
  }
}
