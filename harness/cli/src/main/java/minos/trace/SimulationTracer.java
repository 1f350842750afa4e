package minos.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.Traced;
import minos.cluster.UnexpectedReplyException;
import minos.history.Op;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.Workload;
import minos.run.loop.RunAbortedException;
import minos.run.loop.SimulatedRun;

/** Repeats a simulated run, up to the end of a time window, to record its messages. */
public final class SimulationTracer {
  private static final long PROGRESS_INTERVAL_NANOS = 1_000_000_000;

  private final List<Op> recordedOps;
  private final TraceWindow window;
  private final LongConsumer progress;
  private int comparedOpCount;
  private long lastProgressNanos;
  private boolean hasDiverged;

  /**
   * Creates a tracer for a recorded history.
   *
   * @param progress receives the simulated time, once per simulated second
   */
  public SimulationTracer(List<Op> recordedOps, TraceWindow window, LongConsumer progress) {
    this.recordedOps = recordedOps;
    this.window = window;
    this.progress = progress;
  }

  /** Reruns the test and returns the window's events; empty if it yields a different history. */
  public Optional<List<Traced>> recordEvents(Test test, Workload workload, SystemUnderTest system)
      throws ClusterFailed {
    List<Traced> events = new ArrayList<>();
    try {
      SimulatedRun.executeWithoutHistory(
          new RunnableTest(test, workload, system),
          this::compareWithRecordedOp,
          event -> {
            if (window.keeps(event)) {
              events.add(event);
            }
          });
      hasDiverged = comparedOpCount != recordedOps.size();
    } catch (UnexpectedReplyException e) {
      // The recorded run has ended with the same reply, if it got as far.
      hasDiverged = comparedOpCount != recordedOps.size();
    } catch (RunAbortedException e) {
      // Thrown by compareWithRecordedOp: the history has diverged, or the window has ended.
    }
    return hasDiverged ? Optional.empty() : Optional.of(events);
  }

  private void compareWithRecordedOp(Op op) {
    hasDiverged =
        comparedOpCount == recordedOps.size() || !op.equals(recordedOps.get(comparedOpCount));
    comparedOpCount++;
    if (hasDiverged || op.time() > window.endNanos()) {
      throw new RunAbortedException();
    }
    if (op.time() - lastProgressNanos >= PROGRESS_INTERVAL_NANOS) {
      lastProgressNanos = op.time();
      progress.accept(op.time());
    }
  }
}
