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
 * Injects disk faults and system call faults into a plain process, through the {@link
 * ProcessSupervisor} that intercepts its system calls.
 */
public final class SupervisedServer implements Saboteur {
  /** Long enough for a server to acknowledge writes without waiting for their sync. */
  private static final Duration BLOCKED_SYNCS_DURATION = Duration.ofMillis(60);

  private static final Duration DELAY_BEFORE_STALL = Duration.ofMillis(30);
  private static final Duration RECENT_CHANGE_WINDOW = Duration.ofSeconds(2);
  private static final Pattern EINTR_MESSAGE = Pattern.compile("(?i)interrupted system call|EINTR");
  private static final String SLOW_PREFIX = "slow ";
  private static final String DATA_FOLDER_PLACEHOLDER = "{data}";

  private final Node node;
  private final ProcessSupervisor supervisor;
  private final CallFaultInjector callInjector;

  /** Not derived from the run's seed, since the unsynced data varies between runs anyway. */
  private final SplittableRandom random = new SplittableRandom(UniqueNumber.next());

  private volatile Optional<WatchedData.PowerLoss> lastPowerLoss = Optional.empty();
  private volatile long bytesWrittenBeforeLoss;

  public SupervisedServer(Node node, ProcessSupervisor supervisor) {
    this.node = node;
    this.supervisor = supervisor;
    this.callInjector =
        new CallFaultInjector(
            node,
            supervisor,
            () -> {
              node.kill();
              loseUnsynced(/* tearsWrites= */ random.nextBoolean());
            });
  }

  public SystemCalls systemCalls() {
    return callInjector;
  }

  /**
   * Pauses the server and stalls (blocks) its syncs; see {@link
   * minos.cluster.capability.HasPowerSupply#preparePowerLoss}.
   */
  public void pauseAndStall() throws FaultNotInjected {
    callInjector.release(); // a thread that is blocked at a system call cannot be paused
    supervisor.expectPowerLoss();
    Polling.pause(DELAY_BEFORE_STALL);
    if (!supervisor.holdsWrites()) {
      node.pause();
    }
    try {
      supervisor.stallSyncs(WallClock.now().minus(RECENT_CHANGE_WINDOW));
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot read its files: " + e.getMessage(), e);
    }
  }

  /**
   * Lets the server run briefly with all syncs blocked, kills it, and discards its unsynced data.
   *
   * @param tearsWrites whether a random part of the unsynced data survives
   */
  public void losePower(boolean tearsWrites) throws FaultNotInjected {
    try {
      if (node.state() == Node.State.RUNNING) {
        if (!supervisor.isStalled()) {
          pauseAndStall();
          node.resume();
        }
        Polling.pause(BLOCKED_SYNCS_DURATION);
      }
      node.kill();
    } finally {
      supervisor.setDiskRule(ProcessSupervisor.DiskRule.HEALTHY);
    }
    loseUnsynced(tearsWrites);
  }

  private void loseUnsynced(boolean tearsWrites) throws FaultNotInjected {
    try {
      bytesWrittenBeforeLoss = supervisor.estimateWrittenBytes();
      Optional<SplittableRandom> tearing = tearsWrites ? Optional.of(random) : Optional.empty();
      lastPowerLoss = Optional.of(supervisor.dropUnsynced(tearing));
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot change its files: " + e.getMessage(), e);
    }
  }

  /** How much the server has written and, if it is down after a power loss, what it lost. */
  public DiskUse diskUse() throws FaultNotInjected {
    if (!node.state().isGone() || lastPowerLoss.isEmpty()) {
      return new DiskUse(
          DATA_FOLDER_PLACEHOLDER, writtenBytes(), /* lost= */ OptionalLong.empty(), /* torn= */ 0);
    }
    UnsyncedData.Loss lostData = lastPowerLoss.get().lostData();
    return new DiskUse(
        DATA_FOLDER_PLACEHOLDER,
        Math.max(writtenBytes(), lostData.bytes()),
        OptionalLong.of(lostData.bytes()),
        /* torn= */ 0,
        lostData.files(),
        lostData.names(),
        lastPowerLoss.get().sparedReason().map(SystemCalls.Spared::description),
        lostData.isPosixOnly());
  }

  /**
   * Whether the server has exited because of an EINTR that the interception of its calls caused.
   */
  public boolean hasExitedOnEintr() {
    return supervisor.listener().filter(CallListener::hasInterruptedCall).isPresent()
        && EINTR_MESSAGE.matcher(node.lastWords()).find();
  }

  private long writtenBytes() throws FaultNotInjected {
    try {
      return Math.max(bytesWrittenBeforeLoss, supervisor.estimateWrittenBytes());
    } catch (IOException e) {
      throw new FaultNotInjected(node.name() + ": cannot read its files: " + e.getMessage(), e);
    }
  }

  /** Executes a disk fault command, and returns the state of the faults afterwards. */
  @Override
  public Report obey(String command) throws FaultNotInjected {
    switch (command) {
      case "report" -> {} // every command returns the report
      case "none" -> supervisor.setDiskRule(ProcessSupervisor.DiskRule.HEALTHY);
      case "full" ->
          supervisor.setDiskRule(
              new ProcessSupervisor.DiskRule(
                  /* syncDelayMillis= */ 0, /* isFull= */ true, /* failsSync= */ false));
      case "fail" ->
          supervisor.setDiskRule(
              new ProcessSupervisor.DiskRule(
                  /* syncDelayMillis= */ 0, /* isFull= */ false, /* failsSync= */ true));
      default -> {
        if (!command.startsWith(SLOW_PREFIX)) {
          throw new FaultNotInjected(
              node.name() + " does not support '" + command + "', only disk faults");
        }
        long delayMillis = Long.parseLong(command.substring(SLOW_PREFIX.length()));
        supervisor.setDiskRule(
            new ProcessSupervisor.DiskRule(
                delayMillis, /* isFull= */ false, /* failsSync= */ false));
      }
    }
    return supervisor.report();
  }

  /** True: faults can be set even while the server is down. */
  @Override
  public boolean hearsWhileGone() {
    return true;
  }

  @Override
  public boolean isInsideServer() {
    return false;
  }
}
