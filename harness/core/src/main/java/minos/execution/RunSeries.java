package minos.execution;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import minos.cluster.ClusterFailed;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.run.ParallelRuns;
import minos.run.StoreMemory;

/** Executes a series of runs that the user can stop. */
public final class RunSeries {
  private final Set<RunExecution> activeRuns = ConcurrentHashMap.newKeySet();
  private final Map<String, StoreMemory> memoryByStore = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  /**
   * Runs all tasks; after {@link #stop}, skips tasks that have not started. See {@link
   * ParallelRuns#runInOrder}.
   */
  public <A, R> void runAll(
      List<A> tasks, int parallelism, ParallelRuns.Work<A, R> work, Consumer<R> listener)
      throws FileAccessException, ClusterFailed {
    ParallelRuns.Work<A, Optional<R>> unlessStopped =
        task -> stopped ? Optional.empty() : Optional.of(work.perform(task));
    try {
      ParallelRuns.runInOrder(
          tasks,
          parallelism,
          unlessStopped,
          (task, result) -> result.orThrow(Exception.class).ifPresent(listener));
    } catch (FileAccessException | ClusterFailed | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Executes one run, from its start to its verdict. */
  public FinishedRun execute(RunRequest request, RunListener listener)
      throws FileAccessException, ClusterFailed {
    StoreMemory memory =
        memoryByStore.computeIfAbsent(request.system().storeName(), any -> new StoreMemory());
    RunExecution run = new RunExecution(request, listener, memory);
    activeRuns.add(run);
    try {
      if (stopped) {
        run.stop();
      }
      return run.execute();
    } finally {
      activeRuns.remove(run);
    }
  }

  /** Starts no more runs, and ends the load of active runs. Thread-safe. */
  public void stop() {
    stopped = true;
    activeRuns.forEach(RunExecution::stop);
  }

  /** Removes all clusters immediately, because the program is about to end. Thread-safe. */
  public void removeClusters() {
    activeRuns.forEach(RunExecution::removeCluster);
  }
}
