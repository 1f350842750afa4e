package minos.raft;

import java.util.List;
import java.util.Optional;

/**
 * Term, vote, log and snapshot that a server reads from its disk at startup.
 *
 * @param snapshot the newest complete snapshot; the state machine starts from it
 * @param log contiguous; begins at index 1, or later if the snapshot covers the earlier entries
 * @param damagedIn the last term in which disk damage may have lost acknowledged entries; 0 if
 *     never. Less than the current term
 */
public record RecoveredState(
    TermAndVote ballot, Optional<SnapshotMetadata> snapshot, List<Entry> log, long damagedIn) {
  public static final RecoveredState EMPTY = new RecoveredState(TermAndVote.NONE, List.of());

  /** Creates a state without a snapshot and without damage. */
  public RecoveredState(TermAndVote ballot, List<Entry> log) {
    this(ballot, Optional.empty(), log, 0);
  }

  /** A copy with a snapshot, and with the part of the log that follows it. */
  public RecoveredState with(Optional<SnapshotMetadata> newSnapshot, List<Entry> logSuffix) {
    return new RecoveredState(ballot, newSnapshot, logSuffix, damagedIn);
  }

  /** Whether there is neither a log nor a snapshot. */
  public boolean isEmpty() {
    return snapshot.isEmpty() && log.isEmpty();
  }

  /**
   * Whether a received snapshot has replaced the log, but power failed before the log was removed.
   * The log must be removed then.
   */
  public boolean isLogSuperseded() {
    return snapshot.isPresent() && !log.isEmpty() && !logConnectsTo(snapshot.get().last());
  }

  private boolean logConnectsTo(EntryId last) {
    long position = last.index() - log.getFirst().index();
    return position == -1
        || (position >= 0 && position < log.size() && log.get((int) position).id().equals(last));
  }
}
