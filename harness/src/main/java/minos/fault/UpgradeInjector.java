package minos.fault;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeVersions;
import minos.fault.Fault.Family;
import minos.generate.Seed;

/**
 * Restarts one node after the other with the next version of the store, and stops at the first that
 * fails, as an operator would. Healing returns them to the version that they had.
 */
final class UpgradeInjector implements TargetedFaultInjector {
  private static final String TO = " to ";

  private final Cluster cluster;

  /** The version that each upgraded node had before. */
  private final Map<String, String> former = new TreeMap<>();

  UpgradeInjector(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public FaultOutcome inject(FaultType type, TargetNodes targets, ActiveFaults active, Seed seed) {
    try {
      TargetNodes.Choice choice =
          new TargetChooser(cluster, active.leaders())
              .choose(targets, seed, type.requiredState(), active.nodes(type.family()));
      Map<String, String> upgrades = upgrades(choice.nodes());
      return upgrades.isEmpty()
          ? FaultOutcome.notApplicable(
                  List.of("not applicable: the chosen nodes have no later version"))
              .withNotes(choice.notes())
          : repeat(type, upgrades, active).withNotes(choice.notes());
    } catch (FaultNotInjected e) {
      return FaultOutcome.failed(e);
    }
  }

  /**
   * Returns the upgrade of each node as {@code old to new}; omits nodes that already run the last
   * version.
   */
  private Map<String, String> upgrades(Collection<String> nodes) throws FaultNotInjected {
    NodeVersions versions = versions();
    Map<String, String> upgrades = new TreeMap<>();
    for (String node : nodes) {
      String before = versions.of(node);
      int next = versions.names().indexOf(before) + 1;
      if (next < versions.names().size()) {
        upgrades.put(node, before + TO + versions.names().get(next));
      }
    }
    return upgrades;
  }

  @Override
  public FaultOutcome repeat(FaultType type, Object value, ActiveFaults active) {
    Map<String, String> upgrades = FaultValueParser.actions(value);
    Map<String, String> done = new TreeMap<>();
    List<String> evidence = new ArrayList<>();
    for (Node node : cluster.nodes()) {
      String upgrade = upgrades.get(node.name());
      if (upgrade != null) {
        done.put(node.name(), upgrade);
        try {
          String version = upgrade.substring(upgrade.indexOf(TO) + TO.length());
          former.put(node.name(), versions().of(node.name()));
          evidence.add(restart(node, version));
        } catch (FaultNotInjected e) {
          return new FaultOutcome(done, evidence, FaultOutcome.failed(e).errors());
        }
      }
    }
    return new FaultOutcome(done, evidence, List.of());
  }

  private String restart(Node node, String version) throws FaultNotInjected {
    String before = versions().of(node.name());
    String killed = stop(node);
    versions().choose(node.name(), version);
    node.start();
    versions().awaitService(node);
    return "%s: runs %s (%s), ran %s before%s"
        .formatted(node.name(), version, node.program(), before, killed);
  }

  /**
   * Stops a node, and kills it if it does not stop in time, as container engines and service
   * managers do.
   */
  private static String stop(Node node) throws FaultNotInjected {
    try {
      node.stop();
      return "";
    } catch (FaultNotInjected e) {
      node.kill();
      return "; it was killed, since it did not stop";
    }
  }

  /**
   * Returns nodes to their former versions, if the store can be downgraded.
   *
   * @param active faults that stay active
   */
  FaultOutcome heal(ActiveFaults active) {
    List<String> evidence = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (Node node : cluster.nodes()) {
      String before = former.get(node.name());
      if (before != null && !active.nodes(Family.UPGRADE).contains(node.name())) {
        try {
          evidence.add(heal(node, before, active));
          former.remove(node.name());
        } catch (FaultNotInjected e) {
          errors.addAll(FaultOutcome.failed(e).errors());
        }
      }
    }
    return new FaultOutcome(null, evidence, errors);
  }

  private String heal(Node node, String before, ActiveFaults active) throws FaultNotInjected {
    NodeVersions versions = versions();
    if (active.nodes(Family.PAUSE).contains(node.name())) {
      throw new FaultNotInjected(node.name() + " is paused and cannot be restarted");
    }
    boolean staysDown =
        active.nodes(Family.KILL).contains(node.name()) || active.wiped().contains(node.name());
    if (versions.canDowngrade() && !staysDown) {
      return restart(node, before);
    }
    if (versions.canDowngrade()) {
      versions.choose(node.name(), before);
    } else if (!staysDown) {
      node.start();
      versions.awaitService(node);
    }
    return "%s: %s %s"
        .formatted(
            node.name(),
            staysDown ? "is down; its version is" : "stays on",
            versions.of(node.name()));
  }

  private NodeVersions versions() throws FaultNotInjected {
    Optional<NodeVersions> versions = cluster.versions();
    return versions.orElseThrow(
        () -> new FaultNotInjected("the nodes of this cluster have only one version"));
  }
}
