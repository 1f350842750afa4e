package minos.check.search;

import static java.util.Collections.nCopies;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Runs a loop on several threads. */
public final class ParallelLoop {
  private ParallelLoop() {}

  /**
   * Runs the body for each index in {@code [0, count)} and waits for completion.
   *
   * @param threads the parallelism; 1 uses the calling thread
   */
  public static void forEachIndex(int count, int threads, IntConsumer body) {
    AtomicInteger next = new AtomicInteger();
    Runnable worker =
        () -> {
          for (int at = next.getAndIncrement(); at < count; at = next.getAndIncrement()) {
            body.accept(at);
          }
        };
    int workers = Math.min(threads, count);
    if (workers > 1) {
      runOn(workers, worker);
    } else {
      worker.run();
    }
  }

  private static void runOn(int workers, Runnable worker) {
    try (ExecutorService pool =
        Executors.newFixedThreadPool(workers, Thread.ofPlatform().daemon().factory())) {
      for (Future<?> future : pool.invokeAll(nCopies(workers, Executors.callable(worker)))) {
        future.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while checking", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }
}
