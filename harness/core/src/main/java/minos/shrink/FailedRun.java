package minos.shrink;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import minos.cluster.Mishap;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.run.OperationEffect;

/**
 * A failed run of the user's programs.
 *
 * @param contradiction the operations that contradict each other; empty if only the nodes failed
 * @param otherFindingNanos the times of findings outside the history, such as a crash or corrupt
 *     background data
 * @param messageFaults messages between nodes that were lost, duplicated or late
 * @param recording the run's files; opaque to the shrinker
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
   * Returns a copy as a scenario: the faults are fixed, but the workload generates new operations
   * in each run.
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

  /**
   * Rounds of the faults nearest to the failure, which repeat under a generated load; the likeliest
   * first.
   */
  public List<RunSchedule> nearestRounds(Duration load) {
    return NearestFaults.candidates(this, load).stream()
        .map(Reduction::schedule)
        .filter(it -> !it.faults().isEmpty())
        .toList();
  }

  /** How many operations of the load had begun when the run failed. */
  long operationsToFailure() {
    long untilNanos = loadNanosToFailure();
    long begun =
        RecordedSchedules.invocations(history, schedule.clientCount()).stream()
            .filter(op -> op.time() <= untilNanos)
            .count();
    return schedule.generatedLoadDuration().isEmpty()
        ? Math.min(begun, schedule.ops().size())
        : begun;
  }

  /** How many changes were acknowledged when the run failed. */
  long changesToFailure() {
    long untilNanos = loadNanosToFailure();
    return history.operations().stream()
        .filter(it -> it.isOk() && it.completion().orElseThrow().time() <= untilNanos)
        .filter(it -> OperationEffect.of(it.f(), it.argument()).mayWrite())
        .count();
  }

  public long loadNanosToFailure() {
    return Math.min(
        failedAtNanos(),
        schedule.generatedLoadDuration().map(Duration::toNanos).orElse(Long.MAX_VALUE));
  }

  /** Whether one of several nodes has led, so that another may lead in the next run. */
  boolean hasElectedLeader() {
    return schedule.nodeCount() > 1
        && history.ops().stream().anyMatch(op -> op.isByNemesis() && op.f().equals(Op.LEADERS));
  }

  /** Returns a copy that replays the recorded operations instead of generating new ones. */
  FailedRun<R> withRecordedOperations() {
    RunSchedule fixedOpsSchedule =
        schedule.withFixedOps(RecordedSchedules.invocations(history, schedule.clientCount()));
    return schedule.generatedLoadDuration().isEmpty()
        ? this
        : new FailedRun<>(
            fixedOpsSchedule, history, contradiction, otherFindingNanos, messageFaults, recording);
  }

  /**
   * The end times of the contradiction's operations or, if there are none, the times of the other
   * findings.
   */
  LongStream evidenceTimesNanos() {
    return contradiction.isEmpty()
        ? otherFindingNanos.stream().mapToLong(Long::longValue)
        : contradiction.stream().mapToLong(op -> op.completion().orElse(op.invocation()).time());
  }

  /**
   * When the run failed: at its contradiction or other findings. Without those, at the start of the
   * last unhealed fault; without one, at the end of the run.
   */
  long failedAtNanos() {
    long fallbackNanos =
        schedule.faults().stream()
            .filter(fault -> fault.endNanos().isEmpty())
            .mapToLong(FaultScript.Entry::startNanos)
            .max()
            .orElse(history.ops().isEmpty() ? 0 : history.ops().getLast().time());
    return evidenceTimesNanos().max().orElse(fallbackNanos);
  }
}
