package minos.host;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Performs the same task on several items concurrently, each on its own platform thread. */
public final class ParallelTasks {
  private ParallelTasks() {}

  /** Work that may throw one kind of exception. */
  public interface Work<T, R, E extends Exception> {
    R on(T thing) throws E;
  }

  /**
   * Performs the task on every item, even if it fails on some.
   *
   * @return results in the order of the things
   * @throws E the first failure in that order
   */
  public static <T, R, E extends Exception> List<R> each(
      List<T> things, Class<E> failure, Work<T, R, E> work) throws E {
    List<FutureTask<R>> tasks = new ArrayList<>();
    for (T thing : things) {
      FutureTask<R> task = new FutureTask<>(() -> work.on(thing));
      tasks.add(task);
      // Not virtual threads, because Docker's client blocks inside monitors.
      Thread.ofPlatform().daemon().name("minos-host").start(task);
    }
    List<R> results = new ArrayList<>();
    List<Throwable> failures = new ArrayList<>();
    for (FutureTask<R> task : tasks) {
      try {
        results.add(task.get());
      } catch (ExecutionException e) {
        failures.add(e.getCause() == null ? e : e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while changing hosts", e);
      }
    }
    if (!failures.isEmpty()) {
      Throwable first = failures.getFirst();
      if (failure.isInstance(first)) {
        throw failure.cast(first);
      }
      throw new IllegalStateException(first.getMessage(), first);
    }
    return results;
  }

  /** Work without a result. */
  public interface Action<T, E extends Exception> {
    void on(T thing) throws E;
  }

  /** Like {@link #each}, for work without a result. */
  public static <T, E extends Exception> void forEach(
      List<T> things, Class<E> failure, Action<T, E> action) throws E {
    each(
        things,
        failure,
        thing -> {
          action.on(thing);
          return thing;
        });
  }
}
