package minos.raft;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Copies the leader's log to its followers (Raft paper §5.3); {@link AppendEntriesHandler} is the
 * receiver. The leader sends entries before they are on its own disk (dissertation §10.2.1).
 *
 * <p>Each request carries the number of the leader's newest heartbeat round, which the reply
 * echoes. A round that a majority has answered confirms reads and extends the leader's lease.
 *
 * <p>Each call of {@code rules} decides as the paper does, unless a flaw (a bug) was planted.
 */
final class LogReplication {
  private final ServerState server;
  private final RaftRules rules;

  private long heartbeatDeadline;
  private long quorumCheckDeadline;

  LogReplication(ServerState server) {
    this.server = server;
    this.rules = server.rules();
  }

  /** The time of the next heartbeat or quorum check, whichever comes first. */
  long nextDeadlineNanos() {
    return Math.min(heartbeatDeadline, quorumCheckDeadline);
  }

  /** Begins a term with an empty entry, which commits all entries before it (§8). */
  void beginTerm(LeaderState leadership) {
    heartbeatDeadline = server.nowNanos() + server.config().timeouts().heartbeat().toNanos();
    quorumCheckDeadline = server.nowNanos() + server.maxElectionTimeoutNanos();
    append(leadership, Entry.Kind.NO_OP, Payload.EMPTY);
  }

  void propose(LeaderState leadership, long request, Payload command) {
    if (server.hasEnoughDiskSpace()) {
      leadership.proposals().add(append(leadership, Entry.Kind.COMMAND, command), request);
    } else {
      server.emit(new Effect.NoSpace(request));
    }
  }

  EntryId append(LeaderState leadership, Entry.Kind kind, Payload payload) {
    Assertion.that(
        leadership.term() == server.term(), "a leader must append entries of the current term");
    EntryId id = new EntryId(leadership.term(), server.log().lastIndex() + 1);
    server.append(new Entry(id, kind, payload));
    return id;
  }

  /** Sends new entries to all followers that may receive another batch. */
  void sendNewEntries(LeaderState leadership) {
    boolean batchesAreHeartbeats = server.config().batching().minimizesMessages();
    if (batchesAreHeartbeats
        && leadership.allProgress().stream().anyMatch(this::maySendNewEntriesTo)) {
      beginLeaseRound(leadership);
    }
    leadership
        .followers()
        .forEach((peer, progress) -> {
          while (maySendNewEntriesTo(progress)) {
            sendBatch(leadership, peer, progress);
          }
        });
  }

  private boolean maySendNewEntriesTo(FollowerProgress follower) {
    return follower.maySend(server.config().batching().windowBytes())
        && follower.nextIndex() > server.log().lastCompacted().index() // not compacted yet
        && follower.nextIndex() <= server.log().lastIndex();
  }

  private void sendBatch(LeaderState leadership, NodeId peer, FollowerProgress progress) {
    long nextIndex = progress.nextIndex();
    int maxBytes = server.config().batching().maxBytes();
    boolean tooLarge = Log.entryBytes(server.log().entryAt(nextIndex)) > maxBytes;
    // Under correct rules, this is nextIndex: no entry is skipped, however large.
    long firstIndex = Math.min(rules.sendsFrom(nextIndex, tooLarge), server.log().lastIndex());
    List<Entry> batch = server.log().entriesFrom(firstIndex, maxBytes);
    emitAppend(leadership, peer, nextIndex - 1, batch);
    long bytes = batch.stream().mapToLong(Log::entryBytes).sum();
    progress.onBatchSent(batch.getLast().index(), bytes);
    if (server.config().batching().minimizesMessages()) {
      progress.onHeartbeatSent(server.nowNanos());
    }
  }

  /**
   * Sends every follower a heartbeat with prevLogIndex = nextIndex - 1, so a follower that lacks
   * the last sent entry rejects it.
   */
  void sendHeartbeats(LeaderState leadership) {
    sendHeartbeats(leadership, follower -> true);
  }

