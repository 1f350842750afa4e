package minos.raft;

import java.util.List;
import java.util.OptionalDouble;

/**
 * Fixed settings of a server.
 *
 * @param incarnation a random id of this server's disk; {@link Member#UNKNOWN_INCARNATION} disables
 *     the check for wiped disks
 * @param initialMembership the members of a new cluster, identical on all its servers; {@link
 *     Membership#EMPTY} when joining. A membership in the log takes precedence
 * @param seed the random seed for election timeouts
 * @param leaseDrift the bound on monotonic clock drift (0.01 is 1%); enables {@link LeaderLease}
 *     reads. Must be the same on all servers
 * @param compaction when to take snapshots, and how much log to keep
 */
public record RaftConfig(
    NodeId self,
    long incarnation,
    Membership initialMembership,
    RaftTimeouts timeouts,
    Batching batching,
    long seed,
    OptionalDouble leaseDrift,
    CompactionSettings compaction) {

  /**
   * The default limit of unacknowledged bytes per follower: enough for a fast network, and not too
   * much for a slow one.
   */
  private static final int DEFAULT_WINDOW_BYTES = 1 << 20;

  /**
   * How a leader sends entries to a follower.
   *
   * @param maxBytes the size limit for the entries of one {@link Message.AppendRequest}, payload
   *     plus 32 bytes each; a single larger entry is sent alone
   * @param windowBytes the size limit for unacknowledged entries of one follower, counted in the
   *     same way
   * @param minimizesMessages whether a leader sends fewer messages: a batch of entries then also
   *     serves as a heartbeat and, after a rejection, as the request that looks for the last entry
   *     on which both logs agree
   */
  public record Batching(int maxBytes, int windowBytes, boolean minimizesMessages) {
    public Batching {
      Assertion.that(windowBytes > 0, "the window size must be positive");
    }
  }

  public RaftConfig {
    leaseDrift.ifPresent(drift ->
        Assertion.that(
            drift >= 0 && drift < 1, "the clock drift must be at least 0 and less than 1"));
  }

  /** Creates settings without leases, with the default window and compaction. */
  public RaftConfig(
      NodeId self,
      long incarnation,
      Membership initialMembership,
      RaftTimeouts timeouts,
      int maxBatchBytes,
      long seed) {
    this(
        self,
        incarnation,
        initialMembership,
        timeouts,
        new Batching(maxBatchBytes, DEFAULT_WINDOW_BYTES, /* minimizesMessages= */ false),
        seed,
        /* leaseDrift= */ OptionalDouble.empty(),
        CompactionSettings.DEFAULT);
  }

  /** Creates settings for clusters whose disks are never wiped. */
  public RaftConfig(
      NodeId self, List<NodeId> servers, RaftTimeouts timeouts, int maxBatchBytes, long seed) {
    this(self, Member.UNKNOWN_INCARNATION, Membership.of(servers), timeouts, maxBatchBytes, seed);
  }

  /** Creates settings with default timeouts. */
  public static RaftConfig of(NodeId self, List<NodeId> servers, long seed) {
    return new RaftConfig(self, servers, RaftTimeouts.DEFAULT, /* maxBatchBytes= */ 1 << 20, seed);
  }

  /** Whether disks may be wiped, so that incarnations must be checked. */
  boolean checksIncarnations() {
    return incarnation != Member.UNKNOWN_INCARNATION;
  }

  /** A copy with leases, for clocks whose speeds differ by at most this much. */
  public RaftConfig withLeases(double drift) {
    return with(batching, OptionalDouble.of(drift), compaction);
  }

  /** A copy with other compaction settings. */
  public RaftConfig with(CompactionSettings newCompaction) {
    return with(batching, leaseDrift, newCompaction);
  }

  /** A copy with a new limit of unacknowledged bytes per follower. */
  public RaftConfig withWindowBytes(int bytes) {
    return with(
        new Batching(batching.maxBytes(), bytes, batching.minimizesMessages()),
        leaseDrift,
        compaction);
  }

  /** A copy that sends fewer messages, for networks where messages are costly. */
  public RaftConfig withFewerMessages() {
    return with(
        new Batching(batching.maxBytes(), batching.windowBytes(), /* minimizesMessages= */ true),
        leaseDrift,
        compaction);
  }

  private RaftConfig with(
      Batching newBatching, OptionalDouble drift, CompactionSettings newCompaction) {
    return new RaftConfig(
        self, incarnation, initialMembership, timeouts, newBatching, seed, drift, newCompaction);
  }
}
