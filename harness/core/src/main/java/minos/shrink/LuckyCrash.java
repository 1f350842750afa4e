package minos.shrink;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.FaultScript;
import minos.history.Op;

/**
 * Aims a kill or a power loss at the system call that it met by luck, since its time would rarely
 * meet that call again.
 */
final class LuckyCrash {
  /** A failure may show only after the next fault has begun. */
  private static final int LAST_FAULTS = 2;

  private LuckyCrash() {}

  /** A round of that one crash; empty if none of the last faults before the failure met a call. */
  static Optional<Reduction> atItsCall(FailedRun<?> run, Duration load) {
    // Replicas hide what one crash does to the files, unless the server cannot start.
    boolean hasWrongBallast = run.otherFindingNanos().size() > 1;
    if (run.schedule().nodeCount() > 1 && (!run.contradiction().isEmpty() || hasWrongBallast)) {
      return Optional.empty();
    }
    long failedAtNanos = run.failedAtNanos();
    return run.history().ops().reversed().stream()
        .filter(op -> op.time() <= failedAtNanos && isInjection(op))
        .limit(LAST_FAULTS)
        .flatMap(op -> aimedAtLastCall(op).stream())
        .findFirst()
        .map(crash -> List.of(RecordedSchedules.withLeader(crash, run.history())))
        .map(round ->
            new Reduction(
                "the last crash, at the system call that it met",
                run.schedule()
                    .withGeneratedLoad(load)
                    .withFaults(NearestFaults.shortenGaps(round))));
  }

  private static boolean isInjection(Op op) {
    return op.isByNemesis()
        && op.extra().containsKey("evidence")
        && Stream.of(Fault.Family.values()).noneMatch(it -> it.healOperation().equals(op.f()));
  }

  private static Optional<FaultScript.Entry> aimedAtLastCall(Op crash) {
    if (!(crash.extra().get(Fault.LAST_CALLS) instanceof Map<?, ?> calls) || calls.isEmpty()) {
      return Optional.empty();
    }
    String node = String.valueOf(calls.keySet().iterator().next());
    String kind = String.valueOf(calls.get(node));
    boolean isKill =
        crash.f().equals(Fault.onNodes(BuiltInFaultType.KILL, List.of(node)).operation().f());
    CallPoint point =
        new CallPoint(
            kind,
            // A power loss holds all syncs back, so the last one had not happened.
            /* isAfterCall= */ isKill || !kind.startsWith("fsync "),
            /* holdMillis= */ 0,
            isKill ? CallPoint.Action.KILL : CallPoint.Action.POWER_LOSS,
            // A kind names the previous call on its file, unless it is the first since a start.
            kind.contains(" after ") ? CallPoint.Timing.NOW : CallPoint.Timing.AFTER_RESTART);
    Fault aimed =
        new Fault.Resolved(
            Fault.onNodes(BuiltInFaultType.ofCallAction(point.action()), List.of(node)),
            new FaultValue.Changes(Map.of(node, new NodeChange.AtCall(point))));
    return Optional.of(new FaultScript.Entry(aimed, crash.time(), OptionalLong.of(crash.time())));
  }
}
