package minos.host.syscall;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.cluster.SystemCalls;
import minos.host.unsynced.UnsyncedData;
import minos.local.UniqueNumber;
import minos.time.Polling;
import minos.time.WallClock;

/**
 * The faults that a {@link ProcessSupervisor} gives a plain process: of its disk, and at its calls.
 */
public final class SupervisedServer implements Saboteur {
  /** Long enough for a server to acknowledge writes whose sync it has not awaited. */
  private static final Duration STALL = Duration.ofMillis(60);

  private static final Duration BEFORE_STALL = Duration.ofMillis(30);
  private static final Duration RECENT = Duration.ofSeconds(2);
  private static final Pattern EINTR = Pattern.compile("(?i)interrupted system call|EINTR");
  private static final String SLOW = "slow ";

  private final Node node;
  private final ProcessSupervisor supervisor;
  private final CallStriker calls;

  /** Not from the seed: what is unsynced differs from run to run anyway. */
  private final SplittableRandom chance = new SplittableRandom(UniqueNumber.next());

  private volatile Optional<WatchedData.PowerLoss> loss = Optional.empty();
  private volatile long writtenBeforeLoss;

  public SupervisedServer(Node node, ProcessSupervisor supervisor) {
    this.node = node;
    this.supervisor = supervisor;
    this.calls =
        new CallStriker(
            node,
            supervisor,
            () -> {
              node.kill();
              loseUnsynced(chance.nextBoolean());
            });
  }

  public SystemCalls calls() {
    return calls;
  }

  /** See {@link Node#preparePowerLoss}. */
  public void pauseAndStall() throws FaultNotInjected {
    calls.release(); // a held thread cannot be paused
    supervisor.expectPowerLoss();
    Polling.pause(BEFORE_STALL);
    node.pause();
    try {
      supervisor.stall(WallClock.now().minus(RECENT));
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot read its files: " + e.getMessage(), e);
    }
  }

  /**
   * Lets the server run for a moment in which no sync ends, kills it, and takes away what it has
   * not synced.
   *
   * @param tears whether a random part of that survives
   */
  public void losePower(boolean tears) throws FaultNotInjected {
    try {
      if (node.state() == Node.State.RUNNING) {
        if (!supervisor.isStalled()) {
          pauseAndStall();
          node.resume();
        }
        Polling.pause(STALL);
      }
      node.kill();
    } finally {
      supervisor.use(ProcessSupervisor.DiskRule.HEALTHY);
    }
    loseUnsynced(tears);
  }

  private void loseUnsynced(boolean tears) throws FaultNotInjected {
    try {
      writtenBeforeLoss = supervisor.written();
      loss = Optional.of(supervisor.lose(Optional.of(chance).filter(any -> tears)));
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot change its files: " + e.getMessage(), e);
    }
  }

  /** See {@link Node#diskUse()}. */
  public DiskUse diskUse() throws FaultNotInjected {
    if (!node.state().isGone() || loss.isEmpty()) {
      return new DiskUse("{data}", written(), OptionalLong.empty(), 0);
    }
    UnsyncedData.Loss taken = loss.get().taken();
    return new DiskUse(
        "{data}",
        Math.max(written(), taken.bytes()),
        OptionalLong.of(taken.bytes()),
        0,
        taken.files(),
        taken.names(),
        loss.get().spared().map(SystemCalls.Spared::what),
        taken.isOnlyPosix());
  }

  /**
   * Whether the server has exited over an EINTR that it would not have got without its supervisor.
   */
  public boolean hasCausedExit() {
    return supervisor.listener().filter(CallListener::hasLostCall).isPresent()
        && EINTR.matcher(node.lastWords()).find();
  }

  private long written() throws FaultNotInjected {
    try {
      return Math.max(writtenBeforeLoss, supervisor.written());
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot read its files: " + e.getMessage(), e);
    }
  }

  @Override
  public Report obey(String order) throws FaultNotInjected {
    switch (order) {
      case "report" -> {}
      case "none" -> supervisor.use(ProcessSupervisor.DiskRule.HEALTHY);
      case "full" -> supervisor.use(new ProcessSupervisor.DiskRule(0, true, false));
      case "fail" -> supervisor.use(new ProcessSupervisor.DiskRule(0, false, true));
      default -> {
        if (!order.startsWith(SLOW)) {
          throw new FaultNotInjected(
              node.name() + " does not support '" + order + "', only disk faults");
        }
        supervisor.use(
            new ProcessSupervisor.DiskRule(
                Long.parseLong(order.substring(SLOW.length())), false, false));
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
