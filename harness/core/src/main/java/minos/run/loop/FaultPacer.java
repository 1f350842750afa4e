package minos.run.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Cluster;
import minos.cluster.FaultBounds;
import minos.cluster.Node;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.inject.Nemesis;
import minos.fault.schedule.FaultAction;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultSchedule.Next;
import minos.fault.schedule.OpeningCoverage;
import minos.fault.schedule.StoreView;
import minos.run.RunPlan;
import minos.run.StoreMemory;
import org.jspecify.annotations.Nullable;

/**
 * Delays a schedule until clients can notice its faults, and repeats a round whose fault missed the
 * leader. The schedule's clock pauses meanwhile, so that later faults keep their spacing. Every
 * wait has a timeout; the verdict reports unmet conditions. A <em>kind</em> is a name in {@code
 * --faults}; {@code nanos} is the time since the run began.
 */
final class FaultPacer {
  private static final long POLL_NANOS = 50_000_000;
  private static final long ELECTION_POLL_NANOS = 20_000_000;

  /**
   * How long healing waits for each side of a fault (such as each half of a partition) to receive a
   * request. The wait is limited, since clients may be stuck.
   */
  private static final long HEAL_WAIT_NANOS = 5_000_000_000L;

  /** Clients would hardly notice a fault this close to the end of the load. */
  private static final long LATE_FAULT_NANOS = 1_000_000_000;

  /**
   * A new cluster on a busy machine may need much longer for its first write than for a failover.
   */
  private static final long STARTUP_WAIT_NANOS = 20_000_000_000L;

  private static final int ROUND_REPEATS_MAX = 2;

  private final RunPlan plan;
  private final Nemesis nemesis;
  private final FaultObserver observer;
  private final LeaderRecorder leaders;
  private final long failoverNanos;
  private final List<Node> nodes;
  private final Roles roles;
  private final FaultBounds bounds;
  private final List<NamedFaults> untestedKinds;

  /**
   * Which of the usual first rounds (a power loss of all nodes, a long outage of the leader) this
   * run skips, because earlier runs have covered them.
   */
  private final OpeningCoverage skippedOpening;

  private FaultSchedule schedule;
  private long delayNanos;
  private long stepWaitedNanos;
  private int repeatCount;
  private boolean isInOvertime;
  private @Nullable FaultSchedule askedSchedule;
  private boolean hasPendingInSchedule;

  private Optional<RoundStart> latestRound = Optional.empty();

  /**
   * The start of the latest round.
   *
   * @param nanos the start time, on the schedule's clock
   * @param faultsBefore the number of faults before the round
   */
  private record RoundStart(FaultSchedule schedule, long nanos, int faultsBefore) {}

  FaultPacer(
      RunPlan plan,
      Cluster cluster,
      Nemesis nemesis,
      FaultObserver observer,
      LeaderRecorder leaders) {
    this.plan = plan;
    this.nemesis = nemesis;
    this.observer = observer;
    this.leaders = leaders;
    this.failoverNanos = cluster.takeover().toNanos();

    this.skippedOpening = plan.faults().drawSkippedOpening();
    this.nodes = cluster.nodes();
    this.roles = cluster.roles();
    this.bounds = cluster.faultBounds();
    this.schedule = plan.faults().schedule();
    this.untestedKinds = new ArrayList<>(plan.faults().kinds());
  }

  /**
   * Returns the next step of the schedule. The same step is returned until it is {@linkplain
   * #advancePast consumed}.
   */
  Next next(long nanos) {
    boolean mayAwaitFirstLeader =
        schedule.reactsToStore() && leaders.lastLeader().isEmpty() && nanos < failoverNanos;
    if (mayAwaitFirstLeader && leaders.pollAndIsLeaderMissing()) {
      // Without a leader, the schedule's first fault would hit a random node.
      return new Next.WaitForTime(nanos + POLL_NANOS, schedule);
    }
    FaultSchedule current = schedule.reactsToStore() ? schedule.withView(view(nanos)) : schedule;
    Next next = current.next(nanos - delayNanos);
    boolean isRoundOver = next instanceof Next.Done || beginsRound(next);
    if (isRoundOver && mustRepeatRound()) {
      RoundStart repeated = latestRound.orElseThrow();
      latestRound = Optional.empty();
      repeatCount++;
      schedule = repeated.schedule();
      delayNanos = nanos - repeated.nanos(); // rewinds the schedule's clock to the round's start
      return next(nanos);
    }
    return switch (next) {
      case Next.WaitForTime(long until, FaultSchedule rest) ->
          new Next.WaitForTime(until + delayNanos, rest);
      case Next.WaitForEvent(StoreEvent.Kind event, long until, FaultSchedule rest) -> {
        if (event == StoreEvent.Kind.LEADER) {
          leaders.expectElection();
        }
        long nextPollNanos =
            event == StoreEvent.Kind.LEADER ? nanos + ELECTION_POLL_NANOS : Long.MAX_VALUE;
        yield new Next.WaitForEvent(event, Math.min(nextPollNanos, until + delayNanos), rest);
      }
      case Next.Begin begin ->
          schedule.reactsToStore()
              ? retargetIfLeaderless(begin)
              : delayIfNeeded(retargetIfLeaderless(begin), nanos);
      case Next.Done done -> done;
    };
  }

