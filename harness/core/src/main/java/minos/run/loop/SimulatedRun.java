package minos.run.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.Traced;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import minos.run.RunResult;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.Workload;
import minos.time.Time;

/** A run in the simulation that writes nothing to disk. */
public record SimulatedRun(List<Op> history, RunResult result) {

  public static SimulatedRun execute(Test test, Workload workload, SystemUnderTest system)
      throws ClusterFailed {
    return execute(test, workload, system, event -> {});
  }

  /**
   * Performs a run and keeps its history.
   *
   * @param traceListener receives the messages and events of the nodes, on the calling thread
   */
  public static SimulatedRun execute(
      Test test, Workload workload, SystemUnderTest system, Consumer<Traced> traceListener)
      throws ClusterFailed {
    List<Op> history = new ArrayList<>();
    RunResult result =
        executeWithoutHistory(
            new RunnableTest(test, workload, system), history::add, traceListener);
    return new SimulatedRun(history, result);
  }

  /**
   * Performs a run without keeping its history.
   *
   * @param sink receives each line of the history; may end the run with a {@link
   *     RunAbortedException}
   */
  public static RunResult executeWithoutHistory(
      RunnableTest run, Consumer<Op> sink, Consumer<Traced> traceListener) throws ClusterFailed {
    Time time = run.newEventLoop();
    try (Cluster cluster =
        run.system()
            .start(
                run.setup(run.test().name(), /* keep= */ false, /* checksInvariants= */ false),
                time)) {
      cluster.trace(traceListener);
      return new Runner(run.plan(cluster), cluster, time, sink, status -> {}).run();
    }
  }

  /** The faults that took effect, with their targets. */
  public List<FaultScript.Entry> faults() {
    return result.faults().stream().flatMap(fault -> FaultScript.Entry.of(fault).stream()).toList();
  }
}
