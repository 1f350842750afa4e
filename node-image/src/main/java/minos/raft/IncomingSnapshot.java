package minos.raft;

/** The part of a leader's snapshot that a follower has received so far. */
final class IncomingSnapshot {
  private final long term;
  private final SnapshotMetadata metadata;
  private long nextOffset;
  private boolean storing;

  /**
   * Starts receiving a snapshot.
   *
   * @param term the term of the sending leader
   */
  IncomingSnapshot(long term, SnapshotMetadata metadata) {
    this.term = term;
    this.metadata = metadata;
  }

  /**
   * Whether to keep this transfer. True if the request is for the same snapshot, or for an older
   * one from the same term. The latter is stale, since a leader never goes back.
   */
  boolean staysValidAfter(Message.InstallRequest request) {
    return request.mark().equals(metadata)
        || (request.term() == term && request.mark().index() < metadata.index());
  }

  boolean endsAt(EntryId lastIncluded) {
    return metadata.last().equals(lastIncluded);
  }

  /**
   * Whether the received snapshot is this one or a newer one; the disk keeps only the newer.
   * Example: a new leader starts sending an older snapshot while the old leader's last chunk is
   * being stored.
   */
  boolean isCoveredBy(SnapshotMetadata received) {
    return endsAt(received.last()) || received.index() > metadata.index();
  }

  /** Whether the request contains the next chunk, undamaged. */
  boolean isNextChunk(Message.InstallRequest request, SnapshotRules rules) {
    return !storing
        && request.mark().equals(metadata)
        && rules.isNextChunk(request.chunk().offset(), nextOffset, request.chunk().isIntact());
  }

  void beginStoring() {
    Assertion.that(!storing, "chunks of a snapshot must be stored one at a time");
    storing = true;
  }

  boolean isStoring() {
    return storing;
  }

  void onStored(long offset) {
    storing = false;
    nextOffset = offset;
  }

  EntryId lastIncluded() {
    return metadata.last();
  }

  long nextOffset() {
    return nextOffset;
  }
}