  private StoreView view(long nanos) {
    List<FaultRecord> active = nemesis.records().stream().filter(fault -> !fault.healed()).toList();
    StoreMemory memory = plan.faults().storeMemory();
    for (FaultRecord fault : nemesis.records()) {
      if (untestedKinds.removeIf(kind -> kind.covers(fault.fault()) && countsAsTested(fault))) {
        memory.addInjected(fault.fault().type());
      }
    }
    Set<FaultType> testedByOtherRuns = plan.faults().typesTestedByEarlierRuns();
    // Count other runs' coverage only if the store is slow or time is up. A fast store has time for
    // every kind in every run.
    if (isStoreSlow() || nanos >= plan.loadDuration().toNanos()) {
      untestedKinds.removeIf(
          kind -> kind.faults().stream().map(Fault::type).anyMatch(testedByOtherRuns::contains));
    }
    if (nanos >= plan.loadDuration().toNanos()) {
      untestedKinds.removeIf(this::isLeftToParallelRun);
    }
    boolean hasTestedDurability =
        nemesis.records().stream()
            .anyMatch(
                fault -> observer.isPowerLossAfterRecentWrite(fault) && countsAsTested(fault));
    OpeningCoverage opening =
        hasTestedDurability ? skippedOpening.withPowerLossOfAllNodes() : skippedOpening;
    return new StoreView(
        roles,
        leaders.lastLeader(),
        observer.events().latestShiftedBack(delayNanos),
        active,
        failoverNanos,
        new StoreView.TestCoverage(
            List.copyOf(untestedKinds),
            opening,
            memory.situations(),
            testedByOtherRuns,
            SystemCalls.errorPathsOf(nodes)),
        bounds);
  }

  /**
   * The first runs of a suite would otherwise each go into overtime for the same optional faults.
   */
  private boolean isLeftToParallelRun(NamedFaults kind) {
    return !plan.faults().isUserSelected()
        && !kind.family().has(FamilyTrait.MUST_BE_TESTED)
        && kind.faults().stream()
            .map(Fault::type)
            .anyMatch(plan.faults().storeMemory()::wasInjected);
  }

  private boolean isStoreSlow() {
    return failoverNanos >= StoreView.SLOW_FAILOVER_NANOS;
  }

  private boolean countsAsTested(FaultRecord fault) {
    return fault.effective()
        && fault.availability().operations() > 0
        && observer.sideWithoutRequests(fault).isEmpty();
  }

  /** Advances the schedule past the given step. */
  void advancePast(Next next, long nanos) {
    switch (next) {
      case Next.WaitForTime wait -> schedule = wait.remaining();
      case Next.WaitForEvent await -> schedule = await.remaining();
      case Next.Begin begin -> {
        if (beginsRound(begin)) {
          latestRound =
              Optional.of(new RoundStart(schedule, nanos - delayNanos, nemesis.records().size()));
        }
        stepWaitedNanos = 0;
        schedule = begin.remaining();
      }
      case Next.Done done -> {}
    }
  }

  /**
   * Whether a selected fault has yet to be injected.
   *
   * @param plannedNanos when the load should end
   */
  @SuppressWarnings("ReferenceEquality") // comparing schedules would cost more than asking
  boolean hasPendingFaults(long plannedNanos) {
    if (!isInOvertime && plan.faults().isDense()) {
      // What other runs have tested counts from now on, not only from the schedule's next step.
      isInOvertime = true;
      schedule = schedule.withView(view(plannedNanos));
    }
    // The dense schedule knows itself whether clients have noticed a fault.
    boolean isTimed = plan.faults().script().isEmpty() && !plan.faults().isDense();
    // In overtime this runs after each event, and a schedule may look at every error path.
    if (schedule != askedSchedule) {
      askedSchedule = schedule;
      hasPendingInSchedule = schedule.hasPendingFaults();
    }
    return hasPendingInSchedule
        || mustRepeatRound()
        || (isTimed && hasLateFault(plannedNanos + delayNanos));
  }

