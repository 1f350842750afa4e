package minos.host.syscall;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import minos.cluster.CallPoint;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.SystemCalls;
import minos.time.Polling;
import minos.time.RealTime;

/** Kills or holds a server at the calls that its {@link Supervisor} sees. */
public final class CallStriker implements SystemCalls {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

  /** Shorter than the time in which the injection of a fault has to complete. */
  private static final Duration ARMED_LIMIT = Duration.ofSeconds(40);

  private static final Duration DISARM_POLL = Duration.ofMillis(10);

  /** A thread that makes no further call is killed after this time. */
  private static final Duration NEXT_CALL_TIMEOUT = Duration.ofMillis(20);

  private final Node node;
  private final Supervisor supervisor;
  private final PowerLoss powerLoss;
  private volatile Optional<CallTrap> holdingTrap = Optional.empty();
  private volatile List<String> seenKinds = List.of();
  private volatile CompletableFuture<?> start = CompletableFuture.completedFuture(true);

  /** Kills the server and discards its unsynced data, without waiting for its threads. */
  public interface PowerLoss {
    void strike() throws FaultNotInjected;
  }

  public CallStriker(Node node, Supervisor supervisor, PowerLoss powerLoss) {
    this.node = node;
    this.supervisor = supervisor;
    this.powerLoss = powerLoss;
  }

  @Override
  public Optional<Hit> await(CallPoint wanted, BooleanSupplier isDisarmed) throws FaultNotInjected {
    boolean restarts = wanted.when() == CallPoint.When.AFTER_RESTART;
    if (restarts) {
      crashServer(wanted);
    }
    CallTrap trap = supervisor.setTrap(wanted);
    // Starting a server blocks while one of its threads is held.
    start = CompletableFuture.runAsync(() -> startIf(restarts), Thread::startVirtualThread);
    Object unused = CompletableFuture.anyOf(start, trap.triggered).join();
    long deadline =
        RealTime.systemNanos()
            + (wanted.when() == CallPoint.When.ARMED ? ARMED_LIMIT : CALL_TIMEOUT).toNanos();
    while (!trap.triggered.isDone()
        && !isDisarmed.getAsBoolean()
        && RealTime.systemNanos() < deadline) {
      waitFor(trap.triggered, DISARM_POLL);
    }
    supervisor.removeUnlessTriggered(trap);
    seenKinds = List.copyOf(trap.seenKinds);
    holdingTrap = trap.triggered.isDone() ? Optional.of(trap) : Optional.empty();
    return holdingTrap.map(it -> it.triggered.join());
  }

  @Override
  public void injectAt() throws FaultNotInjected {
    CallTrap trap = holdingTrap.orElseThrow();
    CallPoint point = trap.triggered.join().point();
    switch (point.then()) {
      case GO_ON ->
          CompletableFuture.delayedExecutor(point.holdMillis(), TimeUnit.MILLISECONDS)
              .execute(() -> supervisor.removeTrap(trap, CallTrap::release));
      case FAIL -> {
        hold(trap, point);
        supervisor.removeTrap(trap, CallTrap::fail);
      }
      case KILL, POWER_LOSS -> {
        try {
          hold(trap, point);
          crashServer(point);
        } finally {
          supervisor.removeTrap(trap, any -> {});
        }
        waitFor(start, CALL_TIMEOUT);
      }
    }
  }

  private static void hold(CallTrap trap, CallPoint point) {
    waitFor(trap.held, NEXT_CALL_TIMEOUT);
    Polling.pause(Duration.ofMillis(point.holdMillis()));
  }

  @Override
  public void setSteady(boolean isSteady) {
    supervisor.setSteady(isSteady);
  }

  private void startIf(boolean wanted) {
    try {
      if (wanted) {
        node.start();
      }
    } catch (FaultNotInjected e) {
      // The server was killed at the call; if it exited by itself, that is reported like any other
      // exit.
    }
  }

  private void crashServer(CallPoint point) throws FaultNotInjected {
    if (point.then() == CallPoint.Then.POWER_LOSS) {
      powerLoss.strike();
    } else {
      node.kill();
    }
  }

  private static void waitFor(CompletableFuture<?> event, Duration limit) {
    boolean unused =
        event
            .thenApply(any -> true)
            .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
            .join();
  }

  @Override
  public List<String> seenKinds() {
    return seenKinds;
  }

  @Override
  public void release() {
    holdingTrap.ifPresent(trap -> supervisor.removeTrap(trap, CallTrap::release));
  }

  @Override
  public Kinds kindCounts() {
    return supervisor.kinds();
  }

  @Override
  public void countHitsIn(Map<String, Integer> shared) {
    supervisor.kinds.countHitsIn(shared);
  }
}
