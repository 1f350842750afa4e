package minos.time;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The clock and the event loop of a run, in real or virtual time. Every task runs on the loop's
 * thread, one after another, so code on the loop needs no locks.
 */
public interface Time {

  /** Nanoseconds since this clock was created; never goes back. */
  long nanos();

  /**
   * Runs a task on the loop, {@code delayNanos} from now. Tasks due at the same instant run in the
   * order in which they were given. May be called from any thread.
   */
  Timer after(long delayNanos, Runnable task);

  /**
   * Does blocking work, such as a container call, outside the loop and passes its result to {@code
   * done} on the loop. In virtual time the work runs at once, on the loop.
   */
  <T> void offload(Callable<T> work, Consumer<Attempt<T>> done);

  /**
   * Runs the loop on the calling thread until {@code done} holds; checked after each task.
   *
   * @throws IllegalStateException if no task is left in virtual time and {@code done} does not
   *     hold: a completion was lost, which is a bug
   */
  void runUntil(BooleanSupplier done);

  /**
   * Runs the loop on the calling thread until a condition holds or the limit has passed.
   *
   * @return whether the condition holds
   */
  default boolean await(Duration limit, BooleanSupplier condition) {
    boolean[] timedOut = {false};
    boolean[] holds = {false};
    Timer timeout = after(limit.toNanos(), () -> timedOut[0] = true);
    runUntil(() -> {
      holds[0] = condition.getAsBoolean();
      return holds[0] || timedOut[0];
    });
    timeout.cancel();
    return holds[0];
  }

  /** A task that is not due yet. */
  interface Timer {
    /** Cancels the task, unless it has already run. */
    void cancel();
  }
}
