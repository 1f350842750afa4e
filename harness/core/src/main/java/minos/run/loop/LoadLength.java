package minos.run.loop;

import java.time.Duration;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent.Kind;
import minos.run.Coverage;
import minos.run.RunPlan;
import minos.run.RunTimeouts;

/**
 * Decides when the load ends: as planned, later if a slow store has had too few faults, operations
 * or acknowledged writes, or earlier if the store breaks down under the dense schedule (short,
 * overlapping faults at the store's pace).
 */
final class LoadLength {
  private static final long BASE_OVERTIME_NANOS = 60_000_000_000L;

  /** A slow store may exceed its planned load time by this many failovers or restarts. */
  private static final int OUTAGES_PER_OVERTIME = 15;

  /** Shorter runs should be quick, so they are never extended to get more writes. */
  private static final Duration EXTENDABLE_RUN_MIN = Duration.ofSeconds(30);

  private final RunPlan plan;
  private final Cluster cluster;
  private final NemesisProcess nemesis;
  private final HistoryRecorder recorder;
  private final long stuckLimitNanos;
  private int seenRestartFailures;
  private boolean hasCrashedAtRestart;
  private boolean hasEndedStuck;

  /** When the current series of failed writes began; a success or a healing ends a series. */
  private long firstFailureNanos;

  LoadLength(RunPlan plan, Cluster cluster, NemesisProcess nemesis, HistoryRecorder recorder) {
    this.plan = plan;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.recorder = recorder;
    // Allow at least the default recovery limit: a shorter --recovery applies only to an idle
    // store, and this one is under load.
    this.stuckLimitNanos =
        Math.max(
            plan.timeouts().recovery(failoverTime()).toNanos(),
            RunTimeouts.DEFAULT.recovery(failoverTime()).toNanos());
  }

  private Duration failoverTime() {
    return cluster.takeover();
  }

  /**
   * Whether a restart has failed and a node has crashed. Such a run cannot pass, so its load ends
   * early. A failed restart alone may be transient.
   */
  private boolean hasCrashedAtRestart() {
    if (nemesis.failedRestartCount() > seenRestartFailures) {
      seenRestartFailures = nemesis.failedRestartCount();
      hasCrashedAtRestart = !cluster.deaths().isEmpty();
    }
    return hasCrashedAtRestart;
  }

  boolean isLoadOver() {
    long plannedNanos = plan.loadDuration().toNanos();
    long overtimeNanos = recorder.nanosSinceStart() - plannedNanos;
    // Later faults would wait in vain for a majority that needs the failed server.
    if (plan.faults().isDense() && hasCrashedAtRestart()) {
      return true;
    }
    if (plan.faults().isDense() && isStoreStuck()) {
      hasEndedStuck = true;
      return true;
    }
    if (overtimeNanos < 0) {
      return false;
    }
    boolean needsMore =
        nemesis.needsMoreLoad(plannedNanos, overtimeNanos)
            || (overtimeNanos < BASE_OVERTIME_NANOS && needsMoreWrites())
            || recorder.startedOpCount() < plan.operations().countMin()
            || lacksRounds()
            || (plan.operations().script().isEmpty()
                && ackedWrites() < plan.operations().changesMin());
    return overtimeNanos >= overtimeMaxNanos() || !needsMore;
  }

  private boolean lacksRounds() {
    return plan.faults()
        .script()
        .filter(it -> it.lacksRounds(nemesis.faultCount(), plan.operations().roundsMin()))
        .isPresent();
  }

  private long overtimeMaxNanos() {
    if (!plan.faults().isDense()) {
      return BASE_OVERTIME_NANOS;
    }
    // Slow restarts extend the overtime only while a fault that is required for a pass is untested.
    long restartNanos = nemesis.hasUntestedRequiredFault() ? nemesis.slowestRestartNanos() : 0;
    long failoverNanos = failoverTime().toNanos();
    long outageNanos = Math.max(failoverNanos, restartNanos);
    return Math.max(BASE_OVERTIME_NANOS, OUTAGES_PER_OVERTIME * outageNanos);
  }

  boolean hasEndedStuck() {
    return hasEndedStuck;
  }

  /**
   * Whether writes have failed for longer than the recovery limit, although no fault is active. The
   * dense schedule injects nothing into such a store, so more load would be wasted.
   */
  private boolean isStoreStuck() {
    StoreEvents events = recorder.observer().events();
    long lastFailureNanos = events.latestNanos(Kind.FAILED_WRITE);
    boolean hasSeriesEnded =
        firstFailureNanos <= events.latestNanos(Kind.WRITE, Kind.HEAL, Kind.RESTART);
    if (hasSeriesEnded) {
      firstFailureNanos = lastFailureNanos;
    }
    long failingNanos = lastFailureNanos - firstFailureNanos;
    return failingNanos > stuckLimitNanos && !nemesis.hasActiveFault() && !nemesis.isBusy();
  }

  /** False if no write succeeded at all, since more time would not help. */
  private boolean needsMoreWrites() {
    long ackedWrites = ackedWrites();
    return plan.faults().isDense()
        && plan.loadDuration().compareTo(EXTENDABLE_RUN_MIN) >= 0
        && ackedWrites > 0
        && ackedWrites < Coverage.ACKED_WRITES_MIN;
  }

  private long ackedWrites() {
    return recorder.successesByNode().values().stream()
        .mapToLong(Coverage.Successes::changes)
        .sum();
  }
}
