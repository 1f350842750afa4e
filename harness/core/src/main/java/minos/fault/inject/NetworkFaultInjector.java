package minos.fault.inject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;

/**
 * Partitions the network, or delays, loses, duplicates or corrupts its packets. As in Jepsen, a
 * grudge is the set of links to cut. A {@link Disturbance} is a packet fault with its amount
 * (strength) at each node. The network has only one of each, so active faults are merged.
 */
record NetworkFaultInjector(Cluster cluster) implements TargetedFaultInjector {
  /** Partitions between nodes never come here: they have a shape instead of chosen nodes. */
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed) {
    return injectResolved(
        type,
        type.packetFault().isPresent()
            ? drawAmounts(type, nodes, seed)
            : linksToClients(type, nodes),
        active);
  }

  private FaultValue drawAmounts(FaultType type, List<String> nodes, Seed seed) {
    long drawn = type.drawPacketFaultAmount(seed.child("amount"));
    long amount = cluster.faultBounds().limit(type.packetFault().orElseThrow(), drawn);
    Map<String, Long> amounts = new TreeMap<>();
    nodes.forEach(node -> amounts.put(node, amount));
    return new FaultValue.PacketFaultAmounts(amounts);
  }

  private static FaultValue linksToClients(FaultType type, List<String> nodes) {
    Map<String, Set<String>> droppedSendersByReceiver = new TreeMap<>();
    if (type == BuiltInFaultType.PARTITION_CLIENT_REPLIES) {
      droppedSendersByReceiver.put(Grudge.CLIENTS, Set.copyOf(nodes));
    } else {
      nodes.forEach(node -> droppedSendersByReceiver.put(node, Set.of(Grudge.CLIENTS)));
    }
    return new FaultValue.CutLinks(new Grudge(droppedSendersByReceiver));
  }

  @Override
  public FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active) {
    if (type.packetFault().isEmpty()) {
      return partition(type, value.grudge(), active);
    }
    Disturbance added = new Disturbance(type.packetFault().get(), value.amounts());
    return FaultOutcome.attempt(
        new FaultValue.PacketFaultAmounts(added.amounts()),
        active.mergedDisturbance().map(added::and).orElse(added),
        disturbance -> cluster.network().disturb(disturbance).observations());
  }

  FaultOutcome partition(FaultType type, Grudge links, ActiveFaults active) {
    Grudge added = links.in(type.dropMode());
    Grudge combined = active.mergedGrudge().map(added::and).orElse(added);
    return FaultOutcome.attempt(new FaultValue.CutLinks(added), combined, this::dropAndProve);
  }

  private List<String> dropAndProve(Grudge grudge) throws FaultNotInjected {
    List<String> observed = cluster.network().drop(grudge).observations();
    if (observed.isEmpty()) {
      throw new FaultNotInjected("no effect of the partition was observed");
    }
    return observed;
  }

  /** Heals by reapplying the faults of the family that stay active. */
  FaultOutcome heal(Family family, ActiveFaults active) {
    return FaultOutcome.attempt(
        /* value= */ null, family, it -> reapply(it, active).observations());
  }

  private Evidence reapply(Family family, ActiveFaults active) throws FaultNotInjected {
    Network network = cluster.network();
    if (family == Family.PARTITION) {
      Optional<Grudge> remaining = active.mergedGrudge();
      return remaining.isPresent() ? network.drop(remaining.get()) : network.heal();
    }
    Optional<Disturbance> remaining = active.mergedDisturbance();
    return remaining.isPresent() ? network.disturb(remaining.get()) : network.calm();
  }
}
