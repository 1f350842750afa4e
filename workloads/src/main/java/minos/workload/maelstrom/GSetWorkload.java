package minos.workload.maelstrom;

/** Maelstrom's workload g-set: elements that are added at one node must reach all nodes. */
public final class GSetWorkload implements GossipWorkload {
  @Override
  public String name() {
    return "g-set";
  }

  @Override
  public String summary() {
    return "set elements added at one node must reach all nodes (Maelstrom)";
  }

  @Override
  public String f() {
    return "add";
  }
}
