package minos.host.clock;

import java.time.Duration;
import minos.cluster.FaultNotInjected;
import minos.time.Polling;

/** Alternates a clock between two offsets until stopped. */
public final class PeriodicShift {
  private final Thread thread;
  private volatile boolean isStopped;

  /** Sets the offset of a wall clock. */
  public interface Shift {
    void setOffset(long millis) throws FaultNotInjected;
  }

  public PeriodicShift(
      long periodMillis, long firstOffsetMillis, long secondOffsetMillis, Shift shift) {
    Duration period = Duration.ofMillis(periodMillis);
    this.thread =
        Thread.ofVirtual()
            .name("clock")
            .start(() -> run(period, firstOffsetMillis, secondOffsetMillis, shift));
  }

  private void run(Duration period, long firstOffsetMillis, long secondOffsetMillis, Shift shift) {
    try {
      boolean isFirst = true;
      while (!awaitStop(period)) {
        shift.setOffset(isFirst ? firstOffsetMillis : secondOffsetMillis);
        isFirst = !isFirst;
      }
    } catch (FaultNotInjected e) {
      // The node is down; its clock is checked again at the end of the fault.
    }
  }

  /** Waits for up to one period, and returns whether {@link #stop} was called. */
  private boolean awaitStop(Duration period) {
    return Polling.until(period, () -> isStopped);
  }

  public void stop() {
    isStopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
