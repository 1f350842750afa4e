package minos.run.loop;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Client.Completion;
import minos.cluster.StoreEvent;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.inject.Nemesis;
import minos.fault.schedule.FaultAction;
import minos.fault.schedule.FaultFootprint;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of a schedule, heals all of them at the end, and records both in the history.
 * A <em>call</em> is one injection or healing by the {@link Nemesis}. An <em>armed</em> fault waits
 * for a system call of a server, and then fires; disarming ends that wait.
 */
final class NemesisProcess {
  private static final int HEAL_ROUNDS_MAX = 3;
  private static final long HEAL_RETRY_NANOS = 500_000_000;

  private final Nemesis nemesis;
  private final Time time;
  private final HistoryRecorder recorder;
  private final LoadSurges loadSurges;
  private final long callLimitNanos;
  private final FaultPacer pacer;
  private final FaultObserver observer;
  private final Runnable onFaultChange;
  private Time.@Nullable Timer advanceTimer;

  /** The running calls, with the nodes and links that they affect. */
  private final Map<NemesisCall, FaultFootprint> runningCalls = new LinkedHashMap<>();

  /** Total time of the completed injections and healings. */
  private long completedCallNanos;

  /** The event that the schedule is waiting for. */
  private Optional<StoreEvent.Kind> awaitedEvent = Optional.empty();

  /** Whether the schedule waits for the call that began last. */
  private boolean isAwaitingCall;

  private boolean isHealing;
  private int failedRestartCount;
  private long slowestRestartNanos;
  private boolean stopped;

  /**
   * Creates the process and subscribes it to the store's events.
   *
   * @param onFaultChange runs whenever a fault has begun or ended
   * @param callLimit how long an injection or a healing may take
   */
  NemesisProcess(
      Nemesis nemesis,
      FaultPacer pacer,
      Runnable onFaultChange,
      Time time,
      HistoryRecorder recorder,
      LoadSurges loadSurges,
      Duration callLimit) {
    this.nemesis = nemesis;
    this.pacer = pacer;
    this.observer = recorder.observer();
    this.onFaultChange = onFaultChange;
    this.time = time;
    this.recorder = recorder;
    this.loadSurges = loadSurges;
    this.callLimitNanos = callLimit.toNanos();
    observer.events().listen(this::onStoreEvent);
  }

  /** Advances in a new task, since events fire in the middle of recording an operation. */
  private void onStoreEvent(StoreEvent.Kind event) {
    if (awaitedEvent.equals(Optional.of(event)) && !stopped) {
      awaitedEvent = Optional.empty();
      advanceIn(0);
    }
  }

  private void cancelTimer() {
    if (advanceTimer != null) {
      advanceTimer.cancel();
    }
  }

  private void advanceIn(long delayNanos) {
    cancelTimer();
    advanceTimer = time.after(delayNanos, this::advance);
  }

  /** Performs the next action of the schedule, as soon as its time has come. */
  void advance() {
    if (stopped) {
      return;
    }
    cancelTimer();
    awaitedEvent = Optional.empty();
    long now = recorder.nanosSinceStart();
    Next next = pacer.next(now);
    switch (next) {
      case Next.Begin(
              FaultAction action,
              boolean isAwaited,
              boolean deferrable,
              FaultSchedule rest) -> {
        List<NemesisCall> blocking = blockingCalls(action);
        if (blocking.stream().anyMatch(NemesisCall::isArmed)) {
          nemesis.disarm();
        }
        if (!blocking.isEmpty()) {
          return; // this method is called again when a running call completes
        }
        pacer.advancePast(next, now);
        if (!isAwaited) {
          // Schedule this first: in virtual time, the call below blocks until it completes.
          Time.Timer ignored = time.after(/* delayNanos= */ 1, this::advanceConcurrently);
        }
        isAwaitingCall = isAwaited;
        boolean firesInBackground = isArmed(action) && !isAwaited;
        startCall(action, firesInBackground ? this::advanceUnlessAwaiting : this::advance);
      }
      case Next.WaitForTime(long until, FaultSchedule rest) -> {
        pacer.advancePast(next, now);
        loadSurges.expectNemesisActionIn(until - now);
        advanceIn(Math.max(1, until - now));
      }
      case Next.WaitForEvent(StoreEvent.Kind event, long until, FaultSchedule rest) -> {
        pacer.advancePast(next, now);
        awaitedEvent = Optional.of(event);
        advanceIn(Math.max(1, until - now));
      }
      case Next.Done done -> stopped = true;
    }
  }

