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
    R apply(T item) throws E;
  }

  /**
   * Performs the task on every item, even if it fails on some.
   *
   * @param rethrownType the exception that is rethrown as it is; any other is wrapped in an {@link
   *     IllegalStateException}
   * @return the results, in the order of the items
   * @throws E the first failure in that order
   */
  public static <T, R, E extends Exception> List<R> map(
      List<T> items, Class<E> rethrownType, Work<T, R, E> work) throws E {
    List<FutureTask<R>> tasks = new ArrayList<>();
    for (T item : items) {
      FutureTask<R> task = new FutureTask<>(() -> work.apply(item));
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
      if (rethrownType.isInstance(first)) {
        throw rethrownType.cast(first);
      }
      throw new IllegalStateException(first.getMessage(), first);
    }
    return results;
  }

  /** Work without a result. */
  public interface Action<T, E extends Exception> {
    void apply(T item) throws E;
  }

  /** Like {@link #map}, for work without a result. */
  public static <T, E extends Exception> void forEach(
      List<T> items, Class<E> rethrownType, Action<T, E> action) throws E {
    map(
        items,
        rethrownType,
        item -> {
          action.apply(item);
          return item; // map() needs a result
        });
  }
}
