package minos.fault.inject;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.fault.FaultExposure;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.generate.Seed;

/**
 * Injects one kind of fault into each chosen node, and remembers which nodes are not yet healed.
 */
final class MultiNodeFaultInjector implements TargetedFaultInjector {
  private final Cluster cluster;
  private final SingleNodeFaultInjector injector;
  private final DataLossLimit limit;
  private final Set<String> affected = new TreeSet<>();

  /** The wiped nodes that are healed only after they have been readmitted. */
  private final Set<String> delayed = new TreeSet<>();

  MultiNodeFaultInjector(Cluster cluster, SingleNodeFaultInjector injector, DataLossLimit limit) {
    this.cluster = cluster;
    this.injector = injector;
    this.limit = limit;
  }

  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed) {
    Map<String, NodeChange> amounts = new LinkedHashMap<>();
    for (String node : type.losesData() ? limit.allowLoss(nodes) : nodes) {
      amounts.put(node, type.drawChange(seed.child("how").child(node)));
    }
    return inject(amounts);
  }

  @Override
  public FaultOutcome repeat(FaultType type, FaultValue value, ActiveFaults active) {
    return inject(value.changes());
  }

  private FaultOutcome inject(Map<String, NodeChange> amounts) {
    SortedMap<String, NodeChange> value = new TreeMap<>();
    List<String> evidence = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    List<String> spared = new ArrayList<>();
    FaultExposure exposure = FaultExposure.FULL;
    for (Node node : cluster.nodes()) {
      NodeChange how = amounts.get(node.name());
      if (how != null) {
        affected.add(node.name());
        delayed.remove(node.name()); // healed together with this fault
        try {
          SingleNodeFaultInjector.Injected done = injector.inject(node, how);
          value.put(node.name(), done.how());
          evidence.addAll(done.evidence());
          exposure = done.exposure().missed().isPresent() ? done.exposure() : exposure;
        } catch (FaultNotApplicableException e) {
          spared.add("not applicable: " + e.getMessage());
        } catch (FaultNotInjected | IllegalArgumentException e) {
          errors.add(FaultOutcome.error(e));
        }
      }
    }
    return value.isEmpty() && errors.isEmpty() && !spared.isEmpty()
        ? FaultOutcome.notApplicable(spared)
        : new FaultOutcome(
                new FaultValue.Changes(value.isEmpty() ? amounts : value), evidence, errors)
            .with(exposure)
            .withNotes(spared);
  }

  /**
   * Heals the nodes that have the fault, which may restart them.
   *
   * @param still nodes that keep the fault
   * @param wiped nodes that must not be started yet; they are healed by {@link #healDelayed}
   */
  FaultOutcome heal(Set<String> still, Set<String> wiped) {
    Set<String> healing = new TreeSet<>(affected);
    healing.removeAll(still);
    List<String> evidence = new ArrayList<>();
    for (String node : wiped) {
      if (healing.remove(node)) {
        delayed.add(node);
        evidence.add(node + ": healed later, because it has lost its disk and stays down");
      }
    }
    Set<String> untouched = new TreeSet<>(still);
    untouched.addAll(wiped);
    return FaultOutcome.healed(evidence).and(healEach(healing, untouched));
  }

  /**
   * Heals the nodes that were wiped when their faults should have been healed.
   *
   * @param wiped nodes that still must not be started
   */
  FaultOutcome healDelayed(Set<String> wiped) {
    Set<String> healing = new TreeSet<>(delayed);
    healing.removeAll(wiped);
    return healEach(healing, wiped);
  }

  private FaultOutcome healEach(Set<String> nodes, Set<String> untouched) {
    return FaultOutcome.ofEach(
        cluster,
        nodes::contains,
        node -> {
          List<String> evidence = injector.heal(node, untouched);
          affected.remove(node.name());
          delayed.remove(node.name());
          return evidence;
        });
  }
}
