package minos.raft;

/** The part of a leader's snapshot that a follower has received so far. */
final class IncomingSnapshot {
  private final long term;
  private final SnapshotMetadata metadata;
  private long nextOffset;
  private boolean isStoringChunk;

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
   * Whether to keep this transfer: the request is for the same snapshot, or is stale. A leader
   * never goes back to an older snapshot, so its request for an older one is stale.
   */
  boolean staysValidAfter(Message.InstallRequest request) {
    SnapshotMetadata offered = request.mark();
    boolean isStale = request.term() == term && offered.index() < metadata.index();
    return offered.equals(metadata) || isStale;
  }

  boolean endsAt(EntryId lastIncluded) {
    return metadata.last().equals(lastIncluded);
  }

  /**
   * Whether a completely received snapshot ends this transfer, because it is this snapshot or a
   * newer one. It can be newer if a new leader starts sending an older snapshot while the old
   * leader's last chunk is being stored.
   */
  boolean isCoveredBy(SnapshotMetadata received) {
    return endsAt(received.last()) || received.index() > metadata.index();
  }

  /** Whether the request contains the next chunk, undamaged. */
  boolean isNextChunk(Message.InstallRequest request, SnapshotRules rules) {
    SnapshotMetadata offered = request.mark();
    return !isStoringChunk
        && offered.equals(metadata)
        && rules.isNextChunk(request.chunk().offset(), nextOffset, request.chunk().isIntact());
  }

  void beginStoring() {
    Assertion.that(!isStoringChunk, "chunks of a snapshot must be stored one at a time");
    isStoringChunk = true;
  }

  boolean isStoring() {
    return isStoringChunk;
  }

  void onStored(long newNextOffset) {
    isStoringChunk = false;
    nextOffset = newNextOffset;
  }

  EntryId lastIncluded() {
    return metadata.last();
  }

  long nextOffset() {
    return nextOffset;
  }
}
