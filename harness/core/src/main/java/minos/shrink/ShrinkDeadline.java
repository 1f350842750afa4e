package minos.shrink;

import java.time.Duration;
import minos.time.RealTime;

/** The end of the time for shrinking, which the user can bring forward. */
public final class ShrinkDeadline {
  private final RealTime clock;
  private final long budgetNanos;
  private volatile long end;

  /** Begins now. */
  public ShrinkDeadline(RealTime clock, Duration budget) {
    this.clock = clock;
    this.budgetNanos = budget.toNanos();
    this.end = clock.nanos() + budgetNanos;
  }

  public long budgetNanos() {
    return budgetNanos;
  }

  /** Negative after the end. */
  public long leftNanos() {
    return end - clock.nanos();
  }

  public boolean isOver() {
    return leftNanos() <= 0;
  }

  /** Moves the deadline to the present moment. Thread-safe. */
  public void bringForward() {
    end = clock.nanos();
  }
}
