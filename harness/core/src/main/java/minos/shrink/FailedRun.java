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
 * @param schedule what it executed
 * @param contradiction the operations that contradict each other; empty if only the nodes failed
 * @param otherNanos when a finding showed that is not in the history, such as wrong ballast or a
 *     crash
 * @param mishaps messages between nodes that were lost, duplicated or late
 * @param recording its files, for whoever executes runs
 */
public record FailedRun<R>(
    RunSchedule schedule,
    History history,
    List<Operation> contradiction,
    List<Long> otherNanos,
    List<Mishap> mishaps,
    R recording) {

  public FailedRun {
    contradiction = List.copyOf(contradiction);
    mishaps = List.copyOf(mishaps);
  }

  /** A copy from which only scenarios are made, in which the workload generates the operations. */
  public FailedRun<R> withoutItsOperations() {
    return new FailedRun<>(
        schedule.generating(Duration.ZERO), history, contradiction, otherNanos, mishaps, recording);
  }

  /** A copy whose schedule has the operations that the workload has generated. */
  FailedRun<R> withItsOperations() {
    RunSchedule fixed = schedule.replaying(RunSchedule.invocations(history, schedule.clients()));
    return schedule.load().isEmpty()
        ? this
        : new FailedRun<>(fixed, history, contradiction, otherNanos, mishaps, recording);
  }

  /** When each operation of the contradiction ended. */
  LongStream contradictionNanos() {
    return contradiction.isEmpty()
        ? otherNanos.stream().mapToLong(Long::longValue)
        : contradiction.stream().mapToLong(one -> one.completion().orElse(one.invocation()).time());
  }

  /** When it failed: at the contradiction, at a fault that could not be healed, or at its end. */
  long failedNanos() {
    long unhealed =
        schedule.faults().stream()
            .filter(fault -> fault.end().isEmpty())
            .mapToLong(FaultScript.Entry::begin)
            .max()
            .orElse(history.ops().isEmpty() ? 0 : history.ops().getLast().time());
    return contradictionNanos().max().orElse(unhealed);
  }
}
