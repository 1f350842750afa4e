package minos.workload.maelstrom;

/** Maelstrom's workload g-set: elements that are added at one node must reach all nodes. */
public final class GSetWorkload extends ConvergenceWorkload {
  public GSetWorkload() {
    super(
        "g-set",
        "set elements added at one node must reach all nodes (Maelstrom)",
        "broadcast",
        gossip("add"));
  }
}