  /** Performs the next action while earlier ones are still running. */
  private void advanceConcurrently() {
    if (!runningCalls.isEmpty()) {
      advance();
    }
  }

  /**
   * Runs when an armed fault has completed. Does not advance if the schedule is waiting for another
   * action to complete.
   */
  private void advanceUnlessAwaiting() {
    if (!isAwaitingCall || runningCalls.isEmpty()) {
      advance();
    }
  }

  private static boolean isArmed(FaultAction action) {
    return action instanceof FaultAction.Inject inject && inject.fault().isArmed();
  }

  private boolean hasLatestArmedFaultFired() {
    return nemesis.records().reversed().stream()
        .filter(record -> record.fault().isArmed())
        .findFirst()
        .filter(FaultRecord::proven)
        .isPresent();
  }

  /** The running calls that have to complete before an action begins. */
  private List<NemesisCall> blockingCalls(FaultAction action) {
    if (runningCalls.isEmpty()) {
      return List.of();
    }
    FaultFootprint footprint = nemesis.footprint(action);
    return runningCalls.entrySet().stream()
        .filter(call -> call.getValue().overlaps(footprint))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Ends the schedule; a running call continues. */
  void stop() {
    stopped = true;
    cancelTimer();
    nemesis.disarm();
  }

  /** Whether the schedule has ended and no call is running. */
  boolean hasFinished() {
    return stopped && !isBusy();
  }

  /**
   * Whether the load must continue so that the remaining faults can be injected. Called after each
   * task of the event loop, so the cheap test comes first.
   *
   * @param plannedNanos the planned duration of the load
   * @param overtimeNanos how much longer than planned the load has lasted
   */
  boolean needsMoreLoad(long plannedNanos, long overtimeNanos) {
    // Overtime that only makes up for delays of the schedule does not count.
    long overdueNanos = overtimeNanos - pacer.delayNanos();
    if (overdueNanos < 0) {
      return true;
    }
    if (stopped || !pacer.hasPendingFaults(plannedNanos)) {
      return false;
    }
    // Optional faults get half the planned time extra, plus the time that the calls took.
    return pacer.hasUntestedRequiredFault()
        || overdueNanos < plannedNanos / 2 + nanosSpentInCalls();
  }

  private long nanosSpentInCalls() {
    return completedCallNanos
        + runningCalls.keySet().stream().mapToLong(NemesisCall::elapsedNanos).sum();
  }

  private void recordRestart(Completion completion, long durationNanos) {
    if (completion.extra().containsKey("error")) {
      failedRestartCount++;
    } else {
      slowestRestartNanos = Math.max(slowestRestartNanos, durationNanos);
    }
  }

  /** The longest time that a successful restart has taken. */
  long slowestRestartNanos() {
    return slowestRestartNanos;
  }

  /** Whether Minos chose the faults, and a required kind of fault is still untested. */
  boolean hasUntestedRequiredFault() {
    return pacer.hasUntestedRequiredFault();
  }

  /** How often a server did not start again after a fault. */
  int failedRestartCount() {
    return failedRestartCount;
  }

  int faultCount() {
    return nemesis.records().size();
  }

  boolean hasActiveFault() {
    return nemesis.records().stream().anyMatch(fault -> !fault.healed() && !fault.hitNoNode());
  }

  boolean isBusy() {
    return isHealing || !runningCalls.isEmpty();
  }

  /** Heals all active faults, with a few retries. */
  void heal() {
    healRound(/* round= */ 1);
  }

  private void healRound(int round) {
    isHealing = true;
    nemesis.abandonActions();
    healNext(nemesis.healingActions(), round);
  }

  private void healNext(List<FaultAction> healingActions, int round) {
    if (!healingActions.isEmpty()) {
      startCall(
          healingActions.getFirst(),
          () -> healNext(healingActions.subList(1, healingActions.size()), round));
    } else if (nemesis.healingActions().isEmpty() || round == HEAL_ROUNDS_MAX) {
      isHealing = false;
    } else {
      time.after(HEAL_RETRY_NANOS, () -> healRound(round + 1));
    }
  }

  private void startCall(FaultAction action, Runnable onDone) {
    Invocation invocation = action.operation();
    loadSurges.onActionStart();
    observer.onNemesisAction();
    if (action instanceof FaultAction.Heal heal) {
      observer.overwriteGuard().onHealStart();
      observer.failovers().onHealStart(heal.family(), recorder.nanosSinceStart());
    }
    recorder.recordNemesis(
        invocation, new Completion(Op.Type.INFO, invocation.value(), invocation.extra()));
    long limitNanos = callLimitNanos * nemesis.sequentialStepCount(action);
    NemesisCall call = new NemesisCall(action, limitNanos, onDone);
    runningCalls.put(call, nemesis.footprint(action));
    call.timeoutTimer = time.after(limitNanos, call::giveUp);
    nemesis.perform(action, call::end);
  }

  /** A running call to the nemesis. */
  private final class NemesisCall {
    private final FaultAction action;
    private final Invocation invocation;
    private final long limitNanos;
    private final Runnable onDone;
    private final long startNanos = recorder.nanosSinceStart();
    private Time.@Nullable Timer timeoutTimer;
    private boolean hasEnded;

    NemesisCall(FaultAction action, long limitNanos, Runnable onDone) {
      this.action = action;
      this.invocation = action.operation();
      this.limitNanos = limitNanos;
      this.onDone = onDone;
    }

    long elapsedNanos() {
      return recorder.nanosSinceStart() - startNanos;
    }

    boolean isArmed() {
      return NemesisProcess.isArmed(action);
    }

    void giveUp() {
      String why = "no answer within " + limitNanos / 1_000_000 + " ms";
      end(new Completion(Op.Type.INFO, invocation.value(), Map.of("error", why)));
    }

    void end(Completion completion) {
      if (hasEnded) {
        return;
      }
      hasEnded = true;
      if (timeoutTimer != null) {
        timeoutTimer.cancel();
      }
      recorder.recordNemesis(invocation, completion);
      runningCalls.remove(this);
      completedCallNanos += elapsedNanos();
      if (runningCalls.isEmpty() && action instanceof FaultAction.Inject && !isArmed()) {
        observer.onFaultInjected(nemesis.records(), recorder.nanosSinceStart());
      }
      if (isArmed() && hasLatestArmedFaultFired()) {
        StoreEvent event = new StoreEvent(StoreEvent.Kind.ARMED_CALL, /* node= */ "");
        observer.events().add(event, recorder.nanosSinceStart());
      }
      if (action instanceof FaultAction.Heal) {
        observer.overwriteGuard().onHealEnd(recorder.nanosSinceStart());
        if (action.family().has(FamilyTrait.TAKES_NODES_DOWN)) {
          recordRestart(completion, elapsedNanos());
        }
        StoreEvent.Kind event =
            action.family() == Fault.Family.KILL ? StoreEvent.Kind.RESTART : StoreEvent.Kind.HEAL;
        observer.events().add(new StoreEvent(event, /* node= */ ""), recorder.nanosSinceStart());
      }
      onFaultChange.run();
      loadSurges.onActionEnd();
      onDone.run();
    }
  }
}
