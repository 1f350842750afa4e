package minos.invariant;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.RecoveredState;
import minos.raft.SnapshotMetadata;
import minos.raft.TermAndVote;

/**
 * Tracks what a server's disk must hold, given its writes and reported fsyncs. Compared with the
 * real disk on restart.
 */
public final class ExpectedDisk implements PersistentState {
  private final Deque<Effect> unsyncedChanges = new ArrayDeque<>();
  private final List<EntryId> log = new ArrayList<>();

  /**
   * Entries that disk damage may have destroyed. The server must fetch them again. {@link #holds}
   * still counts them, since the server had made them durable.
   */
  private final Set<EntryId> lostEntries = new HashSet<>();

  /** The last index of a snapshot lost to damage. Entries up to it were committed. */
  private long lostSnapshotIndex;

  private Optional<SnapshotMetadata> snapshotMetadata = Optional.empty();
  private TermAndVote termAndVote = TermAndVote.NONE;

  /**
   * Records a change of the log that was submitted to the disk; the disk applies changes in this
   * order.
   */
  public void submit(Effect change) {
    unsyncedChanges.addLast(change);
  }

  /** Records that the disk has reported all writes up to {@code writeNumber} as durable. */
  public void onFsynced(long writeNumber) {
    while (!unsyncedChanges.isEmpty() && !isWriteAfter(unsyncedChanges.getFirst(), writeNumber)) {
      applyDurable(unsyncedChanges.removeFirst());
    }
  }

  private static boolean isWriteAfter(Effect change, long writeNumber) {
    return change instanceof Effect.Write write && write.number() > writeNumber;
  }

  private void applyDurable(Effect change) {
    if (change instanceof Effect.Write write) {
      write.termAndVote().ifPresent(next -> termAndVote = next);
      write.truncateFrom().ifPresent(from -> log.removeIf(id -> id.index() >= from));
      write.append().forEach(entry -> log.add(entry.id()));
    } else if (change instanceof Effect.Compact compact) {
      log.removeIf(id -> id.index() <= compact.upTo().index());
    } else if (change instanceof Effect.ResetLog) {
      log.clear();
    } else {
      throw new IllegalArgumentException("not a change of the log: " + change);
    }
  }

  /** Records that a snapshot was reported as durable. */
  public void onSnapshotDurable(SnapshotMetadata newest) {
    if (newest.index() > snapshotIndex()) {
      snapshotMetadata = Optional.of(newest);
    }
  }

  /**
   * Checks that all durable data survived a restart, unless the disk was damaged.
   *
   * @param filesDamaged whether a fault changed the files while the server was down
   */
  public void onRecovered(RecoveredState contents, boolean filesDamaged) {
    boolean hasEverFoundDamage = contents.damagedInTerm() != 0;
    if (filesDamaged || hasEverFoundDamage) {
      lostEntries.addAll(log);
      lostSnapshotIndex = Math.max(lostSnapshotIndex, snapshotIndex());
    } else {
      assertTermAndVote(contents.termAndVote());
      assertLog(contents);
    }
    unsyncedChanges.clear();
    termAndVote = contents.termAndVote();
    snapshotMetadata = contents.snapshot();
    log.clear();
    contents.log().forEach(entry -> log.add(entry.id()));
  }

  private void assertTermAndVote(TermAndVote recovered) {
    boolean keptVote =
        termAndVote.votedFor().isEmpty() || recovered.votedFor().equals(termAndVote.votedFor());
    boolean survived =
        recovered.term() > termAndVote.term()
            || (recovered.term() == termAndVote.term() && keptVote);
    PropertyViolationError.throwUnless(
        survived,
        "Fsynced data must survive a restart",
        "voted",
        termAndVote,
        "and finds",
        recovered);
  }

  private void assertLog(RecoveredState contents) {
    long truncatedFrom = lowestUnsyncedTruncation();
    long firstIndex = contents.log().isEmpty() ? Long.MAX_VALUE : contents.log().getFirst().index();
    long recoveredSnapshotIndex = contents.snapshot().map(SnapshotMetadata::index).orElse(0L);
    for (EntryId id : log) {
      long position = id.index() - firstIndex;
      boolean isInLog =
          position >= 0
              && position < contents.log().size()
              && contents.log().get((int) position).id().equals(id);
      boolean isInSnapshot = id.index() <= recoveredSnapshotIndex;
      boolean mayBeTruncated = id.index() >= truncatedFrom;
      PropertyViolationError.throwUnless(
          isInLog || isInSnapshot || mayBeTruncated,
          "Fsynced data must survive a restart",
          id,
          "is missing; the log ends with",
          contents.log().isEmpty() ? EntryId.NONE : contents.log().getLast().id());
    }
  }

  /** The lowest index that an unsynced change may have truncated. */
  private long lowestUnsyncedTruncation() {
    long truncatedFrom = Long.MAX_VALUE;
    for (Effect change : unsyncedChanges) {
      if (change instanceof Effect.Write write) {
        truncatedFrom = Math.min(truncatedFrom, write.truncateFrom().orElse(truncatedFrom));
      } else if (change instanceof Effect.ResetLog) {
        truncatedFrom = 0;
      }
    }
    return truncatedFrom;
  }

  @Override
  public TermAndVote termAndVote() {
    return termAndVote;
  }

  @Override
  public long lastIndex() {
    return log.isEmpty() ? 0 : log.getLast().index();
  }

  @Override
  public Optional<SnapshotMetadata> snapshotMetadata() {
    return snapshotMetadata;
  }

  @Override
  public boolean holds(EntryId id) {
    long position = log.isEmpty() ? -1 : id.index() - log.getFirst().index();
    boolean isInSnapshot = id.index() <= Math.max(lostSnapshotIndex, snapshotIndex());
    boolean isInLog = position >= 0 && position < log.size() && log.get((int) position).equals(id);
    return isInSnapshot || isInLog || lostEntries.contains(id);
  }
}
