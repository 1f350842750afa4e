package minos.fault.inject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;

/** Delays, loses, duplicates or corrupts packets between nodes. */
record PacketFaultInjector(Cluster cluster) implements TargetedFaultInjector {
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed) {
    return disturb(disturbance(type, nodes, seed), active);
  }

  private static Disturbance disturbance(FaultType type, List<String> nodes, Seed seed) {
    long amount = type.drawTrouble(seed.child("amount"));
    Map<String, Long> amounts = new TreeMap<>();
    nodes.forEach(node -> amounts.put(node, amount));
    return new Disturbance(type.trouble().orElseThrow(), amounts);
  }

  @Override
  public FaultOutcome repeat(FaultType type, FaultValue value, ActiveFaults active) {
    return disturb(new Disturbance(type.trouble().orElseThrow(), value.amounts()), active);
  }

  /**
   * Heals packet faults: the network has only one disturbance, which is replaced by the combination
   * of those that remain active.
   */
  FaultOutcome heal(ActiveFaults active) {
    try {
      Optional<Disturbance> left = active.disturbances();
      Evidence evidence =
          left.isPresent() ? cluster.network().disturb(left.get()) : cluster.network().calm();
      return FaultOutcome.healed(evidence.observations());
    } catch (FaultNotInjected e) {
      return FaultOutcome.failed(e);
    }
  }

  private FaultOutcome disturb(Disturbance disturbance, ActiveFaults active) {
    try {
      Disturbance all = active.disturbances().map(disturbance::and).orElse(disturbance);
      List<String> observed = cluster.network().disturb(all).observations();
      return new FaultOutcome(new FaultValue.Amounts(disturbance.amounts()), observed, List.of());
    } catch (FaultNotInjected e) {
      return FaultOutcome.failed(new FaultValue.Amounts(disturbance.amounts()), e);
    }
  }
}
