package minos.shrink;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import minos.cluster.StoreEvent;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.run.OpScript;
import minos.run.OperationEffect;
import minos.run.PartSeeds.Part;
import minos.run.Test;

/** Extracts a {@link RunSchedule} from the history and the faults of a recorded run. */
public final class RecordedSchedules {
  private RecordedSchedules() {}

  /**
   * Returns the schedule of a recorded run.
   *
   * @param faults the faults with their chosen targets; their end times are taken from the heal
   *     requests in the history
   * @param retriesFinalReads whether to retry final reads until they succeed; if false, each
   *     recorded attempt becomes an ordinary operation
   */
  public static RunSchedule extract(
      Test test, History history, List<FaultScript.Entry> faults, boolean retriesFinalReads) {
    OpScript script =
        test.clients().ops().orElseGet(() -> scriptOf(test, history, retriesFinalReads));
    return new RunSchedule(
        script.load(),
        script.finalOps(),
        faults.stream()
            .map(fault ->
                endingAtHealRequest(
                    test.isSimulated() ? fault : withLeader(fault, history), history))
            .toList(),
        test.deployment().nodes(),
        test.deployment().firstNode(),
        test.clients().concurrency(),
        test.seed(Part.NETWORK),
        /* messageFaults= */ Optional.empty(),
        /* generatedLoadDuration= */ Optional.empty());
  }

  /** A test of recorded operations with a new load in their place, and its faults as a round. */
  public static Test underLoad(Test recorded) {
    int clients = recorded.clients().concurrency();
    return new RunSchedule(
            recorded.clients().ops().orElseThrow().load(),
            /* finalReads= */ List.of(),
            recorded.faults().script().map(FaultScript::entries).orElse(List.of()),
            recorded.deployment().nodes(),
            recorded.deployment().firstNode(),
            clients,
            recorded.seed(),
            /* messageFaults= */ Optional.empty(),
            /* generatedLoadDuration= */ Optional.empty())
        .asRounds(clients, recorded.time().plus(MeasuredLoad.MIN))
        .toTest(recorded);
  }

  private static OpScript scriptOf(Test test, History history, boolean retriesFinalReads) {
    List<Op> allInvocations = invocations(history, test.clients().concurrency());
    long loadEndNanos = retriesFinalReads ? test.time().toNanos() : Long.MAX_VALUE;
    Predicate<Op> isOfLoad = op -> op.time() < loadEndNanos || isLateWrite(op, test);
    List<Op> load = allInvocations.stream().filter(isOfLoad).toList();
    // With time and client erased, the retries of a final read collapse into one.
    List<Op> finalReads =
        allInvocations.stream()
            .filter(isOfLoad.negate())
            .map(op -> RunSchedule.reschedule(op, /* time= */ 0, /* client= */ 0))
            .distinct()
            .toList();
    return new OpScript(load, finalReads);
  }

  /**
   * A load in real time ends a moment after its time. As a final read, a write of that moment would
   * be sent until it succeeds.
   */
  private static boolean isLateWrite(Op op, Test test) {
    return !test.isSimulated()
        && op.time() <= test.time().plus(Test.TIME_TOLERANCE).toNanos()
        && OperationEffect.of(op.f(), op.value()).mayWrite();
  }

  /** The invocations of a history, each with the number of its client. */
  static List<Op> invocations(History history, int clients) {
    return history.ops().stream()
        .filter(op -> !op.isByNemesis() && op.type() == Op.Type.INVOKE)
        .map(op -> RunSchedule.reschedule(op, op.time(), op.process() % clients))
        .toList();
  }

  /**
   * Makes a fault last until what happened during it has happened again: elections take another
   * time in each run.
   */
  static FaultScript.Entry awaitingItsEvents(FaultScript.Entry fault, History history) {
    long end = fault.endNanos().orElse(Long.MAX_VALUE);
    Set<StoreEvent.Kind> events = new HashSet<>();
    // A fault takes a moment to begin, so the first writes may have come before it.
    long writesCountFrom = fault.startNanos() + (end - fault.startNanos()) / 2;
    Optional<String> leader = fault.leader();
    for (Op op : history.ops()) {
      Optional<String> reported = leaderIn(op);
      if (op.time() > fault.startNanos()
          && op.time() <= end
          && reported.isPresent()
          && !reported.equals(leader)) {
        events.add(StoreEvent.Kind.LEADER);
        leader = reported;
        writesCountFrom = op.time();
      }
    }
    for (Operation operation : history.operations()) {
      Op invocation = operation.invocation();
      if (operation.isOk()
          && invocation.time() >= writesCountFrom
          && operation.completion().orElseThrow().time() <= end
          && OperationEffect.of(invocation.f(), invocation.value()).mayWrite()) {
        events.add(StoreEvent.Kind.WRITE);
      }
    }
    return fault.lastingUntil(events);
  }

  private static Optional<String> leaderIn(Op op) {
    return op.isByNemesis() && op.f().equals(Op.LEADERS) && op.value() instanceof List<?> leaders
        ? leaders.stream().findFirst().map(String::valueOf)
        : Optional.empty();
  }

  /** Annotates a fault with the last leader that was reported before it began. */
  static FaultScript.Entry withLeader(FaultScript.Entry fault, History history) {
    Optional<String> leader = fault.leader();
    for (Op op : history.ops()) {
      if (op.time() <= fault.startNanos() && leaderIn(op).isPresent()) {
        leader = leaderIn(op);
      }
    }
    return fault.withLeader(leader);
  }

  /**
   * Moves a fault's end back to when its healing was requested, because healing takes time. The
   * history records each healing as two operations: the request, then the result.
   */
  private static FaultScript.Entry endingAtHealRequest(FaultScript.Entry fault, History history) {
    String healName = fault.fault().family().healOperation();
    List<Op> healOps =
        history.ops().stream().filter(op -> op.isByNemesis() && op.f().equals(healName)).toList();
    for (int resultIndex = 1; resultIndex < healOps.size(); resultIndex += 2) {
      if (isEndOf(fault, healOps.get(resultIndex))) {
        long requestNanos = Math.max(fault.startNanos(), healOps.get(resultIndex - 1).time());
        return fault.withTimes(fault.startNanos(), OptionalLong.of(requestNanos));
      }
    }
    return fault;
  }

  /**
   * Whether this healing can have ended the fault. A fault has no recorded end if its node failed
   * to restart. The failed healing then counts as its end: that restart may be the bug, so a
   * scenario must repeat it.
   */
  private static boolean isEndOf(FaultScript.Entry fault, Op healResult) {
    return fault.endNanos().isPresent()
        ? healResult.time() >= fault.endNanos().getAsLong()
        : healResult.time() >= fault.startNanos() && healResult.extra().containsKey("error");
  }
}
