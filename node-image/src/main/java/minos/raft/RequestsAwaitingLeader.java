package minos.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Holds client requests while this server waits for a new leader or for the leader's answer. Until
 * a leader is known they are held, within limits and for at most an election timeout, so that an
 * election does not cause a storm of retries. Then the client is sent to the leader, or, for a read
 * that any server may answer, this server asks the leader for a read index (dissertation §6.4).
 */
final class RequestsAwaitingLeader {
  /** The maximum number of held requests; further ones are rejected at once. */
  static final int REQUESTS_MAX = 1_000;

  static final long BYTES_MAX = 4 << 20;

  /**
   * A held request.
   *
   * @param command to be proposed; empty for a read
   * @param anywhere whether this server may answer the read itself
   * @param untilNanos when it is rejected
   */
  private record Held(long request, Optional<Payload> command, boolean anywhere, long untilNanos) {
    long bytes() {
      return command.map(payload -> (long) payload.size()).orElse(0L);
    }
  }

  /** Reads that wait for one read index from the leader. */
  private record Asked(NodeId leader, long id, List<Held> reads) {}

  private static final long NEVER = Long.MAX_VALUE;

  private final ServerState server;
  private final RaftRules rules;
  private final Deque<Held> held = new ArrayDeque<>();
  private final Deque<Held> readers = new ArrayDeque<>();
  private Optional<Asked> asked = Optional.empty();
  private long heldBytes;
  private long askAgainNanos;

  /**
   * The last id of a read index request. Starts at a random number, so that a late answer to a
   * request from before a restart matches none.
   */
  private long lastId;

  RequestsAwaitingLeader(ServerState server) {
    this.server = server;
    this.rules = server.rules();
    this.lastId =
        new SplittableRandom(server.config().seed() * 31 + server.nowNanos()).nextLong() >>> 2;
  }

  void propose(long request, Payload command) {
    take(new Held(request, Optional.of(command), false, until()));
  }

  void read(long request, boolean anywhere) {
    take(new Held(request, Optional.empty(), anywhere, until()));
  }

  private long until() {
    return server.nowNanos() + server.maxElectionTimeoutNanos();
  }

  private void take(Held request) {
    if (followsLeader()) {
      if (request.anywhere()) {
        readers.addLast(request);
      } else {
        reject(request);
      }
    } else if (rules.waitsForLeader()
        && expectsLeader()
        && request.untilNanos() > server.nowNanos()
        && held.size() < REQUESTS_MAX
        && heldBytes + request.bytes() <= BYTES_MAX) {
      held.addLast(request);
      heldBytes += request.bytes();
    } else {
      reject(request);
    }
  }

  /**
   * No leader contacts a server that is not a member. A client that waited at two of those would
   * run out of time before it tries the others.
   */
  private boolean expectsLeader() {
    return server.leaderState().isPresent() || server.membership().all().contains(server.self());
  }

  private void reject(Held request) {
    server.emit(new Effect.Reject(request.request(), server.leader()));
  }

  /**
   * Continues with all requests that no longer have to wait.
   *
   * @param handsOver whether this server leads, but is transferring its leadership
   */
  void resumeAll(LogReplication replication, boolean handsOver) {
    List<Held> ready = new ArrayList<>();
    if (asked.isPresent() && !server.leader().equals(Optional.of(asked.get().leader()))) {
      ready.addAll(asked.get().reads());
      asked = Optional.empty();
    }
    if (!readers.isEmpty() && !followsLeader()) {
      ready.addAll(readers);
      readers.clear();
    }
    if (!held.isEmpty() && server.leader().isPresent() && !handsOver) {
      ready.addAll(held);
      held.clear();
      heldBytes = 0;
    }
    ready.forEach(request -> resume(request, replication));
    if (asked.isEmpty() && !readers.isEmpty()) {
      ask();
    }
  }

  private boolean followsLeader() {
    return server.leaderState().isEmpty() && server.leader().isPresent();
  }

  private void resume(Held request, LogReplication replication) {
    Optional<LeaderState> leadership = server.leaderState();
    if (leadership.isEmpty()) {
      take(request);
    } else if (request.command().isPresent()) {
      replication.propose(leadership.get(), request.request(), request.command().get());
    } else {
      leadership.get().reads().add(new PendingReads.Reader.Own(request.request()));
    }
  }

  private void ask() {
    asked = Optional.of(new Asked(server.leader().orElseThrow(), ++lastId, List.copyOf(readers)));
    readers.clear();
    send();
  }

  private void send() {
    askAgainNanos = server.nowNanos() + server.config().timeouts().heartbeat().toNanos();
    asked.ifPresent(query ->
        server.emit(
            new Effect.Send(
                query.leader(), new Message.ReadIndexRequest(server.term(), query.id()), 0)));
  }

  /** Handles the read index that the leader has sent; ignores late and repeated answers. */
  void onReply(Message.ReadIndexReply reply) {
    Optional<Asked> answered = asked.filter(query -> query.id() == reply.id());
    if (answered.isPresent()) {
      asked = Optional.empty();
      for (Held read : answered.get().reads()) {
        if (reply.granted()) {
          server.emit(new Effect.ServeRead(read.request(), rules.servesReadAt(reply.index())));
        } else {
          server.emit(new Effect.Reject(read.request(), Optional.empty()));
        }
      }
    }
  }

  void onTick() {
    while (!held.isEmpty() && held.getFirst().untilNanos() <= server.nowNanos()) {
      Held late = held.removeFirst();
      heldBytes -= late.bytes();
      reject(late);
    }
    asked
        .filter(query -> query.reads().getFirst().untilNanos() <= server.nowNanos())
        .ifPresent(query -> {
          query.reads().forEach(this::reject);
          asked = Optional.empty();
        });
    if (asked.isPresent() && askAgainNanos <= server.nowNanos()) {
      send();
    }
  }

  /** The time at which {@link #onTick} must be called next. */
  long deadline() {
    long first = held.isEmpty() ? NEVER : held.getFirst().untilNanos();
    return asked.isPresent() ? Math.min(first, askAgainNanos) : first;
  }
}
