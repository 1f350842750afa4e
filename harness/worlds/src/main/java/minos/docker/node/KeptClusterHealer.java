package minos.docker.node;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.cluster.BrokenOff;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.docker.ContainerSettings;
import minos.docker.ContainerSpec;
import minos.docker.Engine;
import minos.docker.engine.DockerLabels;
import minos.host.clock.ServerClocks;
import minos.host.net.HostNetwork;

/**
 * Heals the faults that a killed Minos process left active in a cluster that the user asked to
 * keep. Changes nothing else.
 *
 * @param abandoned the run of the killed process
 */
public record KeptClusterHealer(Engine engine, BrokenOff abandoned) {
  private static final double FULL_CPU_SHARE = 1;
  private static final long NO_MEMORY_LIMIT = -1;

  /**
   * Heals all nodes of a run's kept cluster.
   *
   * @return a line with the resulting state of each node; empty if the run was not kept
   * @throws ClusterFailed naming the first node that cannot be healed
   */
  public static List<String> heal(Engine engine, BrokenOff abandoned) throws ClusterFailed {
    KeptClusterHealer healer = new KeptClusterHealer(engine, abandoned);
    List<String> lines = new ArrayList<>();
    try {
      for (List<Container> nodeContainers : healer.containersByNode().values()) {
        String summary =
            healer.healNode(healer.toNode(nodeContainers.getLast())) + upgradeNote(nodeContainers);
        lines.add("healed in the kept cluster of " + abandoned.run() + ": " + summary);
      }
      return lines;
    } catch (DockerException e) {
      throw new ClusterFailed(abandoned.run() + " could not be healed: " + Engine.reason(e), e);
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(abandoned.run() + " could not be healed: " + e.getMessage(), e);
    }
  }

  /**
   * Each node's containers, oldest first. An upgraded node has several and uses only the newest.
   */
  private Map<String, List<Container>> containersByNode() {
    return engine
        .client()
        .listContainersCmd()
        .withShowAll(true)
        .withLabelFilter(Map.of(DockerLabels.RUN, abandoned.run(), DockerLabels.KEPT, "1"))
        .exec()
        .stream()
        .filter(container -> container.getLabels().containsKey(DockerLabels.NODE))
        .sorted(Comparator.comparing(Container::getCreated))
        .collect(
            Collectors.groupingBy(
                container -> container.getLabels().getOrDefault(DockerLabels.NODE, ""),
                TreeMap::new,
                Collectors.toList()));
  }

  /** Describes an upgrade that healing does not undo, since not every store can be downgraded. */
  private static String upgradeNote(List<Container> containers) {
    Container last = containers.getLast();
    return containers.size() == 1
        ? ""
        : "; its upgrade is not undone: it still runs image %s in container %s"
            .formatted(last.getImage(), last.getNames()[0].substring("/".length()));
  }

  private ContainerNode toNode(Container container) {
    String name = container.getLabels().getOrDefault(DockerLabels.NODE, "");
    Optional<String> sidecarId =
        Optional.ofNullable(container.getLabels().get(DockerLabels.NETWORK_SIDECAR));
    boolean hasOwnDisk = container.getLabels().containsKey(DockerLabels.HAS_LOOP_DISK);
    // Any positive size marks the node as having a disk; healing does not need the real size.
    ContainerSpec.NodeSpec spec =
        new ContainerSpec.NodeSpec(
            name,
            /* command= */ List.of(),
            /* environment= */ Map.of(),
            /* ports= */ List.of(),
            /* dataPath= */ "",
            /* files= */ List.of(),
            /* layout= */ (kind, file) -> false,
            /* diskMegabytes= */ hasOwnDisk ? 1 : 0,
            ContainerSettings.NONE);
    ContainerHost host =
        ContainerHost.of(
            engine, new NodeShell(engine), name, /* address= */ "", container.getId(), sidecarId);
    return new ContainerNode(engine, host, spec);
  }

  private String healNode(ContainerNode node) throws FaultNotInjected {
    Node.State before = node.state();
    boolean mayHaveFaultsInsideServer = abandoned.within();
    if (mayHaveFaultsInsideServer) {
      // Only a restart heals these faults.
      if (before != Node.State.GONE) {
        node.kill();
      }
      ServerClocks.resetForNextStart(node);
    }
    node.resources().limitCpu(FULL_CPU_SHARE);
    node.resources().limitMemory(NO_MEMORY_LIMIT);
    node.resume();
    node.start();
    String stateChange = node.name() + " was " + before + ", is " + node.state();
    if (node.spec().diskMegabytes() > 0) {
      node.enableDiskFaults();
      Saboteur.Report ignored = node.saboteur().desist(); // ends all disk faults
    }
    HostNetwork.removeAllRules(node.host());
    return stateChange + ", all rules, queues and limits of Minos removed";
  }
}
