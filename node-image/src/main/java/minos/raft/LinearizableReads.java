package minos.raft;

import java.util.function.ToLongFunction;

/**
 * Answers reads without writing to the log (Raft paper §8, dissertation §6.4). The leader notes its
 * commit index, confirms its leadership with a heartbeat round, and answers once that index is
 * applied. Rounds are numbered, so a late heartbeat reply cannot confirm a newer read. A {@link
 * LeaderLease} makes the round unnecessary.
 */
record LinearizableReads(ServerState server, RaftRules rules, LogReplication replication) {

  /** Handles a ReadIndex request from a server that wants to serve reads to its own clients. */
  void onRequest(NodeId from, Message.ReadIndexRequest request) {
    PendingReads.Reader reader = new PendingReads.Reader.Remote(from, request.id());
    server
        .leaderState()
        .ifPresentOrElse(
            leadership -> leadership.reads().add(reader),
            () -> server.emit(rejection(server, reader)));
  }

  /**
   * Serves the reads that a majority has confirmed, and begins the next round if reads are queued.
   */
  void advance(LeaderState leadership) {
    PendingReads reads = leadership.reads();
    extendLease(leadership);
    serveConfirmed(leadership);
    boolean hasStartableReads =
        reads.hasQueued()
            && rules.mayStartRead(server.commitIndex(), leadership.firstIndexOfTerm());
    if (!hasStartableReads) {
      return;
    }
    if (leadership.lease().isValidAt(server.nowNanos())) {
      reads.drainQueued().forEach(reader -> serve(reader, server.commitIndex()));
    } else if (reads.mayBeginRound()) {
      reads.beginRound(server.commitIndex());
      replication.broadcastReadRound(leadership);
      serveConfirmed(leadership); // a sole voter needs no reply
    }
  }

  /** Serves a read from local state without confirmation. Only planted bugs do this. */
  void serveLocally(long request) {
    serve(new PendingReads.Reader.Local(request), server.commitIndex());
  }

  /** Creates a non-leader's rejection of a read. */
  static Effect rejection(ServerState server, PendingReads.Reader reader) {
    return switch (reader) {
      case PendingReads.Reader.Local(long request) -> new Effect.Reject(request, server.leader());
      case PendingReads.Reader.Remote(NodeId peer, long id) ->
          new Effect.Send(
              peer,
              new Message.ReadIndexReply(server.term(), id, /* granted= */ false, /* index= */ 0),
              /* afterWrite= */ 0);
    };
  }

  private void serve(PendingReads.Reader reader, long readIndex) {
    switch (reader) {
      case PendingReads.Reader.Local(long request) ->
          server.emit(new Effect.ServeRead(request, rules.servesReadAt(readIndex)));
      case PendingReads.Reader.Remote(NodeId peer, long id) ->
          server.send(
              peer, new Message.ReadIndexReply(server.term(), id, /* granted= */ true, readIndex));
    }
  }

  private void serveConfirmed(LeaderState leadership) {
    PendingReads reads = leadership.reads();
    if (reads.hasActiveRound()
        && server.quorum().confirmsLeadership(id -> hasConfirmedRound(leadership, id))) {
      Assertion.that(
          reads.readIndex() <= server.commitIndex(),
          "a read index must not exceed the commit index");
      long readIndex = reads.readIndex();
      reads.endRound().forEach(reader -> serve(reader, readIndex));
    }
  }

  private boolean hasConfirmedRound(LeaderState leadership, NodeId voter) {
    return leadership
        .progressOf(voter)
        .map(follower -> follower.confirmedRound() >= leadership.reads().activeRound())
        .orElse(true); // the leader itself
  }

  /** Extends the lease according to the newest round that a majority has answered. */
  private void extendLease(LeaderState leadership) {
    if (leadership.lease().isEnabled()) {
      // The leader has no FollowerProgress of its own; it counts as confirming the newest round.
      long newestRound = leadership.reads().newestRound();
      ToLongFunction<NodeId> confirmedRoundOf =
          id -> leadership.progressOf(id).map(FollowerProgress::confirmedRound).orElse(newestRound);
      long majorityRound = server.quorum().majorityValue(/* selfWeight= */ 1, confirmedRoundOf);
      leadership.lease().onRoundConfirmed(majorityRound, server.nowNanos());
    }
  }
}
