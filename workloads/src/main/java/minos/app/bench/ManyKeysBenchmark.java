package minos.app.bench;

import static minos.time.RealTime.systemNanos;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import minos.raft.NodeId;

/** Measures a store with many keys: latency during snapshots, restart time, and memory. */
record ManyKeysBenchmark(RaftServers servers, BenchOutput out) {
  private static final int OUTSTANDING = 64;
  private static final BenchLoad PUTS =
      new BenchLoad(BenchLoad.Kind.PUT, OUTSTANDING, Duration.ZERO, Duration.ZERO);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The minimum time that a comparison needs with a snapshot in progress, and also without one. */
  private static final Duration WORTH_A_FIGURE = Duration.ofSeconds(10);

  void run(int count) throws IOException {
    String phase = String.format(Locale.ROOT, "while writing %,d keys", count);
    ClosedLoopLoad loop = servers.connect(PUTS, new KeySequence(count));
    try (loop) {
      LatencySamples written = new LatencySamples();
      long begun = systemNanos();
      loop.runWhile(() -> written.size() < count, () -> written);
      out.say("%,d keys of 256 bytes written in %.1f s", count, secondsSince(begun));
      phase = "during snapshots";
      reportSnapshots(loop);
    } catch (IOException e) {
      throw new IOException(phase + ": " + e.getMessage(), e);
    }
    reportRestart(count);
  }

  /** Compares the latency with and without a snapshot in progress. */
  private void reportSnapshots(ClosedLoopLoad loop) throws IOException {
    LatencySamples quiet = new LatencySamples();
    LatencySamples busy = new LatencySamples();
    LatencySamples between = new LatencySamples();
    long end = systemNanos() + PATIENCE.toNanos();
    try (SnapshotWatch watch = new SnapshotWatch(servers)) {
      loop.runWhile(
          () -> !watch.hasSeenBothFor(WORTH_A_FIGURE) && systemNanos() < end,
          () ->
              switch (watch.now()) {
                case QUIET -> quiet;
                case SNAPSHOT -> busy;
                case UNKNOWN -> between;
              });
    }
    if (quiet.size() == 0 || busy.size() == 0) {
      String what = busy.size() == 0 ? "no snapshot" : "snapshots all the time";
      out.say("nothing to compare: within %d s the servers took %s", PATIENCE.toSeconds(), what);
      return;
    }
    double quietMillis = quiet.percentile(99) / 1e6;
    double busyMillis = busy.percentile(99) / 1e6;
    out.say(
        "puts over all keys, %d outstanding: p99 %.1f ms; during snapshots %.1f ms, %.1f times"
            + " that; %,d and %,d puts",
        OUTSTANDING, quietMillis, busyMillis, busyMillis / quietMillis, quiet.size(), busy.size());
  }

  private void reportRestart(int count) throws IOException {
    long peak = servers.peakBytes();
    NodeId leader = servers.leader();
    servers.kill(leader.name());

    NodeId next = Retry.until("a leader", PATIENCE, servers::leader);
    long term = servers.term(next);
    long begun = systemNanos();
    servers.restart(leader, PATIENCE);
    out.say(
        "a killed server with %,d keys catches up within %.1f s after its restart; peak"
            + " memory of a server %,d MB (maximum heap %s)",
        count,
        secondsSince(begun),
        Math.max(peak, servers.peakBytes()) >> 20,
        RaftServers.MAX_HEAP);
    if (servers.term(next) != term) {
      out.say("%s lost its leadership meanwhile, so the time includes an election", next);
    }
  }

  private static double secondsSince(long nanos) {
    return (systemNanos() - nanos) / 1e9;
  }
}
