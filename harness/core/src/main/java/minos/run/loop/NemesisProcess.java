package minos.run.loop;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Client.Completion;
import minos.cluster.StoreEvent;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.inject.Nemesis;
import minos.fault.schedule.FaultAction;
import minos.fault.schedule.FaultFootprint;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.RunTimeouts;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of a schedule, heals all of them at the end, and records both in the history.
 */
final class NemesisProcess {
  private static final int HEAL_ROUNDS_MAX = 3;
  private static final long HEAL_RETRY_NANOS = 500_000_000;

  private final Nemesis nemesis;
  private final Time time;
  private final HistoryRecorder recorder;
  private final LoadSurges surges;
  private final long callLimitNanos;
  private final FaultPacer schedule;
  private final FaultObserver observer;
  private final Runnable onChange;
  private Time.@Nullable Timer timer;

  /** Calls that have not completed, with their footprints. */
  private final Map<Call, FaultFootprint> underWay = new LinkedHashMap<>();

  /** The time that injecting and healing has taken, without the calls that are under way. */
  private long callNanos;

  /** The event that the schedule is waiting for. */
  private Optional<StoreEvent.Kind> awaited = Optional.empty();

  /** Whether the schedule waits for the call that began last. */
  private boolean isAwaitingCall;

  private boolean healing;
  private boolean hasFailedRestart;
  private boolean stopped;

  /**
   * @param onChange runs whenever a fault has begun or ended
   */
  NemesisProcess(
      Nemesis nemesis,
      FaultPacer schedule,
      Runnable onChange,
      Time time,
      HistoryRecorder recorder,
      LoadSurges surges,
      RunTimeouts limits) {
    this.nemesis = nemesis;
    this.schedule = schedule;
    this.observer = recorder.observer();
    this.onChange = onChange;
    this.time = time;
    this.recorder = recorder;
    this.surges = surges;
    this.callLimitNanos = limits.faultCall().toNanos();
    observer.events().listen(this::saw);
  }

