package minos.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import minos.time.Attempt;

/**
 * Performs runs side by side, each on a thread of its own. Its caller decides what starts when, and
 * receives the results on its own thread.
 *
 * @param <J> what identifies a run
 */
public final class ParallelRuns<J, R> {
  private static final Duration FOREVER = Duration.ofDays(365);

  private final List<J> active = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Ended<J, R>> ended = new LinkedBlockingQueue<>();

  public record Ended<J, R>(J job, Attempt<R> result) {}

  /** Performs one job. */
  public interface Work<J, R> {
    R perform(J job) throws Exception;
  }

  /** Receives results in the order of their jobs. */
  public interface Receiver<J, R, E extends Exception> {
    void accept(J job, Attempt<R> result) throws E;
  }

  public void start(J job, Callable<R> work) {
    active.add(job);
    Thread.ofPlatform()
        .daemon()
        .name("run")
        .start(() -> ended.add(new Ended<>(job, Attempt.at(work))));
  }

  /** The jobs whose results {@link #next} has not returned yet. Thread-safe. */
  public List<J> active() {
    return List.copyOf(active);
  }

  /** Waits for the next run to end; empty if none does within the limit. */
  public Optional<Ended<J, R>> next(Duration limit) throws InterruptedException {
    Optional<Ended<J, R>> next =
        Optional.ofNullable(ended.poll(limit.toNanos(), TimeUnit.NANOSECONDS));
    next.ifPresent(one -> active.remove(one.job()));
    return next;
  }

  /**
   * Performs all jobs. If the receiver throws, no further one starts, and those that have started
   * end first.
   *
   * @param together maximum number of runs at a time
   */
  public static <J, R, E extends Exception> void inOrder(
      List<J> jobs, int together, Work<J, R> work, Receiver<J, R, E> receiver) throws E {
    ParallelRuns<Integer, R> runs = new ParallelRuns<>();
    Map<Integer, Attempt<R>> results = new HashMap<>();
    int received = 0;
    int started = 0;
    try {
      while (received < jobs.size()) {
        Attempt<R> due = results.remove(received);
        if (due != null) {
          receiver.accept(jobs.get(received++), due);
        } else if (runs.active.size() < together && started < jobs.size()) {
          J job = jobs.get(started);
          runs.start(started++, () -> work.perform(job));
        } else {
          runs.await().ifPresent(one -> results.put(one.job(), one.result()));
        }
      }
    } finally {
      while (!runs.active.isEmpty() && !Thread.currentThread().isInterrupted()) {
        Optional<Ended<Integer, R>> unused = runs.await();
      }
    }
  }

  private Optional<Ended<J, R>> await() {
    try {
      return next(FOREVER);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
