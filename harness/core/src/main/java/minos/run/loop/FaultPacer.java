package minos.run.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Cluster;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultTrigger;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.inject.Nemesis;
import minos.fault.schedule.FaultAction;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultSchedule.Next;
import minos.fault.schedule.StoreView;
import minos.run.RunPlan;
import minos.run.StoreMemory;

/**
 * Holds a schedule back until its faults can test something, and repeats a round whose fault missed
 * the leader. The schedule's clock stands still meanwhile, so that its later faults keep their
 * distances. Every wait has a limit; what is still missing then is reported with the verdict.
 */
final class FaultPacer {
  private static final long POLL_NANOS = 50_000_000;
  private static final long ELECTION_POLL_NANOS = 20_000_000;

  /** How long a fault lasts longer until each side was asked: clients may hang in a timeout. */
  private static final long HEAL_WAIT_NANOS = 5_000_000_000L;

  /** A fault that takes effect within this time before the load ends would hardly be noticed. */
  private static final long LATE_NANOS = 1_000_000_000;

  /**
   * A new cluster on a busy machine may need much longer for its first change than for a takeover.
   */
  private static final long FIRST_CHANGE_NANOS = 20_000_000_000L;

  private static final int REPEATS_MAX = 2;

  private final RunPlan plan;
  private final Nemesis nemesis;
  private final FaultObserver observer;
  private final LeaderRecorder leaders;
  private final long takeoverNanos;
  private final Roles roles;
  private final List<NamedFaults> untested;
  private FaultSchedule schedule;
  private long delayNanos;
  private long waitedNanos;
  private int repeats;

  private Optional<Round> round = Optional.empty();

