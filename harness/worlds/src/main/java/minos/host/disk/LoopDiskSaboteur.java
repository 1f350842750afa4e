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
 * Injects disk faults into a node from outside, through the {@link LoopDisk}s of all its data
 * folders.
 */
public final class LoopDiskSaboteur implements Saboteur {
  private static final String SLOW = "slow ";

  private final Node node;
  private final String folders;
  private final List<LoopDisk> disks;
  private final List<DiskWriteCounter> counters;
  private final List<SlowDisk> slow = new ArrayList<>();
  private final Map<LoopDisk, UnsyncedTails> tails = new LinkedHashMap<>();
  private long torn;
  private boolean full;
  private long failed;
  private long slowed;

  /**
   * @param folders on the Docker host, by their paths in the container
   */
  public LoopDiskSaboteur(Node node, Map<String, Path> folders) {
    this.node = node;
    this.folders = String.join(" and ", folders.keySet());
    this.disks = folders.values().stream().map(LoopDisk::new).toList();
    this.counters = disks.stream().map(DiskWriteCounter::new).toList();
  }

  @Override
  public Report obey(String order) throws FaultNotInjected {
    return switch (order) {
      case "report" -> report();
      case "full" -> fillDisk();
      case "fail" -> failForce();
      case "none" -> desist();
      default -> {
        if (!order.startsWith(SLOW)) {
          throw new FaultNotInjected(
              node.name() + " does not support '" + order + "', only disk faults");
        }
        yield slowForces(Long.parseLong(order.substring(SLOW.length())));
      }
    };
  }

  @Override
  public synchronized Report fillDisk() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      disk.fill();
    }
    full = true;
    failed++;
    return report();
  }

  @Override
  public synchronized Report desist() throws FaultNotInjected {
    heal();
    return report();
  }

  @Override
  public synchronized Report report() throws FaultNotInjected {
    if (!slow.isEmpty() && node.state() == Node.State.RUNNING && slow.getFirst().hasEffect()) {
      slowed++;
    }
    return new Report(
        "real", "", slow.isEmpty() ? 0 : slow.getFirst().millis(), full, slowed, failed);
  }

  @Override
  public boolean isInsideServer() {
    return false;
  }

  public synchronized void beginCounting() {
    counters.forEach(DiskWriteCounter::begin);
  }

  /** See {@link Node#diskUse()}. */
  public synchronized DiskUse use() throws FaultNotInjected {
    OptionalLong lost = OptionalLong.empty();
    if (node.state().isGone()) {
      for (DiskWriteCounter counter : counters) {
        lost = OptionalLong.of(lost.orElse(0) + counter.lost());
      }
    } else {
      counters.forEach(DiskWriteCounter::count);
    }
    return new DiskUse(
        folders, counters.stream().mapToLong(DiskWriteCounter::written).sum(), lost, torn);
  }

  /** Counts what the disks have, and shuts them down. */
  public synchronized void losePower() throws FaultNotInjected {
    counters.forEach(DiskWriteCounter::count);
    torn = 0;
    shutDown();
  }

  /** Copies the files of a paused server, for {@link #tear}. */
  public synchronized void rememberFiles() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      tails.put(disk, UnsyncedTails.of(disk.folder()));
    }
  }

  /** Gives the files a part of what the power loss has taken; the server must be down. */
  public synchronized void tear() throws FaultNotInjected {
    for (Map.Entry<LoopDisk, UnsyncedTails> each : tails.entrySet()) {
      torn += each.getKey().whileDown(each.getValue()::tear);
    }
    tails.clear();
  }

  /**
   * Shuts the file systems down. What slows them down ends, too: as long as a process has one open,
   * the node would be started with the same broken file system again.
   */
  private void shutDown() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      disk.shutDown();
    }
    for (SlowDisk each : slow) {
      each.end();
    }
  }

  @Override
  public synchronized Report failForce() throws FaultNotInjected {
    shutDown();
    if (objection().isEmpty()) {
      throw new FaultNotInjected(node.name() + ": its disk still works");
    }
    failed++;
    return report();
  }

  @Override
  public synchronized Report slowForces(long millis) throws FaultNotInjected {
    endSlowness();
    for (LoopDisk disk : disks) {
      slow.add(disk.slowDown(millis));
    }
    return report();
  }

  private void endSlowness() throws FaultNotInjected {
    while (!slow.isEmpty()) {
      slow.getLast().close();
      slow.removeLast();
    }
  }

  @Override
  public boolean hearsWhileGone() {
    return true;
  }

  /** The first error of a small write to each disk. */
  private Optional<String> objection() throws FaultNotInjected {
    for (LoopDisk disk : disks) {
      Optional<String> error = disk.objection();
      if (error.isPresent()) {
        return error;
      }
    }
    return Optional.empty();
  }

  /**
   * Ends all disk faults; restarts the node if its disks were shut down, because only that mounts
   * them again.
   */
  private void heal() throws FaultNotInjected {
    endSlowness();
    full = false;
    if (node.state() == Node.State.GONE) {
      for (LoopDisk disk : disks) {
        disk.whileDown(folder -> {
          disk.free();
          return folder;
        });
      }
      return;
    }
    for (LoopDisk disk : disks) {
      disk.free();
    }
    if (objection().isPresent()) {
      node.kill();
      node.start();
    }
    Optional<String> still = objection();
    if (still.isPresent()) {
      throw new FaultNotInjected(node.name() + ": its disk is still faulty: " + still.get());
    }
  }
}
