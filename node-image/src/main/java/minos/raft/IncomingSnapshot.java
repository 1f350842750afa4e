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
   * Whether the follower continues to receive this snapshot after a request, which may belong to
   * another snapshot. A leader never returns to an older snapshot, so a request for one is late.
   */
  boolean staysValidAfter(Message.InstallRequest request) {
    return request.mark().equals(metadata)
        || (request.term() == term && request.mark().index() < metadata.index());
  }

  boolean endsAt(EntryId snapshot) {
    return metadata.last().equals(snapshot);
  }

  /**
   * Whether a completely received snapshot is this snapshot or supersedes it. A new leader may send
   * an older snapshot while the last chunk from the previous leader is still being stored. The disk
   * keeps only the newer snapshot.
   */
  boolean isReplacedBy(SnapshotMetadata complete) {
    return endsAt(complete.last()) || complete.index() > metadata.index();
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

  void onStored(long next) {
    storing = false;
    nextOffset = next;
  }

  EntryId snapshot() {
    return metadata.last();
  }

  long nextOffset() {
    return nextOffset;
  }
}
