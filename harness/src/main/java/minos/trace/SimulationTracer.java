package minos.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.Traced;
import minos.history.Op;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.Workload;
import minos.run.loop.RunAbortedException;
import minos.run.loop.SimulatedRun;

/** Repeats a simulated run to see its messages, as far as a window needs them. */
public final class SimulationTracer {
  private static final long PROGRESS_NANOS = 1_000_000_000;

  private final List<Op> recorded;
  private final TraceWindow window;
  private final LongConsumer progress;
  private int lines;
  private long reportedNanos;
  private boolean differs;

  /**
   * @param progress receives the simulated time, once for each second of it
   */
  public SimulationTracer(List<Op> recorded, TraceWindow window, LongConsumer progress) {
    this.recorded = recorded;
    this.window = window;
    this.progress = progress;
  }

  /** The events of the window; empty if this version of Minos repeats the run differently. */
  public Optional<List<Traced>> events(Test test, Workload workload, SystemUnderTest system)
      throws ClusterFailed {
    List<Traced> events = new ArrayList<>();
    try {
      SimulatedRun.perform(
          new RunnableTest(test, workload, system),
          this::compare,
          event -> {
            if (window.keeps(event)) {
              events.add(event);
            }
          });
      differs = lines != recorded.size();
    } catch (RunAbortedException e) {
      // The rest of the run is of no use.
    }
    return differs ? Optional.empty() : Optional.of(events);
  }

  private void compare(Op op) {
    differs = lines == recorded.size() || !op.equals(recorded.get(lines));
    lines++;
    if (differs || op.time() > window.end()) {
      throw new RunAbortedException();
    }
    if (op.time() - reportedNanos >= PROGRESS_NANOS) {
      reportedNanos = op.time();
      progress.accept(op.time());
    }
  }
}
