package minos.raft;

/** A snapshot that a leader is sending to one follower, one chunk at a time. */
final class OutgoingSnapshot {
  private final SnapshotMetadata metadata;
  private long offset;
  private long sentNanos;
  private boolean awaitsAck;

  OutgoingSnapshot(SnapshotMetadata metadata) {
    this.metadata = metadata;
  }

  SnapshotMetadata metadata() {
    return metadata;
  }

  /** The offset of the chunk that is being sent or not acknowledged yet. */
  long offset() {
    return offset;
  }

  /** Whether to send the current chunk: it was not sent yet, or its acknowledgement is overdue. */
  boolean isDue(long nowNanos, long retryTimeoutNanos, SnapshotRules rules) {
    return !awaitsAck || (nowNanos - sentNanos >= retryTimeoutNanos && rules.retriesChunks());
  }

  void onChunkSent(long nowNanos) {
    awaitsAck = true;
    sentNanos = nowNanos;
  }

  /**
   * Handles the follower's request for a chunk. A request to go back may be stale, so it counts
   * only after the ack timeout.
   */
  void onChunkRequest(long nextOffset, long nowNanos, long ackTimeoutNanos, SnapshotRules rules) {
    if (nextOffset > offset || (nowNanos - sentNanos >= ackTimeoutNanos && rules.retriesChunks())) {
      offset = nextOffset;
      awaitsAck = false;
    }
  }
}
