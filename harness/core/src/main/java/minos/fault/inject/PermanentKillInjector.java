package minos.fault.inject;

import java.util.List;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;

/** Kills processes that are never restarted, as long as a majority stays up. */
record PermanentKillInjector(Cluster cluster) implements TargetedFaultInjector {
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed)
      throws FaultNotInjected {
    List<String> peers = cluster.roles().of(nodes.getFirst()).nodes();
    int left = living(peers) - nodes.size();
    return 2 * left <= peers.size()
        ? FaultOutcome.notApplicable(
            List.of("not applicable: only " + left + " nodes would stay up"))
        : repeat(type, new FaultValue.Nodes(nodes), active);
  }

  private int living(List<String> peers) throws FaultNotInjected {
    int living = 0;
    for (Node node : cluster.nodes()) {
      living += node.state().isGone() || !peers.contains(node.name()) ? 0 : 1;
    }
    return living;
  }

  /**
   * Kills the same nodes again; their state becomes {@link State#LOST}, so that they are never
   * restarted.
   */
  @Override
  public FaultOutcome repeat(FaultType type, FaultValue value, ActiveFaults active) {
    return new ProcessFaultInjector(cluster, State.LOST, node -> {}).repeat(type, value, active);
  }
}
