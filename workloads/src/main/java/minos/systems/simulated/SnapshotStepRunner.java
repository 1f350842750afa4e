package minos.systems.simulated;

import java.util.ArrayDeque;
import java.util.Deque;
import minos.disk.SimulatedDisk;
import minos.node.replica.QueuedSnapshotOperations;
import minos.sim.SimProgramEnvironment;

/**
 * Performs the disk operations of simulated snapshots one after another; each takes the simulated
 * time of an fsync.
 */
final class SnapshotStepRunner {
  private final SimProgramEnvironment host;
  private final SimulatedDisk disk;
  private final Deque<QueuedSnapshotOperations.Step> steps = new ArrayDeque<>();

  SnapshotStepRunner(SimProgramEnvironment host, SimulatedDisk disk) {
    this.host = host;
    this.disk = disk;
  }

  void add(QueuedSnapshotOperations.Step step) {
    steps.addLast(step);
    if (steps.size() == 1) {
      host.after(forceNanos(host, disk), this::carryOut);
    }
  }

  private void carryOut() {
    SimulatedKvServer.crashIfFails(() -> disk.withInstantFsyncs(steps.getFirst()::run));
    steps.removeFirst();
    if (!steps.isEmpty()) {
      host.after(forceNanos(host, disk), this::carryOut);
    }
  }

  /** The simulated duration of the next fsync. */
  static long forceNanos(SimProgramEnvironment host, SimulatedDisk disk) {
    return host.drawForceNanos() + disk.slowNanos();
  }
}
