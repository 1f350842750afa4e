package minos.node.replica;

import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.TimestampedCommand;
import minos.raft.Entry;
import minos.raft.InvariantViolationException;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.SnapshotMetadata;

/** The state machine of a server, the index of the last applied entry, and the cluster's time. */
final class AppliedState {
  private final NodeId self;
  private final RaftRules rules;
  private final ClusterClock clock;
  private StateMachine machine;
  private Optional<SnapshotMetadata> loadingSnapshot = Optional.empty();
  private long lastApplied;

  /**
   * Wraps the state machine of a core that was just restored.
   *
   * @param clockSpeed how many times faster than the server's clock the cluster's time runs
   */
  AppliedState(RaftCore core, StateMachine machine, int clockSpeed) {
    this.self = core.status().self();
    this.rules = core.rules();
    this.machine = machine;
    this.lastApplied = core.status().log().snapshotIndex();
    this.clock = new ClusterClock(core.nowNanos(), clockSpeed);
    clock.advanceTo(machine.timeNanos(), core.nowNanos());
  }

  /** The timestamp for a leader's new command. */
  long clusterTimeAt(long nowNanos) {
    return clock.timeAt(nowNanos);
  }

  StateMachine machine() {
    return machine;
  }

  long lastApplied() {
    return lastApplied;
  }

  /** Whether a snapshot is being loaded; the state is not available meanwhile. */
  boolean isLoading() {
    return loadingSnapshot.isPresent();
  }

  /** Discards the current state before a snapshot is loaded, to save memory. */
  void beginLoading(SnapshotMetadata metadata) {
    loadingSnapshot = Optional.of(metadata);
    machine = new StateMachine(RaftRules.OF_THE_PAPER); // an empty placeholder
  }

  /**
   * Replaces the current state with a loaded snapshot.
   *
   * @return false, changing nothing, if a newer snapshot was requested meanwhile
   */
  boolean tryInstall(SnapshotMetadata metadata, StateMachine restored, long nowNanos) {
    if (!loadingSnapshot.equals(Optional.of(metadata))) {
      return false;
    }
    loadingSnapshot = Optional.empty();
    machine = restored;
    lastApplied = metadata.index();
    clock.advanceTo(machine.timeNanos(), nowNanos);
    return true;
  }

  /**
   * Applies a committed entry.
   *
   * @return the reply to a command; empty for no-op and membership entries
   */
  Optional<Reply> apply(Entry entry, long nowNanos) {
    // A server with a planted flaw (a deliberate bug) may carry on despite a gap.
    if (rules.stopsOnViolation() && entry.index() != lastApplied + 1) {
      throw new IllegalStateException("apply " + entry.index() + " after " + lastApplied);
    }
    Optional<Reply> reply =
        switch (entry.kind()) {
          case NO_OP, MEMBERSHIP -> Optional.empty();
          case COMMAND -> Optional.of(execute(entry, nowNanos));
        };
    lastApplied = entry.index();
    return reply;
  }

  /**
   * Decodes and executes an entry's command. Servers encode all commands, so a decoding error means
   * a server bug.
   */
  private Reply execute(Entry entry, long nowNanos) {
    try {
      // Without a planted flaw, the rules return the entry's payload and timestamp unchanged.
      TimestampedCommand stamped =
          TimestampedCommand.decode(rules.executedAs(entry.payload(), self));
      clock.advanceTo(stamped.timeNanos(), nowNanos);
      machine.advanceTimeTo(rules.sessionTime(stamped.timeNanos(), nowNanos));
      return machine.apply(entry.index(), stamped.command());
    } catch (MalformedBytesException e) {
      if (rules.stopsAtUndecodable()) {
        throw new InvariantViolationException(
            "committed " + entry.id() + " cannot be decoded: " + e.getMessage());
      }
      return new Reply.Done(); // a planted flaw skips the command
    }
  }

  /**
   * The clock for session expiry: the latest timestamp in the log, plus the local monotonic time
   * that has passed since then. The clock starts at 0 with a new log, and resumes from the log's
   * time after a restart.
   */
  static final class ClusterClock {
    private final int speedFactor;
    private long offsetNanos;

    /**
     * Creates a clock that starts at 0.
     *
     * @param speedFactor how many times faster it runs than the server's clock
     */
    ClusterClock(long nowNanos, int speedFactor) {
      this.speedFactor = speedFactor;
      this.offsetNanos = -nowNanos * speedFactor;
    }

    /** Converts a time of this server's clock to the cluster's time. */
    long timeAt(long nowNanos) {
      return nowNanos * speedFactor + offsetNanos;
    }

    /** Moves the clock forward to the timestamp of a command in the log; never moves it back. */
    void advanceTo(long timestampNanos, long nowNanos) {
      offsetNanos = Math.max(offsetNanos, timestampNanos - nowNanos * speedFactor);
    }
  }
}
