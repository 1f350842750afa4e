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
   * Whether this transfer continues after the request. True if the request is for this snapshot, or
   * is stale: an older snapshot in the same term.
   */
  boolean staysValidAfter(Message.InstallRequest request) {
    return request.mark().equals(metadata)
        || (request.term() == term && request.mark().index() < metadata.index());
  }

  boolean endsAt(EntryId lastIncluded) {
    return metadata.last().equals(lastIncluded);
  }

  /**
   * Whether a completely received snapshot is this snapshot or supersedes it. A new leader may send
   * an older snapshot while the last chunk from the previous leader is still being stored. The disk
   * keeps only the newer snapshot.
   */
  boolean isReplacedBy(SnapshotMetadata received) {
    return endsAt(received.last()) || received.index() > metadata.index();
  }

  /** Whether the request contains the next chunk, undamaged. */
  boolean expects(Message.InstallRequest request, SnapshotRules rules) {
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
