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
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  /** Shorter than the time in which the injection of a fault has to complete. */
  private static final Duration ARMED_LIMIT = Duration.ofSeconds(40);

  private static final Duration DISARM_POLL = Duration.ofMillis(10);

  /** A thread that makes no further call is killed after this time. */
  private static final Duration NEXT_CALL_LIMIT = Duration.ofMillis(20);

  private final Node node;
  private final Supervisor supervisor;
  private final PowerLoss powerLoss;
  private volatile Optional<CallTrap> holding = Optional.empty();
  private volatile List<String> seenKinds = List.of();
  private volatile CompletableFuture<?> start = CompletableFuture.completedFuture(true);

  /** Kills the server and takes away what it has not synced, without waiting for its threads. */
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
      end(wanted);
    }
    CallTrap trap = supervisor.set(wanted);
    // A start does not return while its thread is held.
    start = CompletableFuture.runAsync(() -> startIf(restarts), Thread::startVirtualThread);
    Object unused = CompletableFuture.anyOf(start, trap.sprung).join();
    long deadline =
        RealTime.systemNanos()
            + (wanted.when() == CallPoint.When.ARMED ? ARMED_LIMIT : CALL_LIMIT).toNanos();
    while (!trap.sprung.isDone()
        && !isDisarmed.getAsBoolean()
        && RealTime.systemNanos() < deadline) {
      waitFor(trap.sprung, DISARM_POLL);
    }
    supervisor.removeUnlessSprung(trap);
    seenKinds = List.copyOf(trap.seenKinds);
    holding = trap.sprung.isDone() ? Optional.of(trap) : Optional.empty();
    return holding.map(it -> it.sprung.join());
  }

  @Override
  public void strike() throws FaultNotInjected {
    CallTrap trap = holding.orElseThrow();
    CallPoint point = trap.sprung.join().point();
    switch (point.then()) {
      case GO_ON ->
          CompletableFuture.delayedExecutor(point.holdMillis(), TimeUnit.MILLISECONDS)
              .execute(() -> supervisor.remove(trap, CallTrap::release));
      case FAIL -> {
        hold(trap, point);
        supervisor.remove(trap, CallTrap::fail);
      }
      case KILL, POWER_LOSS -> {
        try {
          hold(trap, point);
          end(point);
        } finally {
          supervisor.remove(trap, any -> {});
        }
        waitFor(start, CALL_LIMIT);
      }
    }
  }

  private static void hold(CallTrap trap, CallPoint point) {
    waitFor(trap.held, NEXT_CALL_LIMIT);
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
      // It was killed at the call; an exit of its own is reported like any other.
    }
  }

  private void end(CallPoint point) throws FaultNotInjected {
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
    holding.ifPresent(trap -> supervisor.remove(trap, CallTrap::release));
  }

  @Override
  public Kinds kinds() {
    return supervisor.kinds();
  }

  @Override
  public void countHitsIn(Map<String, Integer> shared) {
    supervisor.kinds.countHitsIn(shared);
  }
}
