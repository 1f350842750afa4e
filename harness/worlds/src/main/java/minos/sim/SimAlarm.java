package minos.sim;

import java.util.function.LongSupplier;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Drives a program that exposes its next deadline instead of setting timers. Calls the program at
 * that deadline.
 */
public final class SimAlarm {
  private final SimProgramEnvironment host;
  private final LongSupplier deadline;
  private final Runnable onDeadline;
  private Time.@Nullable Timer timer;
  private long dueNanos;

  /**
   * Creates an alarm that is not set yet.
   *
   * @param deadline supplies the next deadline, on the clock of {@link
   *     SimProgramEnvironment#nanos}; {@link Long#MAX_VALUE} if there is none
   * @param onDeadline called at the deadline, even if the deadline has been postponed since
   */
  public SimAlarm(SimProgramEnvironment host, LongSupplier deadline, Runnable onDeadline) {
    this.host = host;
    this.deadline = deadline;
    this.onDeadline = onDeadline;
  }

  /** Reschedules the alarm if needed; call this after each step of the program. */
  public void update() {
    long nextDeadline = deadline.getAsLong();
    // Keep a timer that fires too early: nearly every message postpones the deadline, and a new
    // timer for each would slow the simulation.
    boolean firesInTime = timer != null && dueNanos <= nextDeadline;
    if (nextDeadline == Long.MAX_VALUE || firesInTime) {
      return;
    }
    if (timer != null) {
      timer.cancel();
    }
    dueNanos = nextDeadline;
    timer = host.after(nextDeadline - host.nanos(), this::fire);
  }

  /** How overdue the alarm is, such as after a pause; 0 if it is not. */
  public long lateNanos() {
    return timer == null ? 0 : Math.max(0, host.nanos() - dueNanos);
  }

  private void fire() {
    onDeadline.run();
    timer = null;
    update();
  }
}
