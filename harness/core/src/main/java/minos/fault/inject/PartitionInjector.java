package minos.fault.inject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;

/** Partitions the network and heals it. As in Jepsen, a grudge is the set of links to cut. */
record PartitionInjector(Cluster cluster) implements TargetedFaultInjector {

  /**
   * Separates clients from the chosen nodes; partitions between nodes have a {@link
   * minos.fault.target.PartitionShape} instead.
   */
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed) {
    Map<String, Set<String>> droppedSendersByReceiver = new TreeMap<>();
    if (type == BuiltInFaultType.PARTITION_CLIENT_REPLIES) {
      droppedSendersByReceiver.put(Grudge.CLIENTS, Set.copyOf(nodes));
    } else {
      nodes.forEach(node -> droppedSendersByReceiver.put(node, Set.of(Grudge.CLIENTS)));
    }
    return applyGrudge(new Grudge(droppedSendersByReceiver), active);
  }

  @Override
  public FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active) {
    Grudge withDropMode = value.grudge().in(type.dropMode());
    return applyGrudge(withDropMode, active);
  }

  /** The network has only one set of cut links, so healing reapplies the remaining partitions. */
  FaultOutcome heal(ActiveFaults active) {
    Optional<Grudge> remaining = active.mergedGrudge();
    return FaultOutcome.attempt(
        /* value= */ null,
        cluster.network(),
        network ->
            (remaining.isPresent() ? network.drop(remaining.get()) : network.heal())
                .observations());
  }

  FaultOutcome applyGrudge(Grudge grudge, ActiveFaults active) {
    Grudge combined = active.mergedGrudge().map(grudge::and).orElse(grudge);
    return FaultOutcome.attempt(new FaultValue.CutLinks(grudge), combined, this::dropAndProve);
  }

  private List<String> dropAndProve(Grudge grudge) throws FaultNotInjected {
    List<String> observed = cluster.network().drop(grudge).observations();
    if (observed.isEmpty()) {
      throw new FaultNotInjected("no effect of the partition was observed");
    }
    return observed;
  }
}