  private void sendHeartbeats(LeaderState leadership, Predicate<FollowerProgress> isRecipient) {
    long now = server.nowNanos();
    if (leadership.allProgress().stream().anyMatch(isRecipient)) {
      beginLeaseRound(leadership);
    }
    long oldestHeartbeatNanos = now;
    for (Map.Entry<NodeId, FollowerProgress> follower : leadership.followers().entrySet()) {
      FollowerProgress progress = follower.getValue();
      if (isRecipient.test(progress)) {
        emitEmptyAppend(leadership, follower.getKey(), progress.nextIndex() - 1);
        progress.onHeartbeatSent(now);
      }
      oldestHeartbeatNanos = Math.min(oldestHeartbeatNanos, progress.lastHeartbeatNanos());
    }
    heartbeatDeadline = oldestHeartbeatNanos + server.config().timeouts().heartbeat().toNanos();
  }

  private void beginLeaseRound(LeaderState leadership) {
    if (leadership.lease().isEnabled()) {
      leadership.reads().beginRoundWithoutReads();
      leadership.lease().onRoundSent(leadership.reads().newestRound(), server.nowNanos());
    }
  }

  /**
   * Whether a follower needs a heartbeat. A leader that is configured to minimize messages skips a
   * follower to which it has recently sent entries.
   */
  private boolean isHeartbeatDue(FollowerProgress follower) {
    return !server.config().batching().minimizesMessages()
        || server.nowNanos() - follower.lastHeartbeatNanos()
            >= server.config().timeouts().heartbeat().toNanos();
  }

  /**
   * Starts confirming reads: sends each follower the newest round, in a heartbeat with prevLogIndex
   * = matchIndex.
   */
  void broadcastReadRound(LeaderState leadership) {
    leadership.lease().onRoundSent(leadership.reads().newestRound(), server.nowNanos());
    leadership
        .followers()
        .forEach((peer, progress) -> emitEmptyAppend(leadership, peer, progress.matchIndex()));
  }

  /**
   * Stops replicating to servers that are not members. They get the commit index once more, so that
   * they learn of their removal.
   */
  void dropNonMembers(LeaderState leadership, Set<NodeId> members) {
    if (leadership.followers().size() < members.size()) {
      return; // the usual case: the followers are exactly the members other than this leader
    }
    for (NodeId peer : List.copyOf(leadership.followers().keySet())) {
      if (!members.contains(peer)) {
        emitEmptyAppend(leadership, peer, leadership.progressOf(peer).orElseThrow().matchIndex());
        leadership.stopReplicating(peer);
      }
    }
  }

  private void emitEmptyAppend(LeaderState leadership, NodeId peer, long prevLogIndex) {
    emitAppend(leadership, peer, prevLogIndex, /* entries= */ List.of());
  }

  /**
   * Sends AppendEntries to a follower.
   *
   * @param prevLogIndex if this entry was compacted, the last compacted entry is used instead; a
   *     rejection then means that the follower needs a snapshot
   */
  private void emitAppend(
      LeaderState leadership, NodeId peer, long prevLogIndex, List<Entry> entries) {
    server.flushEntries();
    Message.AppendRequest request =
        new Message.AppendRequest(
            leadership.term(),
            server.log().idAt(Math.max(prevLogIndex, server.log().lastCompacted().index())),
            entries,
            server.commitIndex(),
            leadership.reads().newestRound());
    long logWrite = server.unsyncedWrites().pendingLogWrite(server.log().lastIndex());
    long writeToAwait = rules.appendLeavesAfter(logWrite); // 0 (none) under correct rules
    server.emit(new Effect.Send(peer, request, writeToAwait));
  }

  /** Keeps replicating in the new term after being deposed. Only planted flaws do this. */
  void sendInNewTerm(LeaderState oldLeadership) {
    for (Map.Entry<NodeId, FollowerProgress> follower : oldLeadership.followers().entrySet()) {
      long matchIndex = Math.min(follower.getValue().matchIndex(), server.log().lastIndex());
      List<Entry> entries =
          server.log().entriesFrom(matchIndex + 1, server.config().batching().maxBytes());
      EntryId previous = server.log().idAt(matchIndex);
      Message request =
          new Message.AppendRequest(
              server.term(), previous, entries, server.commitIndex(), /* round= */ 0);
      server.send(follower.getKey(), request);
    }
  }