  /**
   * The begin of the latest round.
   *
   * @param nanos by the clock of the schedule
   * @param faults number of faults before it
   */
  private record Round(FaultSchedule schedule, long nanos, int faults) {}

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
    this.takeoverNanos = cluster.takeover().toNanos();
    this.roles = cluster.roles();
    this.schedule = plan.faults().schedule();
    this.untested = new ArrayList<>(plan.faults().kinds());
  }

  /** What to do now. The same is returned again until it is {@linkplain #take taken}. */
  Next next(long nanos) {
    if (schedule.isReactive()
        && leaders.last().isEmpty()
        && nanos < takeoverNanos
        && leaders.isAwaited()) {
      return new Next.Wait(nanos + POLL_NANOS, schedule); // its first fault would hit a random node
    }
    Next next =
        (schedule.isReactive() ? schedule.seeing(view()) : schedule).next(nanos - delayNanos);
    if ((next instanceof Next.Done || beginsRound(next)) && mustRepeat()) {
      Round again = round.orElseThrow();
      round = Optional.empty();
      repeats++;
      schedule = again.schedule();
      delayNanos = nanos - again.nanos();
      return next(nanos);
    }
    return switch (next) {
      case Next.Wait(long until, FaultSchedule rest) -> new Next.Wait(until + delayNanos, rest);
      case Next.Await(StoreEvent.Kind event, long until, FaultSchedule rest) -> {
        if (event == StoreEvent.Kind.LEADER) {
          leaders.expectElection();
        }
        long again = event == StoreEvent.Kind.LEADER ? nanos + ELECTION_POLL_NANOS : Long.MAX_VALUE;
        yield new Next.Await(event, Math.min(again, until + delayNanos), rest);
      }
      case Next.Begin begin -> schedule.isReactive() ? aimed(begin) : paced(aimed(begin), nanos);
      case Next.Done done -> done;
    };
  }

  private StoreView view() {
    List<FaultRecord> active = nemesis.records().stream().filter(fault -> !fault.healed()).toList();
    untested.removeIf(kind ->
        nemesis.records().stream()
            .anyMatch(fault -> kind.covers(fault.fault()) && hasTested(fault)));
    Set<FaultType> testedByOthers = plan.faults().testedByOthers();
    untested.removeIf(
        kind -> kind.faults().stream().map(Fault::type).anyMatch(testedByOthers::contains));
    boolean hasTestedDurability =
        nemesis.records().stream()
            .anyMatch(fault -> observer.isBlackoutAfterChange(fault) && hasTested(fault));
    StoreMemory memory = plan.faults().memory();
    return new StoreView(
        roles,
        leaders.last(),
        observer.events().latest(delayNanos),
        active,
        takeoverNanos,
        new StoreView.Tested(
            List.copyOf(untested),
            hasTestedDurability,
            memory.hasLongOutage(),
            memory.situations()));
  }

  private boolean hasTested(FaultRecord fault) {
    return fault.effective()
        && fault.service().operations() > 0
        && observer.unaskedSide(fault).isEmpty();
  }

  /** Moves on to what comes after this. */
  void take(Next next, long nanos) {
    switch (next) {
      case Next.Wait wait -> schedule = wait.rest();
      case Next.Await await -> schedule = await.rest();
      case Next.Begin begin -> {
        if (beginsRound(begin)) {
          round = Optional.of(new Round(schedule, nanos - delayNanos, nemesis.records().size()));
        }
        waitedNanos = 0;
        schedule = begin.rest();
      }
      case Next.Done done -> {}
    }
  }

  /**
   * Whether a selected fault has not had its turn yet.
   *
   * @param plannedNanos when the load should end
   */
  boolean hasFaultsToCome(long plannedNanos) {
    return schedule.hasFaultsToCome()
        || mustRepeat()
        || (plan.faults().script().isEmpty() && hasLateFault(plannedNanos + delayNanos));
  }

  /**
   * Whether a kind that Minos chose has not had its turn although the run cannot pass without it,
   * so that a much longer run is better than an unknown verdict.
   */
  boolean lacksRequiredKind() {
    return !plan.faults().needsEachKind()
        && schedule.isReactive()
        && untested.stream().anyMatch(kind -> kind.family().has(FamilyTrait.REQUIRED));
  }

  /** Whether the only fault of a kind took so long to inject that the load would end with it. */
  private boolean hasLateFault(long endNanos) {
    List<FaultRecord> all = nemesis.records();
    return plan.faults().kinds().stream()
        .map(kind -> all.stream().filter(fault -> kind.covers(fault.fault())).toList())
        .filter(ofKind -> ofKind.size() == 1 && !ofKind.getFirst().healed())
        .map(ofKind -> Objects.requireNonNullElse(ofKind.getFirst().appliedNanos(), Long.MAX_VALUE))
        .anyMatch(applied -> applied > endNanos - Math.min(LATE_NANOS, endNanos / 10));
  }

  /** See {@link FaultSchedule#shiftNanos}. */
  long shiftNanos() {
    return schedule.shiftNanos();
  }

  /** By how much the schedule has been held back. */
  long delayNanos() {
    return delayNanos;
  }

  private static boolean beginsRound(Next next) {
    return next instanceof Next.Begin begin
        && begin.mayWait()
        && begin.action() instanceof FaultAction.Inject;
  }

  private Next.Begin aimed(Next.Begin begin) {
    return !plan.faults().canAimAtLeader()
            && begin.action()
                instanceof FaultAction.Inject(Fault fault, Optional<FaultTrigger> trigger)
        ? new Next.Begin(
            new FaultAction.Inject(fault.withoutLeader(), trigger),
            begin.awaited(),
            begin.mayWait(),
            begin.rest())
        : begin;
  }

  private Next paced(Next.Begin begin, long nanos) {
    boolean waits =
        begin.action() instanceof FaultAction.Inject inject
            ? waitedNanos < injectWaitNanos() && isTooEarly(inject.fault(), begin.mayWait())
            : waitedNanos < HEAL_WAIT_NANOS && begin.mayWait() && hasUnaskedSide();
    if (!waits) {
      return begin;
    }
    waitedNanos += POLL_NANOS;
    delayNanos += POLL_NANOS;
    return new Next.Wait(nanos + POLL_NANOS, schedule);
  }

  private long injectWaitNanos() {
    boolean isStarting = !observer.hasSeenChange() && nemesis.records().isEmpty();
    return Math.max(2 * takeoverNanos, isStarting ? FIRST_CHANGE_NANOS : 0);
  }

  /** While other faults are active, neither a success nor a leader can be expected. */
  private boolean isTooEarly(Fault fault, boolean mayWait) {
    return nemesis.inForce().isEmpty()
        && ((mayWait && !observer.isReadyForFault(nemesis.records()))
            || (fault.needsLeader() && leaders.isAwaited()));
  }

  private boolean hasUnaskedSide() {
    return nemesis.records().stream()
        .anyMatch(fault -> !fault.healed() && observer.unaskedSide(fault).isPresent());
  }

  /** Whether a fault of the latest round has missed the leader, and none of its kind has hit. */
  private boolean mustRepeat() {
    if (round.isEmpty() || repeats == REPEATS_MAX || !leaders.areExpected()) {
      return false;
    }
    List<FaultRecord> all = nemesis.records();
    return all.subList(round.get().faults(), all.size()).stream()
        .filter(fault -> fault.exposure().missedLeader())
        .flatMap(fault ->
            plan.faults().kinds().stream()
                .filter(kind -> kind.isAimedByLeader() && kind.covers(fault.fault())))
        .anyMatch(kind ->
            all.stream().noneMatch(fault -> kind.covers(fault.fault()) && fault.effective()));
  }
}
