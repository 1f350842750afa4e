package minos.shrink;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import minos.cluster.Mishap;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Operation;

/**
 * A failed run of the user's programs.
 *
 * @param schedule the schedule that it executed
 * @param contradiction the operations that contradict each other; empty if only the nodes failed
 * @param otherFindingNanos the times of findings outside the history, such as wrong ballast or a
 *     crash
 * @param messageFaults messages between nodes that were lost, duplicated or late
 * @param recording the run's files, for the code that executes runs
 */
public record FailedRun<R>(
    RunSchedule schedule,
    History history,
    List<Operation> contradiction,
    List<Long> otherFindingNanos,
    List<Mishap> messageFaults,
    R recording) {

  public FailedRun {
    contradiction = List.copyOf(contradiction);
    messageFaults = List.copyOf(messageFaults);
  }

  /**
   * Returns a copy without fixed operations. It shrinks only to scenarios, in which the workload
   * generates the operations.
   */
  public FailedRun<R> asScenario() {
    return new FailedRun<>(
        schedule.withGeneratedLoad(Duration.ZERO),
        history,
        contradiction,
        otherFindingNanos,
        messageFaults,
        recording);
  }

  /** A copy whose schedule has the operations that the workload has generated. */
  FailedRun<R> withRecordedOperations() {
    RunSchedule fixed =
        schedule.withFixedOps(RecordedSchedules.invocations(history, schedule.clientCount()));
    return schedule.generatedLoad().isEmpty()
        ? this
        : new FailedRun<>(
            fixed, history, contradiction, otherFindingNanos, messageFaults, recording);
  }

  /** When each operation of the contradiction ended. */
  LongStream contradictionNanos() {
    return contradiction.isEmpty()
        ? otherFindingNanos.stream().mapToLong(Long::longValue)
        : contradiction.stream().mapToLong(op -> op.completion().orElse(op.invocation()).time());
  }

  /**
   * When the run failed: at the contradiction, at a fault that could not be healed, or at the end
   * of the run.
   */
  long failedNanos() {
    long fallbackNanos =
        schedule.faults().stream()
            .filter(fault -> fault.endNanos().isEmpty())
            .mapToLong(FaultScript.Entry::startNanos)
            .max()
            .orElse(history.ops().isEmpty() ? 0 : history.ops().getLast().time());
    return contradictionNanos().max().orElse(fallbackNanos);
  }
}
