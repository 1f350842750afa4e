package minos.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.raft.NodeId;

/**
 * Chooses the server for the next attempt of a call, and backs off while there seems to be no
 * leader. All times are in nanoseconds on the client's clock.
 */
final class RequestRouting {
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(320).toNanos();

  private final ServerSelector servers;

  /** Selects the server for reads that any server may answer; stays with one while it answers. */
  private final ServerSelector readServers;

  private final SplittableRandom random;
  private long pauseLimit = FIRST_PAUSE_NANOS;
  private long pausedUntil;

  /**
   * Creates the routing.
   *
   * @param servers the servers to contact; the first is tried first
   */
  RequestRouting(List<NodeId> servers, long seed, long now) {
    this.servers = new ServerSelector(servers);
    this.readServers = new ServerSelector(servers);
    this.random = new SplittableRandom(seed);
    this.pausedUntil = now;
  }

  /** Ends and resets the backoff, because a call starts after an idle period. */
  void resetAfterIdle(long now) {
    resetBackoff();
    pausedUntil = now;
  }

  /** Makes the next pause short again. */
  void resetBackoff() {
    pauseLimit = FIRST_PAUSE_NANOS;
  }

  /** The time until which no request may be sent. */
  long pausedUntil() {
    return pausedUntil;
  }

  /** Pauses for between half the limit and the limit, then doubles it: exponential backoff. */
  void backOff(long now) {
    if (now >= pausedUntil) {
      pausedUntil = now + pauseLimit / 2 + random.nextLong(pauseLimit / 2);
      pauseLimit = Math.min(2 * pauseLimit, LONGEST_PAUSE_NANOS);
    }
  }

  NodeId serverFor(PendingCall call) {
    return selectorFor(call).target();
  }

  private ServerSelector selectorFor(PendingCall call) {
    return call.isForAnyServer() ? readServers : servers;
  }

  /** Selects the server for reads that any server may answer; ignores an unknown server. */
  void readFrom(NodeId server) {
    readServers.select(server);
  }

  /** Records that a server has answered, so that the client stays with it. */
  void onAnswered(PendingCall call) {
    selectorFor(call).resetRedirects();
  }

  /**
   * Switches to another server, unless an earlier response has already caused the switch.
   *
   * @param leader the leader that this server named
   */
  void failOverFrom(NodeId server, PendingCall call, Optional<NodeId> leader, long now) {
    ServerSelector selector = selectorFor(call);
    Optional<NodeId> hint = call.isForAnyServer() ? Optional.empty() : leader;
    if (server.equals(selector.target()) && !selector.followRedirect(hint)) {
      backOff(now);
    }
  }

  /** Switches to the next server at once, because the current one does not answer. */
  void skipUnresponsive(NodeId silent, PendingCall call) {
    ServerSelector selector = selectorFor(call);
    if (silent.equals(selector.target())) {
      selector.selectNext();
    }
  }
}
