package minos.systems.simulated;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import minos.generate.Seed;
import minos.raft.CompactionSettings;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftTimeouts;
import minos.sim.ExtraDelayRule;
import minos.sim.SimSettings;

/**
 * Settings of the servers and clients of a simulated cluster.
 *
 * @param leases whether leaders serve reads by lease
 * @param segmentBytes size of a log file
 * @param batchBytes limit for the entries in one append request
 * @param sessionExpirySpeedup the factor by which session expiry is sped up
 * @param slowToApply whether state machines are busy from time to time, and so apply entries late
 * @param serverTimeout how long a client waits for a server before it tries the next
 */
public record SimulatedKvSettings(
    boolean leases,
    int segmentBytes,
    int batchBytes,
    CompactionSettings compaction,
    int sessionExpirySpeedup,
    boolean slowToApply,
    Duration serverTimeout,
    RaftTimeouts timeouts) {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int MIN_WINDOW_BYTES = 512;

  /** At this speedup, sessions expire within half a second, so some retries arrive too late. */
  private static final int FAST_EXPIRY_SPEEDUP = 150;

  private static final long LOW_LATENCY_NANOS = Duration.ofMillis(4).toNanos();

  private static final Duration SHORT_SERVER_TIMEOUT = Duration.ofMillis(200);

  /** A timeout that is long enough for a leader without a majority to step down and answer. */
  private static final Duration LONG_SERVER_TIMEOUT = Duration.ofMillis(800);

  /**
   * The default settings: small files, so that a run has many log segments, snapshots and snapshot
   * transfers.
   */
  public static final SimulatedKvSettings DEFAULT =
      new SimulatedKvSettings(
          /* leases= */ false,
          /* segmentBytes= */ 64 * KIB,
          /* batchBytes= */ MIB,
          new CompactionSettings(
              /* thresholdBytes= */ 16 * KIB, /* retainedBytes= */ 4 * KIB, /* chunkBytes= */ KIB),
          /* sessionExpirySpeedup= */ 1,
          /* slowToApply= */ false,
          SHORT_SERVER_TIMEOUT,
          RaftTimeouts.DEFAULT);

  /**
   * Draws random settings from a seed.
   *
   * @param simSettings describes the network. If it often reorders messages, leaders are never
   *     limited to one entry per append request, since a lagging server would never catch up
   */
  public static SimulatedKvSettings random(long seed, SimSettings simSettings) {
    Seed tuningSeed = new Seed(seed).child("tuning");
    boolean rarelyReorders =
        simSettings.extraDelay() == ExtraDelayRule.NONE
            && simSettings.networkDelay().maxNanos() <= LOW_LATENCY_NANOS;
    int smallestBatchBytes = rarelyReorders ? 1 : 4 * KIB; // 1 byte means one entry per request
    // A choice that is listed twice is twice as likely.
    return new SimulatedKvSettings(
        /* leases= */ tuningSeed.child("leases").flip(),
        tuningSeed.child("segment").pick(List.of(4 * KIB, 16 * KIB, 64 * KIB)),
        tuningSeed.child("batch").pick(List.of(smallestBatchBytes, 4 * KIB, MIB)),
        new CompactionSettings(
            tuningSeed.child("compact").pick(List.of(2 * KIB, 16 * KIB, 16 * KIB)),
            /* retainedBytes= */ tuningSeed.child("keep").pick(List.of(0, 256, 4 * KIB)),
            tuningSeed.child("chunk").pick(List.of(512, KIB, 4 * KIB))),
        /* sessionExpirySpeedup= */ tuningSeed
            .child("pace")
            .pick(List.of(1, 1, FAST_EXPIRY_SPEEDUP)),
        /* slowToApply= */ tuningSeed.child("apply").below(4) == 0,
        /* serverTimeout= */ tuningSeed
            .child("patience")
            .pick(List.of(SHORT_SERVER_TIMEOUT, SHORT_SERVER_TIMEOUT, LONG_SERVER_TIMEOUT)),
        RaftTimeouts.DEFAULT);
  }

  /** A copy with very small files, so that file faults and crash points take effect often. */
  public SimulatedKvSettings withSmallFiles() {
    return new SimulatedKvSettings(
        leases,
        /* segmentBytes= */ 4 * KIB,
        batchBytes,
        new CompactionSettings(
            /* thresholdBytes= */ KIB,
            Math.min(256, compaction.retainedBytes()),
            compaction.chunkBytes()),
        sessionExpirySpeedup,
        slowToApply,
        serverTimeout,
        timeouts);
  }

  public SimulatedKvSettings withLeases(boolean enabled) {
    return new SimulatedKvSettings(
        enabled,
        segmentBytes,
        batchBytes,
        compaction,
        sessionExpirySpeedup,
        slowToApply,
        serverTimeout,
        timeouts);
  }

  RaftConfig raftConfig(NodeId self, List<NodeId> servers, long incarnation, long seed) {
    // The window limits the unacknowledged entries of one follower.
    int windowBytes = Math.clamp(4L * batchBytes, MIN_WINDOW_BYTES, MIB);
    return new RaftConfig(
        self,
        incarnation,
        Membership.of(servers),
        timeouts,
        new RaftConfig.Batching(batchBytes, windowBytes, /* minimizesMessages= */ false),
        seed,
        leases ? OptionalDouble.of(RaftKvSimulation.TOLERATED_CLOCK_DRIFT) : OptionalDouble.empty(),
        compaction);
  }
}