  void onTick(LeaderState leadership) {
    if (server.nowNanos() >= quorumCheckDeadline) {
      scheduleNextQuorumCheck(leadership);
      boolean hasQuorum = server.quorum().confirmsLeadership(server::isReachable);
      if (!hasQuorum && rules.stepsDownWhenUnconfirmed()) {
        server.becomeFollower(server.term(), /* newLeader= */ Optional.empty());
        return;
      }
    }
    if (server.nowNanos() >= heartbeatDeadline) {
      for (FollowerProgress progress : leadership.allProgress()) {
        long silentNanos = server.nowNanos() - progress.lastHeardNanos();
        if (silentNanos >= server.minElectionTimeoutNanos() && rules.retries()) {
          progress.onUnresponsive(server.log().lastCompacted().index());
        }
      }
      sendHeartbeats(leadership, this::isHeartbeatDue);
    }
  }

  /**
   * Schedules the check for one election timeout after a majority last replied. If that time has
   * passed, counts the timeout from now.
   */
  private void scheduleNextQuorumCheck(LeaderState leadership) {
    long now = server.nowNanos();
    long timeoutNanos = server.maxElectionTimeoutNanos();
    long quorumContactNanos =
        server
            .quorum()
            .majorityValue(
                /* selfWeight= */ 1,
                id -> leadership.progressOf(id).map(FollowerProgress::lastHeardNanos).orElse(now));
    boolean isContactRecent = now - quorumContactNanos < timeoutNanos;
    quorumCheckDeadline = (isContactRecent ? quorumContactNanos : now) + timeoutNanos;
  }

  void onReply(LeaderState leadership, NodeId follower, Message.AppendReply reply) {
    if (reply.term() != leadership.term()) {
      return;
    }
    if (rules.stopsOnViolation()) {
      Assertion.atMost(
          reply.round(),
          leadership.reads().newestRound(),
          "a reply must not name a future read round");
    }
    FollowerProgress progress = leadership.progressOf(follower).orElseThrow();
    progress.onReply(
        server.nowNanos(), rules.roundConfirmed(reply.round(), leadership.reads().newestRound()));
    if (rules.isAcknowledged(reply.matched())) {
      Assertion.atMost(
          reply.index(),
          server.log().lastIndex(),
          "a follower must not acknowledge entries that the leader lacks");
      long newMatchIndex = rules.matchAfter(progress.matchIndex(), reply.index());
      progress.onAcknowledged(reply.index(), newMatchIndex, leadership.reads().newestRound());
    } else if (rules.retries()) {
      if (reply.index() < progress.matchIndex()) {
        onAcknowledgedEntryRejected(leadership, progress, reply);
      }
      long lastPossibleMatch = rules.mayAgreeUpTo(progress.matchIndex(), reply.index());
      boolean needsProbe = progress.onRejected(lastPossibleMatch);
      if (needsProbe) {
        probeAgain(leadership, follower, progress);
      }
    }
  }

  /** Sends a probe: a request that tests whether the logs match just before the new nextIndex. */
  private void probeAgain(LeaderState leadership, NodeId follower, FollowerProgress progress) {
    if (server.config().batching().minimizesMessages()) {
      progress.endProbing(); // the next batch of entries serves as the probe
    } else {
      emitEmptyAppend(leadership, follower, progress.nextIndex() - 1);
    }
  }

  /**
   * Handles the rejection of an already acknowledged entry. Usually the rejection is just stale.
   * But if the rejected request's round began after the acknowledgement, the follower has lost
   * entries from its disk. If no round has begun since the acknowledgement, the leader begins one,
   * so that the next reply can tell the two cases apart.
   */
  private void onAcknowledgedEntryRejected(
      LeaderState leadership, FollowerProgress progress, Message.AppendReply reply) {
    if (progress.isRoundAfterLastAck(reply.round())) {
      progress.onEntriesLost(reply.index());
    } else if (!progress.isRoundAfterLastAck(leadership.reads().newestRound())) {
      leadership.reads().beginRoundWithoutReads();
    }
  }
}