  /**
   * Whether Minos chose the faults and a required kind is still untested. Extending the run may
   * avoid an unknown verdict.
   */
  boolean hasUntestedRequiredFault() {
    return !plan.faults().isUserSelected()
        && schedule.reactsToStore()
        && untestedKinds.stream().anyMatch(kind -> kind.family().has(FamilyTrait.MUST_BE_TESTED));
  }

  /** Whether some kind was injected only once, and too close to the end of the load. */
  private boolean hasLateFault(long endNanos) {
    long lateAfterNanos = endNanos - Math.min(LATE_FAULT_NANOS, endNanos / 10);
    List<FaultRecord> faults = nemesis.records();
    // In overtime this runs after each event, so it begins with the few active faults.
    return faults.stream()
        .filter(it ->
            !it.healed()
                && Objects.requireNonNullElse(it.injectedNanos(), Long.MAX_VALUE) > lateAfterNanos)
        .flatMap(late -> plan.faults().kinds().stream().filter(kind -> kind.covers(late.fault())))
        .anyMatch(
            kind -> faults.stream().filter(it -> kind.covers(it.fault())).limit(2).count() == 1);
  }

  /** See {@link FaultSchedule#shiftNanos}. */
  long shiftNanos() {
    return schedule.shiftNanos();
  }

  /** The schedule's total delay so far. */
  long delayNanos() {
    return delayNanos;
  }

  /** Only the first injection of a round is deferrable (may be delayed until clients are ready). */
  private static boolean beginsRound(Next next) {
    return next instanceof Next.Begin begin
        && begin.deferrable()
        && begin.action() instanceof FaultAction.Inject;
  }

  private Next.Begin retargetIfLeaderless(Next.Begin begin) {
    if (plan.faults().canTargetLeader() || !(begin.action() instanceof FaultAction.Inject inject)) {
      return begin;
    }
    var retargeted = new FaultAction.Inject(inject.fault().leaderlessVariant(), inject.trigger());
    return new Next.Begin(
        retargeted, begin.waitsForCompletion(), begin.deferrable(), begin.remaining());
  }

  private boolean mustWait(Next.Begin begin) {
    if (begin.action() instanceof FaultAction.Inject inject) {
      return stepWaitedNanos < injectWaitMaxNanos()
          && isTooEarly(inject.fault(), begin.deferrable());
    }
    return stepWaitedNanos < HEAL_WAIT_NANOS && begin.deferrable() && hasSideWithoutRequests();
  }

  private Next delayIfNeeded(Next.Begin begin, long nanos) {
    if (!mustWait(begin)) {
      return begin;
    }
    stepWaitedNanos += POLL_NANOS;
    delayNanos += POLL_NANOS;
    return new Next.WaitForTime(nanos + POLL_NANOS, schedule);
  }

  private long injectWaitMaxNanos() {
    boolean isStarting = !observer.hasAckedWrite() && nemesis.records().isEmpty();
    return Math.max(2 * failoverNanos, isStarting ? STARTUP_WAIT_NANOS : 0);
  }

  /** Never true while other faults are active: they may prevent writes and elections. */
  private boolean isTooEarly(Fault fault, boolean deferrable) {
    if (!nemesis.unhealedLabels().isEmpty()) {
      return false;
    }
    boolean awaitsClients = deferrable && !observer.isReadyForFault(nemesis.records());
    return awaitsClients || (fault.needsLeader() && leaders.pollAndIsLeaderMissing());
  }

  private boolean hasSideWithoutRequests() {
    return nemesis.records().stream()
        .anyMatch(fault -> !fault.healed() && observer.sideWithoutRequests(fault).isPresent());
  }

  /**
   * Whether a fault of the latest round missed the leader, and no fault of its kind was effective.
   */
  private boolean mustRepeatRound() {
    if (latestRound.isEmpty() || repeatCount == ROUND_REPEATS_MAX || !leaders.reportsLeaders()) {
      return false;
    }
    List<FaultRecord> faults = nemesis.records();
    return faults.subList(latestRound.get().faultsBefore(), faults.size()).stream()
        .filter(fault -> fault.exposure().missedLeader())
        .flatMap(fault ->
            plan.faults().kinds().stream()
                .filter(kind -> kind.targetDependsOnLeader() && kind.covers(fault.fault())))
        .anyMatch(kind ->
            faults.stream().noneMatch(fault -> kind.covers(fault.fault()) && fault.effective()));
  }
}
