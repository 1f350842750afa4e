package minos.fault.inject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.Disturbance;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;

/** Delays, loses, duplicates or corrupts packets between nodes. */
record PacketFaultInjector(Cluster cluster) implements TargetedFaultInjector {
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed) {
    long amount = type.drawTrouble(seed.child("amount"));
    Map<String, Long> amounts = new TreeMap<>();
    nodes.forEach(node -> amounts.put(node, amount));
    return repeat(type, new FaultValue.Amounts(amounts), active);
  }

  @Override
  public FaultOutcome repeat(FaultType type, FaultValue value, ActiveFaults active) {
    Disturbance own = new Disturbance(type.trouble().orElseThrow(), value.amounts());
    Disturbance all = active.disturbances().map(own::and).orElse(own);
    return FaultOutcome.of(
        new FaultValue.Amounts(own.amounts()),
        all,
        it -> cluster.network().disturb(it).observations());
  }

  /**
   * Heals packet faults: the network has only one disturbance, which is replaced by the combination
   * of those that remain active.
   */
  FaultOutcome heal(ActiveFaults active) {
    Optional<Disturbance> left = active.disturbances();
    return FaultOutcome.of(
        null,
        cluster.network(),
        network ->
            (left.isPresent() ? network.disturb(left.get()) : network.calm()).observations());
  }
}
