package minos.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Holds client requests while there is no leader, so that an election causes no retry storm. Held
 * requests are limited in number and size, and wait at most an election timeout. Once a leader is
 * known, clients are redirected to it. A read that a follower may answer itself is not redirected:
 * it waits here for the leader's read index (Raft dissertation §6.4).
 */
final class RequestsAwaitingLeader {
  /** The maximum number of held requests; further ones are rejected at once. */
  static final int REQUESTS_MAX = 1_000;

  static final long BYTES_MAX = 4 << 20;

  /**
   * A held request.
   *
   * @param command the command to propose; empty for a read
   * @param allowsFollower whether this server may answer the read itself
   * @param deadlineNanos the time at which the request is rejected
   */
  private record HeldRequest(
      long number, Optional<Payload> command, boolean allowsFollower, long deadlineNanos) {
    long bytes() {
      return command.map(payload -> (long) payload.size()).orElse(0L);
    }
  }

  /** Reads that wait for one read index from the leader. */
  private record ReadIndexQuery(NodeId leader, long id, List<HeldRequest> reads) {}

  private static final long NEVER = Long.MAX_VALUE;

  private final ServerState server;
  private final RaftRules rules;
  private final Deque<HeldRequest> heldRequests = new ArrayDeque<>();

  /** Follower reads for the next ReadIndex request; only one such request is pending at a time. */
  private final Deque<HeldRequest> queuedFollowerReads = new ArrayDeque<>();

  private Optional<ReadIndexQuery> pendingQuery = Optional.empty();
  private long heldBytes;
  private long resendAtNanos;

  /**
   * The id of the last ReadIndex request. Starts at a random number, so that a late reply from
   * before a restart matches no request.
   */
  private long lastQueryId;

  RequestsAwaitingLeader(ServerState server) {
    this.server = server;
    this.rules = server.rules();
    SplittableRandom random = new SplittableRandom(server.config().seed() * 31 + server.nowNanos());
    this.lastQueryId = random.nextLong() >>> 2; // not negative, and far from overflowing
  }

  void propose(long request, Payload command) {
    queueHoldOrReject(
        new HeldRequest(request, Optional.of(command), /* allowsFollower= */ false, newDeadline()));
  }

  void read(long request, boolean allowsFollower) {
    queueHoldOrReject(
        new HeldRequest(request, /* command= */ Optional.empty(), allowsFollower, newDeadline()));
  }

  private long newDeadline() {
    return server.nowNanos() + server.maxElectionTimeoutNanos();
  }

  private void queueHoldOrReject(HeldRequest request) {
    if (followsKnownLeader()) {
      if (request.allowsFollower()) {
        queuedFollowerReads.addLast(request);
      } else {
        reject(request);
      }
    } else if (rules.waitsForLeader()
        && expectsLeader()
        && !isExpired(request)
        && hasCapacityFor(request)) {
      heldRequests.addLast(request);
      heldBytes += request.bytes();
    } else {
      reject(request);
    }
  }

  private boolean isExpired(HeldRequest request) {
    return request.deadlineNanos() <= server.nowNanos();
  }

  private boolean hasCapacityFor(HeldRequest request) {
    return heldRequests.size() < REQUESTS_MAX && heldBytes + request.bytes() <= BYTES_MAX;
  }

  /**
   * Whether this server leads, or a leader will contact it. No leader contacts a non-member, which
   * therefore rejects requests at once, so that its clients can still try a member.
   */
  private boolean expectsLeader() {
    return server.leaderState().isPresent() || server.membership().all().contains(server.self());
  }

  private void reject(HeldRequest request) {
    server.emit(new Effect.Reject(request.number(), server.leader()));
  }

  /**
   * Resumes all requests that no longer have to wait.
   *
   * @param isTransferring whether this server leads, but is transferring its leadership
   */
  void resumeUnblocked(LogReplication replication, boolean isTransferring) {
    List<HeldRequest> ready = new ArrayList<>();
    boolean leaderChangedSinceQuery =
        pendingQuery.isPresent()
            && !server.leader().equals(Optional.of(pendingQuery.get().leader()));
    if (leaderChangedSinceQuery) {
      ready.addAll(pendingQuery.orElseThrow().reads());
      pendingQuery = Optional.empty();
    }
    if (!queuedFollowerReads.isEmpty() && !followsKnownLeader()) {
      ready.addAll(queuedFollowerReads);
      queuedFollowerReads.clear();
    }
    if (!heldRequests.isEmpty() && server.leader().isPresent() && !isTransferring) {
      ready.addAll(heldRequests);
      heldRequests.clear();
      heldBytes = 0;
    }
    ready.forEach(request -> resume(request, replication));
    if (pendingQuery.isEmpty() && !queuedFollowerReads.isEmpty()) {
      requestReadIndex();
    }
  }

  private boolean followsKnownLeader() {
    return server.leaderState().isEmpty() && server.leader().isPresent();
  }

  private void resume(HeldRequest request, LogReplication replication) {
    Optional<LeaderState> leadership = server.leaderState();
    if (leadership.isEmpty()) {
      queueHoldOrReject(request);
    } else if (request.command().isPresent()) {
      replication.propose(leadership.get(), request.number(), request.command().get());
    } else {
      leadership.get().reads().add(new PendingReads.Reader.Local(request.number()));
    }
  }

  private void requestReadIndex() {
    NodeId leader = server.leader().orElseThrow();
    lastQueryId++;
    pendingQuery =
        Optional.of(new ReadIndexQuery(leader, lastQueryId, List.copyOf(queuedFollowerReads)));
    queuedFollowerReads.clear();
    sendQuery();
  }

  private void sendQuery() {
    resendAtNanos = server.nowNanos() + server.config().timeouts().heartbeat().toNanos();
    pendingQuery.ifPresent(query ->
        server.send(query.leader(), new Message.ReadIndexRequest(server.term(), query.id())));
  }

  /** Handles the read index that the leader has sent; ignores late and repeated answers. */
  void onReply(Message.ReadIndexReply reply) {
    Optional<ReadIndexQuery> answered = pendingQuery.filter(query -> query.id() == reply.id());
    if (answered.isPresent()) {
      pendingQuery = Optional.empty();
      for (HeldRequest read : answered.get().reads()) {
        if (reply.granted()) {
          server.emit(new Effect.ServeRead(read.number(), rules.servesReadAt(reply.index())));
        } else {
          server.emit(new Effect.Reject(read.number(), /* leader= */ Optional.empty()));
        }
      }
    }
  }

  void onTick() {
    while (!heldRequests.isEmpty() && isExpired(heldRequests.getFirst())) {
      HeldRequest expired = heldRequests.removeFirst();
      heldBytes -= expired.bytes();
      reject(expired);
    }
    if (pendingQuery.isPresent() && isExpired(pendingQuery.get().reads().getFirst())) {
      pendingQuery.get().reads().forEach(this::reject);
      pendingQuery = Optional.empty();
    }
    if (pendingQuery.isPresent() && resendAtNanos <= server.nowNanos()) {
      sendQuery();
    }
  }

  /** The time at which {@link #onTick} must be called next. */
  long nextDeadlineNanos() {
    long firstExpiry = heldRequests.isEmpty() ? NEVER : heldRequests.getFirst().deadlineNanos();
    return pendingQuery.isPresent() ? Math.min(firstExpiry, resendAtNanos) : firstExpiry;
  }
}
