package minos.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.raft.NodeId;

/**
 * Chooses the server for the next attempt of a call, and pauses while no server seems to lead. All
 * times are in nanoseconds on the client's clock.
 */
final class RequestRouting {
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(320).toNanos();

  private final ServerSelector servers;

  /** Selects the server for reads that any server may answer; stays with one while it answers. */
  private final ServerSelector anyServers;

  private final SplittableRandom random;
  private long pauseLimit = FIRST_PAUSE_NANOS;
  private long pausedUntil;

  /**
   * @param servers to ask; the first is tried first
   */
  RequestRouting(List<NodeId> servers, long seed, long now) {
    this.servers = new ServerSelector(servers);
    this.anyServers = new ServerSelector(servers);
    this.random = new SplittableRandom(seed);
    this.pausedUntil = now;
  }

  /** Forgets earlier pauses, because a call begins after a time without calls. */
  void begin(long now) {
    forgetPauses();
    pausedUntil = now;
  }

  /** Makes the next pause short again. */
  void forgetPauses() {
    pauseLimit = FIRST_PAUSE_NANOS;
  }

  /** The time until which no request may be sent. */
  long pausedUntil() {
    return pausedUntil;
  }

  /** Pauses for between half the limit and the limit, then doubles it: exponential backoff. */
  void pause(long now) {
    if (now >= pausedUntil) {
      pausedUntil = now + pauseLimit / 2 + random.nextLong(pauseLimit / 2);
      pauseLimit = Math.min(2 * pauseLimit, LONGEST_PAUSE_NANOS);
    }
  }

  NodeId serverFor(PendingCall call) {
    return serversFor(call).target();
  }

  private ServerSelector serversFor(PendingCall call) {
    return call.isForAnyServer() ? anyServers : servers;
  }

  /** Selects the server for reads that any server may answer, if it is one of those to ask. */
  void readFrom(NodeId server) {
    anyServers.select(server);
  }

  /** Records that a server has answered, so that the client stays with it. */
  void answered(PendingCall call) {
    serversFor(call).settle();
  }

  /**
   * Switches to another server, unless an earlier answer has already done so.
   *
   * @param leader that this server named
   */
  void turnFrom(NodeId server, PendingCall call, Optional<NodeId> leader, long now) {
    ServerSelector asked = serversFor(call);
    Optional<NodeId> hint = call.isForAnyServer() ? Optional.empty() : leader;
    if (server.equals(asked.target()) && !asked.follow(hint)) {
      pause(now);
    }
  }

  /** Switches to the next server at once, because the current one does not answer. */
  void passOver(NodeId silent, PendingCall call) {
    ServerSelector asked = serversFor(call);
    if (silent.equals(asked.target())) {
      asked.next();
    }
  }
}
