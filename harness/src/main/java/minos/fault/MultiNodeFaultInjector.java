package minos.fault;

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
  public FaultOutcome inject(FaultType type, TargetNodes targets, ActiveFaults active, Seed seed) {
    try {
      TargetNodes.Choice choice =
          new TargetChooser(cluster, active.leaders())
              .choose(targets, seed, type.requiredState(), active.nodes(type.family()));
      return choice.nodes().isEmpty()
          ? FaultOutcome.notApplicable(choice.notes())
          : inject(type, choice, seed);
    } catch (FaultNotInjected e) {
      return FaultOutcome.failed(e);
    }
  }

  private FaultOutcome inject(FaultType type, TargetNodes.Choice choice, Seed seed) {
    List<String> nodes = type.losesData() ? limit.allowLoss(choice.nodes()) : choice.nodes();
    Map<String, String> amounts = new LinkedHashMap<>();
    nodes.forEach(node -> amounts.put(node, type.drawAmount(seed.child("how").child(node))));
    return inject(amounts).withNotes(choice.notes());
  }

  @Override
  public FaultOutcome repeat(FaultType type, Object value, ActiveFaults active) {
    return inject(FaultValueParser.actions(value));
  }

  private FaultOutcome inject(Map<String, String> amounts) {
    SortedMap<String, String> value = new TreeMap<>();
    List<String> evidence = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    List<String> spared = new ArrayList<>();
    for (Node node : cluster.nodes()) {
      String how = amounts.get(node.name());
      if (how != null) {
        affected.add(node.name());
        delayed.remove(node.name()); // healed together with this fault
        try {
          SingleNodeFaultInjector.Injected done = injector.inject(node, how);
          value.put(node.name(), done.how());
          evidence.addAll(done.evidence());
        } catch (FaultNotApplicableException e) {
          spared.add("not applicable: " + e.getMessage());
        } catch (FaultNotInjected | IllegalArgumentException e) {
          errors.addAll(FaultOutcome.failed(e).errors());
        }
      }
    }
    return value.isEmpty() && errors.isEmpty() && !spared.isEmpty()
        ? FaultOutcome.notApplicable(spared)
        : new FaultOutcome(value.isEmpty() ? amounts : value, evidence, errors).withNotes(spared);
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
    return new FaultOutcome(null, evidence, List.of()).and(healEach(healing, untouched));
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
    List<String> evidence = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (Node node : cluster.nodes()) {
      if (nodes.contains(node.name())) {
        try {
          evidence.addAll(injector.heal(node, untouched));
          affected.remove(node.name());
          delayed.remove(node.name());
        } catch (FaultNotInjected e) {
          errors.addAll(FaultOutcome.failed(e).errors());
        }
      }
    }
    return new FaultOutcome(null, evidence, errors);
  }
}
