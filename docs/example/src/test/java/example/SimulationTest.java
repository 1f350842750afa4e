package example;

import minos.junit.LinearizabilityTest;
import minos.sim.SimulatedStore;

/** The code of a replicated store in the simulation: each seed is the same run every time. */
class SimulationTest {
  @LinearizabilityTest(
      store = "quorums",
      workload = "read-write",
      faults = "partition,power-loss-all,pause",
      runs = 10)
  void keeps_its_registers() {}

  SimulatedStore quorums() {
    return new SimulatedStore("quorums", setup -> QuorumServer::new);
  }
}
