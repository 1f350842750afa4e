package minos.shrink;

import java.time.Duration;
import minos.time.RealTime;

/** The deadline for shrinking, which the user can end early. */
public final class ShrinkDeadline {
  private final RealTime clock;
  private final long budgetNanos;
  private volatile long endNanos;

  /** Starts the time budget now. */
  public ShrinkDeadline(RealTime clock, Duration budget) {
    this.clock = clock;
    this.budgetNanos = budget.toNanos();
    this.endNanos = clock.nanos() + budgetNanos;
  }

  public long budgetNanos() {
    return budgetNanos;
  }

  /** The remaining time; negative after the deadline. */
  public long remainingNanos() {
    return endNanos - clock.nanos();
  }

  public boolean hasExpired() {
    return remainingNanos() <= 0;
  }

  /** Moves the deadline to the present moment. Thread-safe. */
  public void expireNow() {
    endNanos = clock.nanos();
  }
}
