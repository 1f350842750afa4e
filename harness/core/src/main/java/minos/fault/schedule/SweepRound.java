package minos.fault.schedule;

import static minos.fault.BuiltInFaultType.KILL;
import static minos.fault.BuiltInFaultType.POWER_LOSS;
import static minos.fault.BuiltInFaultType.POWER_LOSS_AT_CALL;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath.Answer;
import minos.cluster.SeenErrorPath;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Tries the error path that is due: waits for its call, gives the answer, lets the store
 * acknowledge more writes, and restarts the node. The round names only the answer; the fault takes
 * whichever due call comes first, so that a rare one holds up no other.
 */
record SweepRound(DenseTargets targets, RoundBuilder steps) {
  /** Lets the writes end that were under way, so that the next one has met the fault. */
  private static final long SETTLE_NANOS = 50_000_000;

  /** How long clients may read back before the next path; the final reads cover the rest. */
  private static final int READING_MILLIS_MAX = 300;

  private record Aim(String node, Answer answer, boolean needsRestart) {}

  boolean isPossible() {
    return !answers().isEmpty();
  }

  List<RoundStep> draw() {
    Aim aim = chooseAim();
    boolean hasReplicas =
        targets.roles().mainRole().nodes().contains(aim.node()) && !targets.followers().isEmpty();
    AimedRound aimed = new AimedRound(targets, steps);
    if (hasReplicas && aimed.canPartition()) {
      // The other holders would repair the node before clients could see what it has lost. But a
      // torn record harms only the writes behind it, which need a restart first.
      boolean mayRestartTwice = aim.answer() == Answer.TORN_WRITE;
      return aimed.onBareMajorityWith(aim.node(), () -> strike(aim, mayRestartTwice));
    }
    steps.add(strike(aim, /* mayRestartTwice= */ true));
    steps.await(Kind.WRITE, Purpose.RECOVERY);
    steps.sleepUpToMillis(READING_MILLIS_MAX);
    return steps.collected();
  }

  /** Returns the step that restarts the node. */
  private RoundStep strike(Aim aim, boolean mayRestartTwice) {
    CallPoint.Action action = aim.answer().action();
    CallPoint point =
        aim.answer()
            .at(
                CallPoint.ANY_KIND_PREFIX + steps.nextSeed().state(),
                action.kills() ? AimedRound.HOLD_MILLIS : 0,
                aim.needsRestart() ? CallPoint.Timing.AFTER_RESTART : CallPoint.Timing.NOW);
    // A restart by a kill would let the recovery sync what the server acknowledged after the error.
    boolean cutsPower =
        aim.answer() == Answer.NO_SPACE
            && mayRestartTwice
            && targets.isSelectedFor(aim.node(), POWER_LOSS);
    RoundStep restart =
        steps.injectAtSyscall(
            typeOf(aim.answer()),
            aim.node(),
            cutsPower ? point.withAction(CallPoint.Action.NO_SPACE) : point);
    if (!action.kills()) {
      steps.add(new RoundStep.Sleep(SETTLE_NANOS));
      steps.await(Kind.WRITE, purposeAfter(aim.answer()));
    }
    Optional<FaultType> crash = lastCrash(aim);
    if (!mayRestartTwice || crash.isEmpty()) {
      return restart;
    }
    steps.add(restart);
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    return steps.inject(crash.get(), (now, type) -> now.onNodes(type, List.of(aim.node())));
  }

  /**
   * A correct server may exit or refuse writes after an error, so the wait is short. But on a full
   * disk, a server may retry for seconds before it gives up and acknowledges the write.
   */
  private Purpose purposeAfter(Answer error) {
    if (error == Answer.FULL_DISK) {
      return Purpose.ANY_ANSWER;
    }
    return targets.roles().nodeCount() == 1 ? Purpose.TRIGGER : Purpose.WEAK_MOMENT;
  }

