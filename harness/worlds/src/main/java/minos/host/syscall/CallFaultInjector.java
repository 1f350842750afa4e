package minos.host.syscall;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPathCounts;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.SeenErrorPath;
import minos.cluster.SystemCalls;
import minos.time.Polling;
import minos.time.RealTime;

/**
 * Kills or stalls a server at a system call that its {@link Supervisor} intercepts, or fails that
 * call. A {@link CallTrap} waits for the call, and blocks the calling thread.
 */
public final class CallFaultInjector implements SystemCalls {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

  /** How long a fault waits for the best call, before it takes any that it can. */
  private static final Duration CHOOSING_TIME = CALL_TIMEOUT.dividedBy(2);

  /**
   * How long an armed fault waits for its system call. "Armed" means that later faults proceed
   * meanwhile. This must be shorter than the timeout for injecting a fault.
   */
  private static final Duration ARMED_TIMEOUT = Duration.ofSeconds(40);

  private static final Duration CANCEL_POLL_INTERVAL = Duration.ofMillis(10);

  /**
   * A fault that is to strike after a system call lets that call run, and waits at most this long
   * for the thread to block at its next one.
   */
  private static final Duration NEXT_CALL_TIMEOUT = Duration.ofMillis(20);

  private final Node node;
  private final Supervisor supervisor;
  private final PowerLoss powerLoss;

  /** The trap that has triggered, and now blocks a call of the server. */
  private volatile Optional<CallTrap> holdingTrap = Optional.empty();

  private volatile List<String> seenKinds = List.of();
  private volatile CompletableFuture<?> serverStart = CompletableFuture.completedFuture(true);

  /** Kills the server and discards its unsynced data, without waiting for its threads. */
  public interface PowerLoss {
    void inject() throws FaultNotInjected;
  }

  public CallFaultInjector(Node node, Supervisor supervisor, PowerLoss powerLoss) {
    this.node = node;
    this.supervisor = supervisor;
    this.powerLoss = powerLoss;
  }

  @Override
  public Optional<Hit> awaitCall(CallPoint target, BooleanSupplier isCancelled)
      throws FaultNotInjected {
    boolean needsRestart = target.timing() == CallPoint.Timing.AFTER_RESTART;
    if (needsRestart) {
      crashServer(target);
    }
    CallTrap trap = supervisor.setTrap(target);
    // Start asynchronously: start() blocks while the trap holds a server thread.
    serverStart =
        CompletableFuture.runAsync(() -> startIf(needsRestart), Thread::startVirtualThread);
    // The timeout begins only once the server has started, unless the trap triggers earlier.
    Object unused = CompletableFuture.anyOf(serverStart, trap.triggered).join();
    Duration timeout = target.timing() == CallPoint.Timing.ARMED ? ARMED_TIMEOUT : CALL_TIMEOUT;
    awaitTrigger(trap, CHOOSING_TIME, isCancelled);
    if (!trap.triggered.isDone()) {
      trap.stopChoosing();
      awaitTrigger(trap, timeout.minus(CHOOSING_TIME), isCancelled);
    }
    supervisor.removeUnlessTriggered(trap);
    trap.countMisses();
    seenKinds = List.copyOf(trap.seenKinds);
    holdingTrap = trap.triggered.isDone() ? Optional.of(trap) : Optional.empty();
    return holdingTrap.map(triggeredTrap -> triggeredTrap.triggered.join());
  }

  private static void awaitTrigger(CallTrap trap, Duration timeout, BooleanSupplier isCancelled) {
    long deadlineNanos = RealTime.systemNanos() + timeout.toNanos();
    while (!trap.triggered.isDone()
        && !isCancelled.getAsBoolean()
        && RealTime.systemNanos() < deadlineNanos) {
      waitFor(trap.triggered, CANCEL_POLL_INTERVAL);
    }
  }

  @Override
  public void injectAtCall() throws FaultNotInjected {
    CallTrap trap = holdingTrap.orElseThrow();
    CallPoint point = trap.triggered.join().point();
    switch (point.action()) {
      case GO_ON -> // a stall: the call proceeds after a delay
          CompletableFuture.delayedExecutor(point.holdMillis(), TimeUnit.MILLISECONDS)
              .execute(() -> supervisor.removeTrap(trap, CallTrap::release));
      case FAIL, NO_SPACE, FULL_DISK, SHORT_WRITE, FAILED_SYNC, IO_ERROR -> {
        keepCallBlocked(trap, point);
        answerCall(trap, point.action());
        waitFor(serverStart, CALL_TIMEOUT);
      }
      case KILL, POWER_LOSS, TORN_WRITE -> {
        try {
          keepCallBlocked(trap, point);
          if (point.action() == CallPoint.Action.TORN_WRITE) {
            answerCall(trap, point.action());
          }
          crashServer(point);
        } finally {
          // The server is dead, so its blocked calls need no answer.
          supervisor.removeTrap(trap, any -> {});
        }
        waitFor(serverStart, CALL_TIMEOUT);
      }
    }
  }

  private void answerCall(CallTrap trap, CallPoint.Action action) throws FaultNotInjected {
    synchronized (supervisor) {
      try {
        if (trap.heldCall().isPresent()) {
          trap.heldCall().get().answer(action);
        }
        supervisor.removeTrap(trap, /* answer= */ any -> {});
      } catch (IOException e) {
        supervisor.removeTrap(trap, CallTrap::release);
        throw new FaultNotInjected(node.name() + ": cannot answer its call: " + e.getMessage(), e);
      }
    }
  }

  private static void keepCallBlocked(CallTrap trap, CallPoint point) {
    waitFor(trap.held, NEXT_CALL_TIMEOUT);
    Polling.pause(Duration.ofMillis(point.holdMillis()));
  }

  @Override
  public void setSteadyLeader(boolean isSteady) {
    supervisor.setSteadyLeader(isSteady);
  }

  private void startIf(boolean shouldStart) {
    try {
      if (shouldStart) {
        node.start();
      }
    } catch (FaultNotInjected e) {
      // Expected if the fault killed the server. An unexpected exit is reported elsewhere.
    }
  }

  private void crashServer(CallPoint point) throws FaultNotInjected {
    if (point.action().losesPower()) {
      powerLoss.inject();
    } else {
      node.kill();
    }
  }

  private static void waitFor(CompletableFuture<?> event, Duration timeout) {
    boolean unused =
        event
            .thenApply(any -> true)
            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .join();
  }

  @Override
  public List<String> seenKinds() {
    return seenKinds;
  }

  @Override
  public Optional<String> lastRareCall() {
    return supervisor.lastRareCall();
  }

  @Override
  public void release() {
    holdingTrap.ifPresent(trap -> supervisor.removeTrap(trap, CallTrap::release));
  }

  @Override
  public Kinds kindCounts() {
    return supervisor.kindCounts();
  }

  @Override
  public List<SeenErrorPath> errorPaths() {
    return supervisor.points.errorPaths();
  }

  @Override
  public void beginLoad(ErrorPathCounts counts) {
    supervisor.beginLoad(counts);
  }
}
