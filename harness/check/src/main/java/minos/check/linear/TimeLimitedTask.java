package minos.check.linear;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Runs a check on its own thread, so that a slow or stuck user model cannot block the caller. */
final class TimeLimitedTask {
  /**
   * How often the time limit is checked. After the limit, the task gets one more interval to report
   * its progress.
   */
  private static final long POLL_MILLIS = 100;

  private TimeLimitedTask() {}

  /** Returns whether the task finished in time. A late task is interrupted and abandoned. */
  static boolean run(Runnable work, BooleanSupplier timeIsUp) {
    FutureTask<Boolean> task = new FutureTask<>(work, /* result= */ true);
    Thread.ofPlatform().daemon().name("check with a model of the user").start(task);
    try {
      while (!timeIsUp.getAsBoolean()) {
        if (finishesWithinPollInterval(task)) {
          return true;
        }
      }
      return finishesWithinPollInterval(task);
    } finally {
      task.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private static boolean finishesWithinPollInterval(FutureTask<Boolean> task) {
    try {
      return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while checking", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException thrown
          ? thrown
          : new IllegalStateException(e.getCause());
    }
  }
}