  /**
   * How to take the server down once more, for the answers whose harm shows only then. Restarts
   * take most of a round's time, so the other answers leave that to the next round.
   */
  private Optional<FaultType> lastCrash(Aim aim) {
    Stream<FaultType> crashes =
        switch (aim.answer()) {
          // A kill is quicker, and the next snapshot would remove the half record.
          case TORN_WRITE, SHORT_WRITE -> Stream.of(KILL, POWER_LOSS);
          // The recovery may have trusted what the kill left unsynced.
          case KILL_AFTER -> Stream.of(POWER_LOSS, KILL);
          case FAILED_SYNC, NO_SPACE, FULL_DISK, IO_ERROR, POWER_LOSS, KILL_BEFORE ->
              Stream.empty();
        };
    return crashes.filter(type -> targets.isSelectedFor(aim.node(), type)).findFirst();
  }

  /**
   * Among the due paths, those go first that need no restart. Then the answers take turns, so that
   * a short run gives each of them at the busiest call; after that, skipped syncs are the likeliest
   * bugs, and the variants of other answers the least likely.
   */
  private Aim chooseAim() {
    List<Answer> answers = answers();
    record Candidate(String node, SeenErrorPath seen) {}
    List<Candidate> candidates =
        targets.view().coverage().errorPaths().entrySet().stream()
            .flatMap(it -> it.getValue().stream().map(seen -> new Candidate(it.getKey(), seen)))
            .filter(it -> it.seen().occasion() != SeenErrorPath.Occasion.FIRST_START)
            .filter(it -> answers.contains(it.seen().path().answer()))
            .filter(it -> targets.isSelectedFor(it.node(), typeOf(it.seen().path().answer())))
            .toList();
    boolean haveAllHadATurn =
        candidates.stream().allMatch(it -> turnsOf(it.seen().path().answer()) > 0);
    Comparator<SeenErrorPath> order =
        Comparator.comparingInt(SeenErrorPath::turn)
            .thenComparing(it -> isVariant(it.path().answer()) && haveAllHadATurn)
            .thenComparing(SeenErrorPath::needsRestart)
            .thenComparing(it -> !(it.maySkipSync() && haveAllHadATurn))
            .thenComparingInt(it -> turnsOf(it.path().answer()))
            .thenComparing(it -> it.path().answer());
    return steps.nextSeed().shuffle(candidates).stream()
        .min(Comparator.comparing(Candidate::seen, order))
        .map(it -> new Aim(it.node(), it.seen().path().answer(), it.seen().needsRestart()))
        .orElseGet(() -> new Aim(targets.leader(), answers.getLast(), /* needsRestart= */ false));
  }

  /**
   * A kill before a call mostly leaves the same files as one after the previous call. The other two
   * differ from plain errors only in what a waiting client is told.
   */
  private static boolean isVariant(Answer answer) {
    return answer == Answer.KILL_BEFORE || answer.action().needsWaitingClient();
  }

  private int turnsOf(Answer answer) {
    return targets.view().coverage().errorPaths().values().stream()
        .flatMap(List::stream)
        .filter(it -> it.path().answer() == answer)
        .mapToInt(SeenErrorPath::turn)
        .sum();
  }

  /** The answers of the selected faults; of the untested ones, if the run still needs some. */
  private List<Answer> answers() {
    List<Answer> selected = Stream.of(Answer.values()).filter(this::isSelected).toList();
    List<Answer> untested =
        selected.stream().filter(it -> steps.faults().hasUntested(typeOf(it)::equals)).toList();
    return untested.isEmpty() ? selected : untested;
  }

  /** A failed sync ends in a power loss, so it needs both faults. */
  private boolean isSelected(Answer answer) {
    return steps.faults().hasTypeMatching(typeOf(answer)::equals)
        && (answer != Answer.FAILED_SYNC
            || steps.faults().hasTypeMatching(POWER_LOSS_AT_CALL::equals));
  }

  private static FaultType typeOf(Answer answer) {
    return BuiltInFaultType.ofCallAction(answer.action());
  }
}
