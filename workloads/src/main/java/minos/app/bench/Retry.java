package minos.app.bench;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Repeats an attempt until it succeeds or the time limit is reached. */
record Retry(LongSupplier clock) {
  private static final long STEP_MILLIS = 20;

  /** A task that may fail at first. */
  interface Attempt<T> {
    T make() throws IOException;
  }

  /**
   * @param what what to wait for: {@code a leader}
   * @throws IOException with the last failure, when the limit is reached
   */
  <T> T until(String what, Duration limit, Attempt<T> attempt) throws IOException {
    long end = clock.getAsLong() + limit.toNanos();
    while (true) {
      try {
        return attempt.make();
      } catch (IOException e) {
        if (clock.getAsLong() > end) {
          throw new IOException(
              "gave up after %s s of waiting for %s: %s"
                  .formatted(limit.toSeconds(), what, e.getMessage()),
              e);
        }
      }
      step();
    }
  }

  private static void step() throws IOException {
    try {
      boolean ignored = new CountDownLatch(1).await(STEP_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** Sets the interrupt flag again, and creates the failure of a wait that was interrupted. */
  static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }
}
