package minos.run.loop;

import java.time.Duration;
import minos.run.Coverage;
import minos.run.RunPlan;

/**
 * Decides when the load ends: at the planned time, or later if a slow store has not had its faults
 * or its changes by then.
 */
record LoadLength(
    RunPlan plan, Duration takeover, NemesisProcess faults, HistoryRecorder recorder) {
  private static final long OVERTIME_NANOS = 60_000_000_000L;

  /** A store with slow elections gets this many takeovers, if that is longer. */
  private static final int OVERTIME_TAKEOVERS = 15;

  /** A user who asks for a shorter run wants a quick answer. */
  private static final Duration FULL_RUN = Duration.ofSeconds(30);

  boolean isReached() {
    long planned = plan.time().toNanos();
    long overtime = recorder.nanos() - planned;
    // Later rounds would only wait for a majority that needs the server.
    if (plan.faults().isDense() && faults.hasFailedRestart()) {
      return true;
    }
    if (overtime < 0) {
      return false;
    }
    long overtimeMax =
        Math.max(
            OVERTIME_NANOS, plan.faults().isDense() ? OVERTIME_TAKEOVERS * takeover.toNanos() : 0);
    boolean needsMore =
        faults.needsMoreLoad(planned, overtime) || (overtime < OVERTIME_NANOS && lacksChanges());
    return overtime >= overtimeMax || !needsMore;
  }

  /** A store that has acknowledged nothing at all would not do better later. */
  private boolean lacksChanges() {
    long changes =
        recorder.successes().values().stream().mapToLong(Coverage.Successes::changes).sum();
    return plan.faults().isDense()
        && plan.time().compareTo(FULL_RUN) >= 0
        && changes > 0
        && changes < Coverage.ENOUGH_CHANGES;
  }
}
