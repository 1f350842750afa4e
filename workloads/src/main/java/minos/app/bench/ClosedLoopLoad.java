package minos.app.bench;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import minos.client.ClientResponse;
import minos.client.ClusterView;
import minos.kv.Reply;
import minos.raft.NodeId;

/**
 * Sends a new request for each answer, so that the number of unanswered requests stays the same,
 * and measures the latency of each.
 */
final class ClosedLoopLoad {
  private static final long DRAIN_NANOS = 5_000_000_000L;

  private final LongSupplier clock;
  private final LongSupplier cpu;
  private long failed;

  /**
   * @param clock monotonic, in nanoseconds
   * @param cpu CPU time used so far by servers and client, in nanoseconds
   */
  ClosedLoopLoad(LongSupplier clock, LongSupplier cpu) {
    this.clock = clock;
    this.cpu = cpu;
  }

  BenchResult run(List<BenchConnection> connections, BenchLoad load) throws IOException {
    try (Selector selector = begin(connections, load)) {
      LatencySamples ignored = new LatencySamples();
      keepGoing(selector, load, until(load.warmUp()), () -> ignored);
      failed = 0;
      long cpuBefore = cpu.getAsLong();
      long begun = clock.getAsLong();
      LatencySamples samples = new LatencySamples();
      keepGoing(selector, load, until(load.time()), () -> samples);
      double seconds = (clock.getAsLong() - begun) / 1e9;
      long cpuNanos = cpu.getAsLong() - cpuBefore;
      drain(selector, connections);
      return BenchResult.of(samples, seconds, cpuNanos, failed);
    }
  }

  /**
   * Runs the load without warm-up, until the caller ends it.
   *
   * @param samples receives the next latencies
   * @throws IOException also at the first failed request, since later values would not be
   *     comparable
   */
  void run(
      List<BenchConnection> connections,
      BenchLoad load,
      BooleanSupplier goesOn,
      Supplier<LatencySamples> samples)
      throws IOException {
    try (Selector selector = begin(connections, load)) {
      failed = 0;
      keepGoing(selector, load, () -> failed == 0 && goesOn.getAsBoolean(), samples);
      Optional<ClientResponse> refusal =
          connections.stream().flatMap(connection -> connection.refusal().stream()).findFirst();
      if (refusal.isPresent()) {
        throw new IOException(why(refusal.get()));
      }
      drain(selector, connections);
    }
  }

  /** Explains in one line why a request failed. */
  static String why(ClientResponse refusal) {
    return switch (refusal) {
      case ClientResponse.Rejected(long id, Optional<NodeId> next) -> leadershipLost(next);
      case ClientResponse.Indeterminate(long id, Optional<NodeId> next) -> leadershipLost(next);
      case ClientResponse.NoSpace(long id) -> "the leader's disk is full";
      case ClientResponse.Answered(long id, Reply reply) ->
          "unexpected answer of the leader: " + reply;
      case ClientResponse.Declined(long id, String why) ->
          "the leader rejected the request: " + why;
      case ClientResponse.Administered(long id, ClusterView cluster) ->
          "unexpected answer of the leader: " + cluster;
    };
  }

  private static String leadershipLost(Optional<NodeId> next) {
    return "the leader lost its leadership"
        + next.map(id -> " to " + id).orElse("")
        + "; the machine is overloaded, try again when it is idle";
  }

  private Selector begin(List<BenchConnection> connections, BenchLoad load) throws IOException {
    Selector selector = Selector.open();
    for (BenchConnection connection : connections) {
      connection.channel().configureBlocking(false);
      connection.channel().register(selector, SelectionKey.OP_READ, connection);
      connection.begin(load.perConnection(), load.kind(), clock.getAsLong());
    }
    return selector;
  }

  private BooleanSupplier until(Duration time) {
    long end = clock.getAsLong() + time.toNanos();
    return () -> clock.getAsLong() < end;
  }

  private void keepGoing(
      Selector selector, BenchLoad load, BooleanSupplier goesOn, Supplier<LatencySamples> samples)
      throws IOException {
    while (goesOn.getAsBoolean()) {
      turn(selector, Optional.of(load.kind()), samples.get());
    }
  }

  /** Waits for the last requests, so that the next measurement starts with none outstanding. */
  private void drain(Selector selector, List<BenchConnection> connections) throws IOException {
    LatencySamples ignored = new LatencySamples();
    long end = clock.getAsLong() + DRAIN_NANOS;
    while (!connections.stream().allMatch(BenchConnection::isIdle)) {
      if (clock.getAsLong() > end) {
        throw new IOException("requests without an answer 5 s after the last one was sent");
      }
      turn(selector, Optional.empty(), ignored);
    }
  }

  private void turn(Selector selector, Optional<BenchLoad.Kind> kind, LatencySamples samples)
      throws IOException {
    selector.select(100);
    long now = clock.getAsLong();
    for (SelectionKey key : selector.selectedKeys()) {
      failed += ((BenchConnection) key.attachment()).advance(kind, now, samples);
    }
    selector.selectedKeys().clear();
  }
}