  /**
   * Goes on in a task of its own, since an event is noticed in the middle of recording something
   * else.
   */
  private void saw(StoreEvent.Kind event) {
    if (awaited.equals(Optional.of(event)) && !stopped) {
      awaited = Optional.empty();
      advanceIn(0);
    }
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
    }
  }

  private void advanceIn(long nanos) {
    cancelTimer();
    timer = time.after(nanos, this::advance);
  }

  /** Performs the next action of the schedule, as soon as its time has come. */
  void advance() {
    if (stopped) {
      return;
    }
    cancelTimer();
    awaited = Optional.empty();
    long now = recorder.nanos();
    Next next = schedule.next(now);
    switch (next) {
      case Next.Begin(
              FaultAction action,
              boolean isAwaited,
              boolean mayWait,
              FaultSchedule rest) -> {
        List<Call> blocking = blockingCalls(action);
        if (blocking.stream().anyMatch(Call::isArmed)) {
          nemesis.disarm();
        }
        if (!blocking.isEmpty()) {
          return; // the completion of a running call calls this again
        }
        schedule.take(next, now);
        if (!isAwaited) {
          // In simulated time, a call returns only after it has completed.
          Time.Timer ignored = time.after(1, this::startBesides);
        }
        isAwaitingCall = isAwaited;
        call(action, isArmed(action) && !isAwaited ? this::advanceUnlessAwaiting : this::advance);
      }
      case Next.Wait(long until, FaultSchedule rest) -> {
        schedule.take(next, now);
        surges.expectChangeIn(until - now);
        advanceIn(Math.max(1, until - now));
      }
      case Next.Await(StoreEvent.Kind event, long until, FaultSchedule rest) -> {
        schedule.take(next, now);
        awaited = Optional.of(event);
        advanceIn(Math.max(1, until - now));
      }
      case Next.Done done -> stopped = true;
    }
  }

  /** Performs the next action while earlier ones are still running. */
  private void startBesides() {
    if (!underWay.isEmpty()) {
      advance();
    }
  }

  /**
   * An armed fault may strike in the middle of another call, which the next step still has to wait
   * for.
   */
  private void advanceUnlessAwaiting() {
    if (!isAwaitingCall || underWay.isEmpty()) {
      advance();
    }
  }

  private static boolean isArmed(FaultAction action) {
    return action instanceof FaultAction.Inject inject && inject.fault().isArmed();
  }

  /** The running calls that have to complete before an action begins. */
  private List<Call> blockingCalls(FaultAction action) {
    if (underWay.isEmpty()) {
      return List.of();
    }
    FaultFootprint footprint = nemesis.footprint(action);
    return underWay.entrySet().stream()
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
  boolean isOver() {
    return stopped && !isBusy();
  }

  /**
   * Whether the load must go on for the faults to have their turns. Asked after each task, so the
   * cheap test comes first.
   *
   * @param beyondNanos how much longer than planned the load has lasted
   */
  boolean needsMoreLoad(long plannedNanos, long beyondNanos) {
    long overdue = beyondNanos - schedule.delayNanos();
    return overdue < 0
        || (!stopped
            && schedule.hasFaultsToCome(plannedNanos)
            && (schedule.lacksRequiredKind()
                || overdue
                    < plannedNanos / 2
                        + callNanos
                        + underWay.keySet().stream().mapToLong(Call::nanos).sum()));
  }

  /** Whether a server did not start again after a fault. */
  boolean hasFailedRestart() {
    return hasFailedRestart;
  }

  boolean isBusy() {
    return healing || !underWay.isEmpty();
  }

  /** Heals all active faults, with a few retries. */
  void heal() {
    healRound(1);
  }

  private void healRound(int round) {
    healing = true;
    nemesis.abandonActions();
    healNext(nemesis.healingActions(), round);
  }

  private void healNext(List<FaultAction> remedies, int round) {
    if (!remedies.isEmpty()) {
      call(remedies.getFirst(), () -> healNext(remedies.subList(1, remedies.size()), round));
    } else if (nemesis.healingActions().isEmpty() || round == HEAL_ROUNDS_MAX) {
      healing = false;
    } else {
      time.after(HEAL_RETRY_NANOS, () -> healRound(round + 1));
    }
  }

  private void call(FaultAction action, Runnable then) {
    Invocation asked = action.operation();
    surges.changeBegan();
    observer.nemesisBegan();
    if (action instanceof FaultAction.Heal) {
      observer.guard().healingBegan();
    }
    recorder.nemesis(asked, new Completion(Op.Type.INFO, asked.value(), asked.extra()));
    long limitNanos = callLimitNanos * nemesis.turns(action);
    Call call = new Call(action, limitNanos, then);
    underWay.put(call, nemesis.footprint(action));
    call.watchdog = time.after(limitNanos, call::giveUp);
    nemesis.perform(action, call::end);
  }

  /** A running call to the nemesis. */
  private final class Call {
    private final FaultAction action;
    private final Invocation asked;
    private final long limitNanos;
    private final Runnable then;
    private final long began = recorder.nanos();
    private Time.@Nullable Timer watchdog;
    private boolean over;

    Call(FaultAction action, long limitNanos, Runnable then) {
      this.action = action;
      this.asked = action.operation();
      this.limitNanos = limitNanos;
      this.then = then;
    }

    long nanos() {
      return recorder.nanos() - began;
    }

    boolean isArmed() {
      return NemesisProcess.isArmed(action);
    }

    void giveUp() {
      String why = "no answer within " + limitNanos / 1_000_000 + " ms";
      end(new Completion(Op.Type.INFO, asked.value(), Map.of("error", why)));
    }

    void end(Completion completion) {
      if (over) {
        return;
      }
      over = true;
      if (watchdog != null) {
        watchdog.cancel();
      }
      recorder.nemesis(asked, completion);
      underWay.remove(this);
      callNanos += nanos();
      if (underWay.isEmpty() && action instanceof FaultAction.Inject && !isArmed()) {
        observer.faultBegan(nemesis.records(), recorder.nanos());
      }
      if (action instanceof FaultAction.Heal) {
        observer.guard().healingEnded(recorder.nanos());
        hasFailedRestart |=
            action.family().has(FamilyTrait.TAKES_NODES_DOWN)
                && completion.extra().containsKey("error");
        StoreEvent.Kind event =
            action.family() == Fault.Family.KILL ? StoreEvent.Kind.RESTART : StoreEvent.Kind.HEAL;
        observer.events().add(new StoreEvent(event, ""), recorder.nanos());
      }
      onChange.run();
      surges.changeCompleted();
      then.run();
    }
  }
}
