package minos.systems.simulated;

import java.util.ArrayDeque;
import java.util.Deque;
import minos.node.replica.QueuedSnapshotOperations;
import minos.sim.SimProgramEnvironment;

/**
 * Performs the disk operations of simulated snapshots one after another; each takes the simulated
 * time of an fsync.
 */
final class SnapshotStepRunner {
  private final SimProgramEnvironment host;

  private final Deque<QueuedSnapshotOperations.Step> steps = new ArrayDeque<>();

  SnapshotStepRunner(SimProgramEnvironment host) {
    this.host = host;
  }

  void add(QueuedSnapshotOperations.Step step) {
    steps.addLast(step);
    if (steps.size() == 1) {
      host.after(host.drawForceNanos(), this::carryOut);
    }
  }

  private void carryOut() {
    SimulatedKvServer.crashIfFails(
        () -> host.backgroundDisk().withInstantFsyncs(steps.getFirst()::run));
    steps.removeFirst();
    if (!steps.isEmpty()) {
      host.after(host.drawForceNanos(), this::carryOut);
    }
  }
}
