package minos.workload.maelstrom;

import java.util.Map;
import minos.generate.Generator;

/**
 * Maelstrom's workload broadcast: clients send messages to single nodes, and each message must
 * reach all nodes.
 */
public final class BroadcastWorkload extends ConvergenceWorkload {
  public BroadcastWorkload() {
    super(
        "broadcast",
        "messages sent to one node must reach all nodes (Maelstrom)",
        "broadcast",
        gossip("broadcast"));
  }

  @Override
  public Map<String, String> settings() {
    return Map.of(
        BroadcastTopology.SETTING,
        "neighbors suggested to each node: grid, line, tree, tree2, tree3, tree4 or total"
            + " (default: grid)");
  }

  @Override
  public Generator generator(Options options) {
    BroadcastTopology unused =
        BroadcastTopology.named(options.settings().text(BroadcastTopology.SETTING));
    return super.generator(options);
  }
}
