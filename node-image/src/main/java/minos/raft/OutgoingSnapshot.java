package minos.raft;

/** A snapshot that a leader is sending to one follower, one chunk at a time. */
final class OutgoingSnapshot {
  private final SnapshotMetadata metadata;
  private long offset;
  private long chunkSentAtNanos;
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
    boolean isAckOverdue = nowNanos - chunkSentAtNanos >= retryTimeoutNanos;
    return !awaitsAck || (isAckOverdue && rules.retriesChunks());
  }

  void onChunkSent(long nowNanos) {
    awaitsAck = true;
    chunkSentAtNanos = nowNanos;
  }

  /**
   * Handles the follower's request for a chunk. A request for the same or an earlier chunk may be
   * stale, so the leader obeys it only after the ack timeout.
   */
  void onChunkRequest(long nextOffset, long nowNanos, long ackTimeoutNanos, SnapshotRules rules) {
    boolean isAckOverdue = nowNanos - chunkSentAtNanos >= ackTimeoutNanos;
    if (nextOffset > offset || (isAckOverdue && rules.retriesChunks())) {
      offset = nextOffset;
      awaitsAck = false;
    }
  }
}
