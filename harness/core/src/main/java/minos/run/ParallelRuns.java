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
 * Performs runs in parallel, each on its own thread. The caller decides which run starts when, and
 * receives the results on the calling thread.
 *
 * @param <J> a job, which identifies a run
 * @param <R> the result of a run
 */
public final class ParallelRuns<J, R> {
  private static final Duration FOREVER = Duration.ofDays(365);

  private final List<J> activeJobs = new CopyOnWriteArrayList<>();
  private final BlockingQueue<CompletedJob<J, R>> completed = new LinkedBlockingQueue<>();

  public record CompletedJob<J, R>(J job, Attempt<R> result) {}

  /** Performs one job. */
  public interface Work<J, R> {
    R perform(J job) throws Exception;
  }

  /** Receives results in the order of their jobs. */
  public interface Receiver<J, R, E extends Exception> {
    void accept(J job, Attempt<R> result) throws E;
  }

  public void start(J job, Callable<R> work) {
    activeJobs.add(job);
    Thread.ofPlatform()
        .daemon()
        .name("run")
        .start(() -> completed.add(new CompletedJob<>(job, Attempt.at(work))));
  }

  /** The jobs whose results {@link #awaitNext} has not returned yet. Thread-safe. */
  public List<J> activeJobs() {
    return List.copyOf(activeJobs);
  }

  /** Waits for the next run to end; empty if none does within the limit. */
  public Optional<CompletedJob<J, R>> awaitNext(Duration limit) throws InterruptedException {
    Optional<CompletedJob<J, R>> next =
        Optional.ofNullable(completed.poll(limit.toNanos(), TimeUnit.NANOSECONDS));
    next.ifPresent(finished -> activeJobs.remove(finished.job()));
    return next;
  }

  /**
   * Performs all jobs, and passes their results to the receiver in order. If the receiver throws,
   * no further job starts, and running jobs finish first.
   *
   * @param parallelism maximum number of runs at a time
   */
  public static <J, R, E extends Exception> void runInOrder(
      List<J> jobs, int parallelism, Work<J, R> work, Receiver<J, R, E> receiver) throws E {
    ParallelRuns<Integer, R> runs = new ParallelRuns<>();
    Map<Integer, Attempt<R>> results = new HashMap<>();
    int receivedCount = 0;
    int startedCount = 0;
    try {
      while (receivedCount < jobs.size()) {
        Attempt<R> nextResult = results.remove(receivedCount);
        if (nextResult != null) {
          receiver.accept(jobs.get(receivedCount++), nextResult);
        } else if (runs.activeJobs.size() < parallelism && startedCount < jobs.size()) {
          J job = jobs.get(startedCount);
          runs.start(startedCount++, () -> work.perform(job));
        } else {
          runs.await().ifPresent(finished -> results.put(finished.job(), finished.result()));
        }
      }
    } finally {
      while (!runs.activeJobs.isEmpty() && !Thread.currentThread().isInterrupted()) {
        Optional<CompletedJob<Integer, R>> unused = runs.await();
      }
    }
  }

  private Optional<CompletedJob<J, R>> await() {
    try {
      return awaitNext(FOREVER);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
