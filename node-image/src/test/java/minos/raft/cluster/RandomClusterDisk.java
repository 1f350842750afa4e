package minos.raft.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import minos.invariant.PersistentState;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.RecoveredState;
import minos.raft.SnapshotMetadata;
import minos.raft.TermAndVote;

/**
 * The durable state of a simulated server. Changes of the log become durable in order and with a
 * delay; each snapshot becomes durable as a whole.
 */
final class RandomClusterDisk implements PersistentState {
  /** Content of a snapshot file. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Snapshot(SnapshotMetadata mark, byte[] bytes) {}

  private final Deque<Effect> pending = new ArrayDeque<>();
  private final List<Snapshot> pendingSnapshots = new ArrayList<>();
  private final List<Entry> log = new ArrayList<>();
  private Optional<Snapshot> snapshot = Optional.empty();
  private TermAndVote ballot = TermAndVote.NONE;

  /** Submits a write, a compaction or a reset of the log. */
  void submit(Effect change) {
    pending.addLast(change);
  }

  /**
   * Makes the next change durable.
   *
   * @return its number if it is a write
   */
  OptionalLong flushOne() {
    return switch (pending.removeFirst()) {
      case Effect.Write write -> {
        write.termAndVote().ifPresent(next -> ballot = next);
        write.truncateFrom().ifPresent(this::truncateFrom);
        log.addAll(write.append());
        yield OptionalLong.of(write.number());
      }
      case Effect.Compact compact -> {
        log.removeIf(entry -> entry.index() <= compact.upTo().index());
        yield OptionalLong.empty();
      }
      case Effect.ResetLog reset -> {
        log.clear();
        yield OptionalLong.empty();
      }
      default -> throw new IllegalStateException("no change of the log");
    };
  }

  private void truncateFrom(long index) {
    while (!log.isEmpty() && log.getLast().index() >= index) {
      log.removeLast();
    }
  }

  boolean hasPending() {
    return !pending.isEmpty();
  }

  void submit(Snapshot written) {
    pendingSnapshots.add(written);
  }

  /** Makes a snapshot durable, unless a newer one already is. */
  void flush(Snapshot written) {
    pendingSnapshots.remove(written);
    if (written.mark().index() > snapshotIndex()) {
      snapshot = Optional.of(written);
    }
  }

  Optional<Snapshot> snapshot() {
    return snapshot;
  }

  @Override
  public Optional<SnapshotMetadata> snapshotMetadata() {
    return snapshot.map(Snapshot::mark);
  }

  /** Simulates a power failure: only the first few pending changes become durable. */
  void crash(SplittableRandom random) {
    int arrived = random.nextInt(pending.size() + 1);
    for (int i = 0; i < arrived; i++) {
      OptionalLong ignored = flushOne();
    }
    pending.clear();
    List.copyOf(pendingSnapshots).stream().filter(s -> random.nextBoolean()).forEach(this::flush);
    pendingSnapshots.clear();
  }

  @Override
  public TermAndVote termAndVote() {
    return ballot;
  }

  @Override
  public long lastIndex() {
    return log.isEmpty() ? 0 : log.getLast().index();
  }

  @Override
  public boolean holds(EntryId id) {
    long at = log.isEmpty() ? -1 : id.index() - log.getFirst().index();
    return id.index() <= snapshotIndex()
        || (at >= 0 && at < log.size() && log.get((int) at).id().equals(id));
  }

  /** The state for a restart. Removes a log that a snapshot has replaced. */
  RecoveredState contents() {
    RecoveredState contents =
        new RecoveredState(ballot, snapshot.map(Snapshot::mark), List.copyOf(log), 0);
    if (contents.isLogSuperseded()) {
      log.clear();
    }
    return new RecoveredState(ballot, contents.snapshot(), List.copyOf(log), 0);
  }
}
