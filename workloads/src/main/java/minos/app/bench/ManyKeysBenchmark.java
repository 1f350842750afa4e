package minos.app.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import minos.raft.NodeId;

/** Measures a store with many keys: latency during snapshots, restart time, and memory. */
record ManyKeysBenchmark(RaftServers servers, LongSupplier clock, Consumer<String> say) {
  private static final int OUTSTANDING = 64;
  private static final BenchLoad PUTS =
      new BenchLoad(BenchLoad.Kind.PUT, OUTSTANDING, Duration.ZERO, Duration.ZERO);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The minimum time that a comparison needs with a snapshot in progress, and also without one. */
  private static final Duration WORTH_A_FIGURE = Duration.ofSeconds(10);

  private static final double NANOS_PER_SECOND = 1e9;

  void run(int count) throws IOException {
    List<BenchConnection> connections =
        new RaftBenchCluster(servers, clock).open(PUTS.connections(), new KeySequence(count));
    try (SnapshotWatch watch = new SnapshotWatch(servers, clock)) {
      ClosedLoopLoad loop = new ClosedLoopLoad(clock, () -> 0);
      LatencySamples written = new LatencySamples();
      long begun = clock.getAsLong();
      measure(
          String.format(Locale.ROOT, "while writing %,d keys", count),
          () -> loop.run(connections, PUTS, () -> written.size() < count, () -> written));
      say.accept(
          String.format(
              Locale.ROOT,
              "%,d keys of 256 bytes written in %.1f s",
              count,
              seconds(clock.getAsLong() - begun)));
      measure("during snapshots", () -> reportSnapshots(loop, connections, watch));
    } finally {
      RaftBenchCluster.close(connections);
    }
    reportRestart(count);
  }

  private interface Measurement {
    void take() throws IOException;
  }

  /** Takes a measurement; if it fails, the exception names the measurement. */
  private static void measure(String when, Measurement measurement) throws IOException {
    try {
      measurement.take();
    } catch (IOException e) {
      throw new IOException(when + ": " + e.getMessage(), e);
    }
  }

  /** Compares the latency with and without a snapshot in progress. */
  private void reportSnapshots(
      ClosedLoopLoad loop, List<BenchConnection> connections, SnapshotWatch watch)
      throws IOException {
    LatencySamples quiet = new LatencySamples();
    LatencySamples busy = new LatencySamples();
    LatencySamples between = new LatencySamples();
    long end = clock.getAsLong() + PATIENCE.toNanos();
    watch.start();
    loop.run(
        connections,
        PUTS,
        () -> !isEnough(watch) && clock.getAsLong() < end,
        () ->
            switch (watch.now()) {
              case QUIET -> quiet;
              case SNAPSHOT -> busy;
              case UNKNOWN -> between;
            });
    say.accept(compared(quiet, busy));
  }

  private static String compared(LatencySamples quiet, LatencySamples busy) {
    if (quiet.size() == 0 || busy.size() == 0) {
      String what = busy.size() == 0 ? "no snapshot" : "snapshots all the time";
      return String.format(
          Locale.ROOT,
          "nothing to compare: within %d s the servers took %s",
          PATIENCE.toSeconds(),
          what);
    }
    double quietMillis = quiet.percentile(99) / 1e6;
    double busyMillis = busy.percentile(99) / 1e6;
    return String.format(
        Locale.ROOT,
        "puts over all keys, %d outstanding: p99 %.1f ms; during snapshots %.1f ms,"
            + " %.1f times that; %,d and %,d puts",
        OUTSTANDING,
        quietMillis,
        busyMillis,
        busyMillis / quietMillis,
        quiet.size(),
        busy.size());
  }

  private static boolean isEnough(SnapshotWatch watch) {
    return watch.quietNanos() >= WORTH_A_FIGURE.toNanos()
        && watch.busyNanos() >= WORTH_A_FIGURE.toNanos();
  }

  private void reportRestart(int count) throws IOException {
    long peak = servers.peakBytes();
    NodeId leader = servers.leader();
    servers.kill(leader);
    Retry retry = new Retry(clock);
    NodeId next = retry.until("a leader", PATIENCE, servers::leader);
    long term = servers.term(next);
    long begun = clock.getAsLong();
    servers.start(leader);
    long ignored =
        retry.until(leader + " to catch up", PATIENCE, () -> servers.requireCaughtUp(leader));
    say.accept(
        String.format(
            Locale.ROOT,
            "a killed server with %,d keys catches up within %.1f s after its restart; peak"
                + " memory of a server %,d MB (maximum heap %s)",
            count,
            seconds(clock.getAsLong() - begun),
            Math.max(peak, servers.peakBytes()) >> 20,
            RaftServers.MAX_HEAP));
    if (servers.term(next) != term) {
      say.accept(next + " lost its leadership meanwhile, so the time includes an election");
    }
  }

  private static double seconds(long nanos) {
    return nanos / NANOS_PER_SECOND;
  }
}
