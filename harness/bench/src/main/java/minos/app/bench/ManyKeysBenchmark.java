package minos.app.bench;

import static minos.time.RealTime.systemNanos;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import minos.raft.NodeId;
import minos.time.Attempt;
import minos.time.Polling;

/** Measures a store with many keys: latency during snapshots, restart time, and memory. */
record ManyKeysBenchmark(RaftServers servers, BenchOutput out) {
  private static final int OUTSTANDING_PUTS = 64;
  private static final BenchLoad PUTS =
      new BenchLoad(
          BenchLoad.Kind.PUT,
          OUTSTANDING_PUTS,
          /* warmUp= */ Duration.ZERO,
          /* duration= */ Duration.ZERO);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The minimum sampling time, both during and between snapshots. */
  private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(10);

  void run(int keyCount) throws IOException {
    String phase = String.format(Locale.ROOT, "while writing %,d keys", keyCount);
    ClosedLoopLoad loop = servers.connect(PUTS, new KeySequence(keyCount));
    try (loop) {
      LatencySamples samples = new LatencySamples();
      long startNanos = systemNanos();
      loop.runWhile(() -> samples.size() < keyCount, () -> samples);
      out.printLine("%,d keys of 256 bytes written in %.1f s", keyCount, secondsSince(startNanos));
      phase = "during snapshots";
      reportSnapshots(loop);
    } catch (IOException e) {
      throw new IOException(phase + ": " + e.getMessage(), e);
    }
    reportRestart(keyCount);
  }

  /** Compares the latency with and without a snapshot in progress. */
  private void reportSnapshots(ClosedLoopLoad loop) throws IOException {
    LatencySamples withoutSnapshot = new LatencySamples();
    LatencySamples duringSnapshot = new LatencySamples();
    LatencySamples unclassified = new LatencySamples();
    long deadline = systemNanos() + TIMEOUT.toNanos();
    try (SnapshotWatch watch = new SnapshotWatch(servers)) {
      loop.runWhile(
          () -> !watch.hasSampledBothFor(MIN_SAMPLE_TIME) && systemNanos() < deadline,
          () ->
              switch (watch.currentPhase()) {
                case QUIET -> withoutSnapshot;
                case SNAPSHOT -> duringSnapshot;
                case UNKNOWN -> unclassified;
              });
    }
    if (withoutSnapshot.size() == 0 || duringSnapshot.size() == 0) {
      String problem = duringSnapshot.size() == 0 ? "no snapshot" : "snapshots all the time";
      out.printLine(
          "nothing to compare: within %d s the servers took %s", TIMEOUT.toSeconds(), problem);
      return;
    }
    double quietP99Millis = withoutSnapshot.percentile(99) / 1e6;
    double snapshotP99Millis = duringSnapshot.percentile(99) / 1e6;
    out.printLine(
        "puts over all keys, %d outstanding: p99 %.1f ms; during snapshots %.1f ms, %.1f times"
            + " that; %,d and %,d puts",
        OUTSTANDING_PUTS,
        quietP99Millis,
        snapshotP99Millis,
        snapshotP99Millis / quietP99Millis,
        withoutSnapshot.size(),
        duringSnapshot.size());
  }

  private void reportRestart(int keyCount) throws IOException {
    long peakBytesBeforeKill = servers.peakRssBytes();
    NodeId leader = servers.leader();
    servers.kill(leader.name());

    NodeId newLeader = servers.awaitLeader(TIMEOUT);
    long term = servers.term(newLeader);
    long startNanos = systemNanos();
    servers.restart(leader, TIMEOUT);
    out.printLine(
        "a killed server with %,d keys catches up within %.1f s after its restart; peak"
            + " memory of a server %,d MB (maximum heap %s)",
        keyCount,
        secondsSince(startNanos),
        Math.max(peakBytesBeforeKill, servers.peakRssBytes()) >> 20,
        RaftServers.MAX_HEAP);
    if (servers.term(newLeader) != term) {
      out.printLine(
          "%s lost its leadership meanwhile, so the time includes an election", newLeader);
    }
  }

  private static double secondsSince(long startNanos) {
    return (systemNanos() - startNanos) / 1e9;
  }

  /** Observes on its own thread whether any server is taking a snapshot. */
  private static final class SnapshotWatch implements AutoCloseable {
    /** Whether a snapshot is in progress at one moment. */
    enum Phase {
      QUIET,
      SNAPSHOT,

      /** Just after a snapshot, whose last fsync may still be running; or the poll failed. */
      UNKNOWN
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftServers servers;

    private volatile Phase currentPhase = Phase.UNKNOWN;
    private final AtomicLong totalQuietNanos = new AtomicLong();
    private final AtomicLong totalSnapshotNanos = new AtomicLong();
    private volatile boolean closed;

    SnapshotWatch(RaftServers servers) {
      this.servers = servers;
      Thread.ofPlatform().daemon().name("snapshot-watch").start(this::watch);
    }

    Phase currentPhase() {
      return currentPhase;
    }

    /** Whether both QUIET and SNAPSHOT have been observed for at least this long. */
    boolean hasSampledBothFor(Duration time) {
      return Math.min(totalQuietNanos.get(), totalSnapshotNanos.get()) >= time.toNanos();
    }

    private void watch() {
      long lastPollNanos = systemNanos();
      // Start as if the last snapshot had already settled.
      long lastSnapshotNanos = lastPollNanos - SETTLE_NANOS;
      while (!closed) {
        Polling.pause(POLL_INTERVAL);
        Attempt<Boolean> answer = Attempt.at(servers::isTakingSnapshot);
        long now = systemNanos();
        if (answer instanceof Attempt.Succeeded<Boolean>(Boolean isTakingSnapshot)
            && isTakingSnapshot) {
          lastSnapshotNanos = now;
          totalSnapshotNanos.addAndGet(now - lastPollNanos);
          currentPhase = Phase.SNAPSHOT;
        } else if (answer instanceof Attempt.Failed || now - lastSnapshotNanos < SETTLE_NANOS) {
          currentPhase = Phase.UNKNOWN;
        } else {
          totalQuietNanos.addAndGet(now - lastPollNanos);
          currentPhase = Phase.QUIET;
        }
        lastPollNanos = now;
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
