package minos.shrink;

import java.time.Duration;
import minos.time.RealTime;

/** The end of the time for shrinking, which the user can bring forward. */
public final class ShrinkDeadline {
  private final RealTime clock;
  private final long budgetNanos;
  private volatile long end;

  /** Starts the time budget now. */
  public ShrinkDeadline(RealTime clock, Duration budget) {
    this.clock = clock;
    this.budgetNanos = budget.toNanos();
    this.end = clock.nanos() + budgetNanos;
  }

  public long budgetNanos() {
    return budgetNanos;
  }

  /** The remaining time; negative after the deadline. */
  public long remainingNanos() {
    return end - clock.nanos();
  }

  public boolean isOver() {
    return remainingNanos() <= 0;
  }

  /** Moves the deadline to the present moment. Thread-safe. */
  public void expireNow() {
    end = clock.nanos();
  }
}
