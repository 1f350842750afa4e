package minos.run.loop;

import java.time.Duration;
import minos.cluster.Cluster;
import minos.run.Coverage;
import minos.run.RunPlan;

/**
 * Decides when the load ends: at the planned time, or later if a slow store still lacks faults or
 * acknowledged changes.
 */
final class LoadLength {
  private static final long OVERTIME_NANOS = 60_000_000_000L;

  /** With slow elections, overtime may last this many takeover times. */
  private static final int OVERTIME_TAKEOVERS = 15;

  /** Shorter runs should be quick, so they never wait for more changes. */
  private static final Duration FULL_RUN_MIN = Duration.ofSeconds(30);

  private final RunPlan plan;
  private final Cluster cluster;
  private final NemesisProcess faults;
  private final HistoryRecorder recorder;
  private int examinedRestarts;
  private boolean hasCrashedAtRestart;

  LoadLength(RunPlan plan, Cluster cluster, NemesisProcess faults, HistoryRecorder recorder) {
    this.plan = plan;
    this.cluster = cluster;
    this.faults = faults;
    this.recorder = recorder;
  }

  /**
   * A restart may also fail for a passing reason. Only a crash, which keeps the run from passing,
   * may shorten the load.
   */
  private boolean hasCrashedAtRestart() {
    if (faults.failedRestarts() > examinedRestarts) {
      examinedRestarts = faults.failedRestarts();
      hasCrashedAtRestart = !cluster.deaths().isEmpty();
    }
    return hasCrashedAtRestart;
  }

  boolean isReached() {
    long planned = plan.loadDuration().toNanos();
    long overtime = recorder.nanos() - planned;
    // Later rounds would wait in vain for a majority that needs the failed server.
    if (plan.faults().isDense() && hasCrashedAtRestart()) {
      return true;
    }
    if (overtime < 0) {
      return false;
    }
    long overtimeMax =
        Math.max(
            OVERTIME_NANOS,
            plan.faults().isDense() ? OVERTIME_TAKEOVERS * cluster.takeover().toNanos() : 0);
    boolean needsMore =
        faults.needsMoreLoad(planned, overtime) || (overtime < OVERTIME_NANOS && lacksChanges());
    return overtime >= overtimeMax || !needsMore;
  }

  /** A store that has acknowledged nothing at all would not do better later. */
  private boolean lacksChanges() {
    long changes =
        recorder.successesByNode().values().stream().mapToLong(Coverage.Successes::changes).sum();
    return plan.faults().isDense()
        && plan.loadDuration().compareTo(FULL_RUN_MIN) >= 0
        && changes > 0
        && changes < Coverage.ENOUGH_CHANGES;
  }
}
