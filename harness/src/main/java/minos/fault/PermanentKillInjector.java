package minos.fault;

import java.util.List;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.generate.Seed;

/** Kills processes that are never restarted, as long as a majority stays up. */
record PermanentKillInjector(Cluster cluster) implements TargetedFaultInjector {
  @Override
  public FaultOutcome inject(FaultType type, TargetNodes targets, ActiveFaults active, Seed seed) {
    try {
      TargetNodes.Choice choice =
          new TargetChooser(cluster, active.leaders())
              .choose(targets, seed, type.requiredState(), active.nodes(type.family()));
      int left = living() - choice.nodes().size();
      if (2 * left <= cluster.nodes().size()) {
        return FaultOutcome.notApplicable(
            List.of("not applicable: only " + left + " nodes would stay up"));
      }
      return choice.nodes().isEmpty()
          ? FaultOutcome.notApplicable(choice.notes())
          : repeat(type, choice.nodes(), active).withNotes(choice.notes());
    } catch (FaultNotInjected e) {
      return FaultOutcome.failed(e);
    }
  }

  private int living() throws FaultNotInjected {
    int living = 0;
    for (Node node : cluster.nodes()) {
      living += node.state().isGone() ? 0 : 1;
    }
    return living;
  }

  /**
   * Kills the same nodes again; their state becomes {@link State#LOST}, so that they are never
   * restarted.
   */
  @Override
  public FaultOutcome repeat(FaultType type, Object value, ActiveFaults active) {
    return new ProcessFaultInjector(cluster, State.LOST, node -> {}).repeat(type, value, active);
  }
}
