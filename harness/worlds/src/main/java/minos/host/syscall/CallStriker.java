package minos.host.syscall;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import minos.cluster.CallPoint;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.SystemCalls;
import minos.time.Polling;

/** Kills or holds a server at the calls that its {@link Supervisor} sees. */
public final class CallStriker implements SystemCalls {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  /** A thread that makes no further call is killed after this time. */
  private static final Duration NEXT_CALL_LIMIT = Duration.ofMillis(20);

  private final Node node;
  private final Supervisor supervisor;
  private final PowerLoss powerLoss;
  private volatile Optional<CallTrap> holding = Optional.empty();
  private volatile List<String> seenKinds = List.of();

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
  public Optional<Hit> strike(CallPoint wanted) throws FaultNotInjected {
    if (wanted.atStart()) {
      end(wanted);
    }
    CallTrap trap = supervisor.set(wanted);
    // A start does not return while its thread is held.
    CompletableFuture<?> start =
        CompletableFuture.runAsync(() -> startIf(wanted.atStart()), Thread::startVirtualThread);
    Object unused = CompletableFuture.anyOf(start, trap.sprung).join();
    await(trap.sprung, CALL_LIMIT);
    supervisor.removeUnlessSprung(trap);
    seenKinds = List.copyOf(trap.seenKinds);
    if (!trap.sprung.isDone()) {
      return Optional.empty();
    }
    if (wanted.then() == CallPoint.Then.GO_ON) {
      holding = Optional.of(trap);
      CompletableFuture.delayedExecutor(wanted.holdMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> supervisor.remove(trap, true));
      return Optional.of(trap.sprung.join());
    }
    try {
      await(trap.held, NEXT_CALL_LIMIT);
      Polling.pause(Duration.ofMillis(wanted.holdMillis()));
      end(wanted);
    } finally {
      supervisor.remove(trap, false);
    }
    await(start, CALL_LIMIT);
    return Optional.of(trap.sprung.join());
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

  private static void await(CompletableFuture<?> event, Duration limit) {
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
    holding.ifPresent(trap -> supervisor.remove(trap, true));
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
