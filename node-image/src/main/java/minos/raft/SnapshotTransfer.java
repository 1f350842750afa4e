package minos.raft;

import java.util.Optional;

/**
 * Sends snapshots to lagging followers, and receives them (Raft paper §7, figure 13). A snapshot is
 * sent in chunks, which the follower requests in turn.
 */
final class SnapshotTransfer {
  /**
   * A reply echoes its request's heartbeat round, which lets the leader confirm reads. A reply to
   * no particular request has this round, and confirms none.
   */
  private static final long UNSOLICITED_ROUND = 0;

  /** A message can wait for a numbered disk write; with this number, it is sent at once. */
  private static final long NO_WRITE = 0;

  private final ServerState server;
  private final RaftRules rules;
  private final LogCompaction compaction;

  /**
   * How long to wait before a chunk counts as lost. Storing a chunk takes time, and an early resend
   * would only slow the disk down.
   */
  private final long ackTimeoutNanos;

  private Optional<IncomingSnapshot> incoming = Optional.empty();

  SnapshotTransfer(ServerState server, LogCompaction compaction) {
    this.server = server;
    this.rules = server.rules();
    this.compaction = compaction;
    this.ackTimeoutNanos = 2 * server.config().timeouts().heartbeat().toNanos();
  }

  // On the leader

  /** Sends chunks to the followers that need compacted entries. */
  void sendChunks(LeaderState leadership) {
    leadership
        .followers()
        .forEach((peer, progress) -> {
          if (server.snapshot().isPresent() && needsSnapshot(progress)) {
            sendChunk(leadership, peer, server.snapshot().get());
          } else {
            leadership.outgoingSnapshots().remove(peer);
          }
        });
  }

  private boolean needsSnapshot(FollowerProgress progress) {
    Log log = server.log();
    return rules.needsSnapshot(progress.nextIndex(), log.lastCompacted().index(), log.lastIndex());
  }

  /**
   * Sends the next chunk if it is due. Skips an unreachable follower, so that resent chunks do not
   * pile up.
   */
  private void sendChunk(LeaderState leadership, NodeId peer, SnapshotMetadata metadata) {
    long now = server.nowNanos();
    OutgoingSnapshot outgoing = leadership.outgoingSnapshots().get(peer);
    if (outgoing == null || !outgoing.metadata.equals(metadata)) {
      outgoing = new OutgoingSnapshot(metadata);
      leadership.outgoingSnapshots().put(peer, outgoing);
    }
    if (server.isReachable(peer) && outgoing.isDue(now, server.minElectionTimeoutNanos(), rules)) {
      outgoing.onChunkSent(now);
      server.emit(
          new Effect.SendChunk(
              peer,
              leadership.term(),
              metadata,
              outgoing.offset,
              server.config().compaction().chunkBytes(),
              leadership.reads().newestRound()));
    }
  }

  void onReply(LeaderState leadership, NodeId follower, Message.InstallReply reply) {
    if (reply.term() != leadership.term()) {
      return;
    }
    leadership
        .progressOf(follower)
        .orElseThrow()
        .onReply(
            server.nowNanos(),
            rules.roundConfirmed(reply.round(), leadership.reads().newestRound()));
    OutgoingSnapshot outgoing = leadership.outgoingSnapshots().get(follower);
    if (outgoing != null && outgoing.metadata.last().equals(reply.snapshot())) {
      outgoing.onChunkRequest(reply.nextOffset(), server.nowNanos(), ackTimeoutNanos, rules);
    }
  }

  // On the follower

  /** Receives a chunk of a snapshot from the current leader. */
  void onRequest(NodeId leader, Message.InstallRequest request) {
    SnapshotMetadata offeredSnapshot = request.mark();
    EntryId last = offeredSnapshot.last();
    if (hasEntry(last)) {
      // The snapshot is not needed, but it proves that its entries are committed.
      server.commitUpTo(Math.max(server.commitIndex(), last.index()));
      acknowledge(leader, last.index(), request.round());
      return;
    }
    IncomingSnapshot current =
        incoming
            .filter(transfer -> transfer.staysValidAfter(request))
            .orElseGet(() -> new IncomingSnapshot(request.term(), offeredSnapshot));
    incoming = Optional.of(current);
    if (current.isNextChunk(request, rules)) {
      current.beginStoring();
      server.emit(new Effect.StoreChunk(offeredSnapshot, request.chunk()));
    } else if (!current.isStoring()) {
      requestNextChunk(leader, current, request.round());
    }
  }

