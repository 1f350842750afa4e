package minos.host.disk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;

/**
 * Injects disk faults into a node from outside, through the {@link LoopDisk}s (file systems backed
 * by files) of all its data folders.
 */
public final class LoopDiskSaboteur implements Saboteur {
  private static final String SLOW_PREFIX = "slow ";

  private final Node node;
  private final String folderNames;
  private final List<LoopDisk> disks;
  private final List<DiskWriteCounter> counters;
  private final List<SlowDisk> slowDisks = new ArrayList<>();
  private final Map<LoopDisk, UnsyncedTails> snapshotByDisk = new LinkedHashMap<>();

  /** The lost bytes that {@link #tearWrites} put back after the latest power loss. */
  private long restoredBytes;

  private boolean isFull;
  private long failureCount;
  private long slowWriteCount;

  /**
   * Creates the saboteur of a node.
   *
   * @param folders the data folders on the Docker host, keyed by their paths in the container
   */
  public LoopDiskSaboteur(Node node, Map<String, Path> folders) {
    this.node = node;
    this.folderNames = String.join(" and ", folders.keySet());
    this.disks = folders.values().stream().map(LoopDisk::new).toList();
    this.counters = disks.stream().map(DiskWriteCounter::new).toList();
  }

  /** Performs a command: report, full, fail, none (which heals), or "slow MILLIS". */
  @Override
  public synchronized Report obey(String command) throws FaultNotInjected {
    switch (command) {
      case "report" -> {}
      case "full" -> fill();
      case "fail" -> fail();
      case "none" -> heal();
      default -> {
        if (!command.startsWith(SLOW_PREFIX)) {
          throw new FaultNotInjected(
              node.name() + " does not support '" + command + "', only disk faults");
        }
        slowDown(Long.parseLong(command.substring(SLOW_PREFIX.length())));
      }
    }
    return measureEffects();
  }

  private void fill() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      disk.fill();
    }
    isFull = true;
    failureCount++;
  }

  private Report measureEffects() throws FaultNotInjected {
    boolean canTimeTestWrite = !slowDisks.isEmpty() && node.state() == Node.State.RUNNING;
    if (canTimeTestWrite && slowDisks.getFirst().isProbeWriteSlow()) {
      slowWriteCount++;
    }
    long delayMillis = slowDisks.isEmpty() ? 0 : slowDisks.getFirst().delayMillis();
    return new Report(
        /* disk= */ "real", /* armed= */ "", delayMillis, isFull, slowWriteCount, failureCount);
  }

  @Override
  public boolean isInsideServer() {
    return false;
  }

  public synchronized void startCountingWrites() {
    counters.forEach(DiskWriteCounter::recordBaseline);
  }

  /** See {@link minos.cluster.capability.HasPowerSupply#diskUse()}. */
  public synchronized DiskUse measureDiskUse() throws FaultNotInjected {
    OptionalLong lostBytes = OptionalLong.empty();
    if (node.state().isGone()) {
      for (DiskWriteCounter counter : counters) {
        lostBytes = OptionalLong.of(lostBytes.orElse(0) + counter.measureLostBytes());
      }
    } else {
      counters.forEach(DiskWriteCounter::updateCount);
    }
    return new DiskUse(
        folderNames,
        counters.stream().mapToLong(DiskWriteCounter::writtenBytes).sum(),
        lostBytes,
        restoredBytes);
  }

  /** Updates the write counters, and shuts the disks down. */
  public synchronized void losePower() throws FaultNotInjected {
    counters.forEach(DiskWriteCounter::updateCount);
    restoredBytes = 0;
    shutDown();
  }

  /** Copies the files of a paused server, for {@link #tearWrites}. */
  public synchronized void snapshotFiles() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      snapshotByDisk.put(disk, UnsyncedTails.snapshotOf(disk.folder()));
    }
  }

  /**
   * Simulates torn writes by restoring some of the bytes lost in the power loss. The server must be
   * down.
   */
  public synchronized void tearWrites() throws FaultNotInjected {
    for (Map.Entry<LoopDisk, UnsyncedTails> entry : snapshotByDisk.entrySet()) {
      LoopDisk disk = entry.getKey();
      UnsyncedTails snapshot = entry.getValue();
      restoredBytes += disk.withTemporaryMount(snapshot::restorePartly);
    }
    snapshotByDisk.clear();
  }

  /**
   * Shuts the file systems down and stops the helper process of each {@link SlowDisk}. A running
   * process would keep the broken file system open across the node's restart.
   */
  private void shutDown() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      disk.shutDown();
    }
    for (SlowDisk slowDisk : slowDisks) {
      slowDisk.stopProcess();
    }
  }

  private void fail() throws FaultNotInjected {
    shutDown();
    if (probeWriteError().isEmpty()) {
      throw new FaultNotInjected(node.name() + ": its disk still works");
    }
    failureCount++;
  }

  private void slowDown(long millis) throws FaultNotInjected {
    stopSlowDisks();
    for (LoopDisk disk : disks) {
      slowDisks.add(disk.slowDown(millis));
    }
  }

  private void stopSlowDisks() throws FaultNotInjected {
    while (!slowDisks.isEmpty()) {
      slowDisks.getLast().close();
      slowDisks.removeLast();
    }
  }

  /** These faults can be set while the node's process is down. */
  @Override
  public boolean hearsWhileGone() {
    return true;
  }

  /** Tries a small write to each disk, and returns the first error. */
  private Optional<String> probeWriteError() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      Optional<String> error = disk.probeWriteError();
      if (error.isPresent()) {
        return error;
      }
    }
    return Optional.empty();
  }

  /**
   * Heals all disk faults. Restarts the node if its disks were shut down, because only a restart
   * remounts them.
   */
  private void heal() throws FaultNotInjected {
    stopSlowDisks();
    isFull = false;
    if (node.state() == Node.State.GONE) {
      for (LoopDisk disk : disks) {
        disk.withTemporaryMount(folder -> {
          disk.removeFiller();
          return folder; // withTemporaryMount needs a result
        });
      }
      return;
    }
    for (LoopDisk disk : disks) {
      disk.removeFiller();
    }
    if (probeWriteError().isPresent()) {
      node.kill();
      node.start();
    }
    Optional<String> remainingError = probeWriteError();
    if (remainingError.isPresent()) {
      throw new FaultNotInjected(
          node.name() + ": its disk is still faulty: " + remainingError.get());
    }
  }

  /** Counts the bytes that a server wrote to a {@link LoopDisk}, and those lost in a power loss. */
  private static final class DiskWriteCounter {
    private final LoopDisk disk;
    private DiskContent baseline = DiskContent.EMPTY;
    private DiskContent latest = DiskContent.EMPTY;
    private long writtenBytes;

    DiskWriteCounter(LoopDisk disk) {
      this.disk = disk;
    }

    /**
     * Excludes the current content from the count: the image's files and the server's startup
     * writes.
     */
    void recordBaseline() {
      baseline = DiskContent.scanFolder(disk.folder());
    }

    /** Scans the disk, which must be mounted. */
    void updateCount() {
      latest = DiskContent.scanFolder(disk.folder());
      writtenBytes = Math.max(writtenBytes, latest.bytesWrittenSince(baseline));
    }

    long writtenBytes() {
      return writtenBytes;
    }

    /** The bytes lost since the last count; the node must be down. */
    long measureLostBytes() throws FaultNotInjected {
      return disk.withTemporaryMount(
          folder -> latest.lostBytes(DiskContent.scanFolder(folder), baseline));
    }
  }
}
