package minos.raft;

import java.util.Optional;

/**
 * Decides when a server takes a snapshot, and how much log it removes then: "each server takes
 * snapshots independently, covering just the committed entries in its log" (Raft paper, §7).
 */
final class LogCompaction {
  /**
   * While a leader sends a snapshot, the threshold for the next snapshot is multiplied by this
   * factor.
   */
  private static final int THRESHOLD_FACTOR_WHILE_SENDING = 4;

  private final ServerState server;
  private final RaftRules rules;
  private final CompactionSettings settings;
  private Optional<SnapshotMetadata> pendingSnapshot = Optional.empty();
  // The server's total of applied bytes when the pending snapshot and the last one were taken
  private long appliedBytesAtPendingSnapshot;
  private long appliedBytesAtLastSnapshot;
  private long lastSnapshotSizeBytes;

  LogCompaction(ServerState server) {
    this.server = server;
    this.rules = server.rules();
    this.settings = server.config().compaction();
  }

  /** Begins a snapshot of the applied entries if one is due. */
  void snapshotIfDue() {
    if (pendingSnapshot.isEmpty() && isDue()) {
      EntryId applied = server.log().idAt(server.lastApplied());
      SnapshotMetadata metadata =
          new SnapshotMetadata(
              rules.lastIncluded(applied, server.term()),
              server.membershipAt(server.lastApplied()));
      pendingSnapshot = Optional.of(metadata);
      appliedBytesAtPendingSnapshot = server.appliedBytes();
      server.emit(new Effect.TakeSnapshot(metadata));
      if (rules.mayCompact(/* snapshotDurable= */ false)) {
        compactLog(metadata); // only a planted bug compacts before the snapshot is durable
      }
    }
  }

  /**
   * Whether to take a snapshot. A new snapshot would restart the transfer of the current one to a
   * follower, so it is postponed during a transfer, up to a limit.
   */
  private boolean isDue() {
    long thresholdBytes = Math.max(settings.thresholdBytes(), lastSnapshotSizeBytes);
    long newBytes = server.appliedBytes() - appliedBytesAtLastSnapshot;
    boolean isOverdue = newBytes >= THRESHOLD_FACTOR_WHILE_SENDING * thresholdBytes;
    return newBytes >= thresholdBytes && (isOverdue || !isSendingSnapshot());
  }

  private boolean isSendingSnapshot() {
    return server.leaderState().stream()
        .flatMap(leadership -> leadership.outgoingSnapshots().keySet().stream())
        .anyMatch(server::isReachable);
  }

  /**
   * Called when a local snapshot is durable. Ignored if a leader's snapshot was installed
   * meanwhile.
   */
  void onTaken(SnapshotMetadata metadata, long bytes) {
    if (pendingSnapshot.equals(Optional.of(metadata))) {
      pendingSnapshot = Optional.empty();
      onDurable(metadata, bytes, appliedBytesAtPendingSnapshot);
    }
  }

  /**
   * Called when a snapshot could not be written. Retries once the log has grown by another full
   * threshold.
   */
  void onFailed(SnapshotMetadata metadata) {
    if (pendingSnapshot.equals(Optional.of(metadata))) {
      pendingSnapshot = Optional.empty();
      appliedBytesAtLastSnapshot = appliedBytesAtPendingSnapshot;
    }
  }

  /**
   * Called when a leader's snapshot is durable, and this server has already applied all its
   * entries.
   */
  void onReceived(SnapshotMetadata metadata, long bytes) {
    onDurable(metadata, bytes, server.appliedBytes());
  }

  private void onDurable(SnapshotMetadata metadata, long bytes, long appliedBytes) {
    lastSnapshotSizeBytes = bytes;
    appliedBytesAtLastSnapshot = appliedBytes;
    if (metadata.index() > server.snapshotIndex()
        && rules.mayCompact(/* snapshotDurable= */ true)) {
      compactLog(metadata);
    }
  }

  private void compactLog(SnapshotMetadata metadata) {
    server.onSnapshotDurable(metadata);
    long coveredIndex = server.log().compactionIndex(metadata.index(), settings.retainedBytes());
    server.compactTo(rules.removesLogUpTo(coveredIndex, server.lastApplied()));
  }

  /**
   * Called when a leader's snapshot has replaced the state machine; cancels a snapshot of the old
   * state.
   */
  void onInstalled(long bytes) {
    pendingSnapshot = Optional.empty();
    lastSnapshotSizeBytes = bytes;
    appliedBytesAtLastSnapshot = server.appliedBytes();
  }
}