  private boolean hasEntry(EntryId id) {
    return id.index() <= server.commitIndex() || server.log().contains(id);
  }

  /**
   * Called when this follower rejects AppendEntries. If it is receiving a snapshot, it requests the
   * next chunk again, since that chunk may have been lost.
   */
  void onAppendRejected(NodeId leader) {
    incoming
        .filter(transfer -> !transfer.isStoring())
        .ifPresent(transfer -> requestNextChunk(leader, transfer, UNSOLICITED_ROUND));
  }

  void onChunkStored(EntryId snapshot, long nextOffset) {
    incoming
        .filter(transfer -> transfer.endsAt(snapshot) && transfer.isStoring())
        .ifPresent(transfer -> {
          transfer.onStored(nextOffset);
          leaderToAnswer()
              .ifPresent(leader -> requestNextChunk(leader, transfer, UNSOLICITED_ROUND));
        });
  }

  /**
   * Called when chunks could not be stored. The transfer restarts at offset 0 after the leader's
   * next chunk.
   */
  void onChunksLost(EntryId snapshot) {
    incoming
        .filter(transfer -> transfer.endsAt(snapshot) && transfer.isStoring())
        .ifPresent(transfer -> transfer.onStored(/* newNextOffset= */ 0));
  }

  /**
   * Called when the whole snapshot is durable. Replaces log and state, unless the log has caught up
   * meanwhile.
   */
  void onReceived(SnapshotMetadata metadata, long bytes) {
    boolean endsTransfer = incoming.isPresent() && incoming.get().isCoveredBy(metadata);
    if (!endsTransfer) {
      return;
    }
    incoming = Optional.empty();
    boolean hasLastEntry = hasEntry(metadata.last());
    boolean keepsSuffix = rules.retainsRest(hasLastEntry);
    if (hasLastEntry) {
      server.commitUpTo(Math.max(server.commitIndex(), metadata.index()));
      compaction.onReceived(metadata, bytes);
    } else {
      server.installSnapshot(metadata, keepsSuffix); // keepsSuffix is false, barring a planted bug
      compaction.onInstalled(bytes);
    }
    leaderToAnswer().ifPresent(leader -> acknowledge(leader, metadata.index(), UNSOLICITED_ROUND));
  }

  private Optional<NodeId> leaderToAnswer() {
    return server.role() == Role.FOLLOWER ? server.leader() : Optional.empty();
  }

  private void requestNextChunk(NodeId leader, IncomingSnapshot current, long round) {
    Message reply =
        new Message.InstallReply(server.term(), current.metadata.last(), current.nextOffset, round);
    server.send(leader, reply);
  }

  /**
   * Acknowledges that the logs match up to this index, once those entries are durable in the log or
   * a snapshot.
   */
  private void acknowledge(NodeId leader, long index, long round) {
    UnsyncedWrites writes = server.unsyncedWrites();
    boolean isInDurableSnapshot = index <= server.snapshotIndex();
    long logWriteNumber = isInDurableSnapshot ? NO_WRITE : writes.pendingLogWrite(index);
    long awaitedWriteNumber =
        rules.acknowledgementLeavesAfter(Math.max(writes.pendingVoteWrite(), logWriteNumber));
    Message reply = new Message.AppendReply(server.term(), /* matched= */ true, index, round);
    server.emit(new Effect.Send(leader, reply, awaitedWriteNumber));
  }

  /** The part of a leader's snapshot that a follower has received so far. */
  private static final class IncomingSnapshot {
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
  }

  /** A snapshot that a leader is sending to one follower, one chunk at a time. */
  static final class OutgoingSnapshot {
    private final SnapshotMetadata metadata;

    /** The offset of the chunk that is being sent or not acknowledged yet. */
    private long offset;

    private long chunkSentAtNanos;
    private boolean awaitsAck;

    OutgoingSnapshot(SnapshotMetadata metadata) {
      this.metadata = metadata;
    }

    /**
     * Whether to send the current chunk: it was not sent yet, or its acknowledgement is overdue.
     */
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
}
