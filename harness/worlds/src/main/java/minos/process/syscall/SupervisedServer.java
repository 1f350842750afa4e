package minos.process.syscall;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import minos.cluster.CallPoint;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.cluster.SystemCalls;
import minos.local.UniqueNumber;
import minos.time.Polling;
import minos.time.WallClock;

/** The faults that a {@link Supervisor} gives a plain process: of its disk, and at its calls. */
public final class SupervisedServer implements SystemCalls, Saboteur {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  /** A thread that makes no further call is killed after this time. */
  private static final Duration NEXT_CALL_LIMIT = Duration.ofMillis(20);

  /** Long enough for a server to acknowledge writes whose sync it has not awaited. */
  private static final Duration STALL = Duration.ofMillis(60);

  private static final Duration RECENT = Duration.ofSeconds(2);
  private static final String SLOW = "slow ";

  private final Node node;
  private final Supervisor supervisor;

  /** Not from the seed: what is unsynced differs from run to run anyway. */
  private final SplittableRandom chance = new SplittableRandom(UniqueNumber.next());

  private volatile Optional<CallTrap> holding = Optional.empty();
  private volatile Optional<UnsyncedData.Loss> loss = Optional.empty();

  public SupervisedServer(Node node, Supervisor supervisor) {
    this.node = node;
    this.supervisor = supervisor;
  }

  /**
   * @param tears whether a random part of what was not synced survives
   */
  public void losePower(boolean tears) throws FaultNotInjected {
    try {
      if (node.state() == Node.State.RUNNING) {
        release(); // a held thread cannot be paused
        node.pause();
        supervisor.stall(FileTime.from(WallClock.system().now().minus(RECENT)));
        node.resume();
        Polling.pause(STALL);
      }
      node.kill();
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot read its files: " + e.getMessage(), e);
    } finally {
      supervisor.use(Supervisor.DiskRule.HEALTHY);
    }
    loseUnsynced(tears);
  }

  private void loseUnsynced(boolean tears) throws FaultNotInjected {
    try {
      loss = Optional.of(supervisor.lose(Optional.of(chance).filter(any -> tears)));
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot change its files: " + e.getMessage(), e);
    }
  }

  /** See {@link Node#diskUse()}. */
  public DiskUse diskUse() throws FaultNotInjected {
    Optional<UnsyncedData.Loss> latest = node.state().isGone() ? loss : Optional.empty();
    return new DiskUse(
        "{data}",
        supervisor.written(),
        latest.stream().mapToLong(UnsyncedData.Loss::bytes).findFirst(),
        0,
        latest.stream()
            .flatMap(it -> it.names().stream())
            .map(name -> name.getFileName().toString())
            .toList(),
        supervisor.blindness());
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
    node.kill();
    if (point.then() == CallPoint.Then.POWER_LOSS) {
      loseUnsynced(chance.nextBoolean());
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
  public void release() {
    holding.ifPresent(trap -> supervisor.remove(trap, true));
  }

  @Override
  public Kinds kinds() {
    return supervisor.kinds();
  }

  @Override
  public Report obey(String order) throws FaultNotInjected {
    switch (order) {
      case "report" -> {}
      case "none" -> supervisor.use(Supervisor.DiskRule.HEALTHY);
      case "full" -> supervisor.use(new Supervisor.DiskRule(0, true, false));
      case "fail" -> supervisor.use(new Supervisor.DiskRule(0, false, true));
      default -> {
        if (!order.startsWith(SLOW)) {
          throw new FaultNotInjected(
              node.name() + " does not support '" + order + "', only disk faults");
        }
        supervisor.use(
            new Supervisor.DiskRule(Long.parseLong(order.substring(SLOW.length())), false, false));
      }
    }
    return supervisor.report();
  }

  @Override
  public boolean hearsWhileGone() {
    return true;
  }

  @Override
  public boolean isInsideServer() {
    return false;
  }
}
