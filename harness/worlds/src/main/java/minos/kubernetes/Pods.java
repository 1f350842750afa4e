package minos.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.host.ParallelTasks;
import minos.host.cluster.ServerLocation;
import minos.host.remote.RemoteServers;
import minos.host.remote.ServerLaunch;
import minos.local.Folders;
import minos.time.Time;

/**
 * The servers of a cluster in Kubernetes. Beside each runs a container with the tools for faults,
 * which changes only the network and the processes of its own pod.
 */
public final class Pods extends RemoteServers<PodNode> {
  /** Names the image of the tools, for clusters that pull from a registry. */
  public static final String TOOLS_VARIABLE = "MINOS_TOOLS_IMAGE";

  private final Set<PodSource> sources;
  private final Path local;

  /**
   * Pods that are running already.
   *
   * @param namespace empty for that of the context
   * @param ports that clients may need
   * @param faults that the run may inject into them; some need further rights
   */
  public record Selection(
      String namespace,
      String selector,
      List<String> nodes,
      List<Integer> ports,
      Set<Capability> faults) {}

  /** Tells how the server of a node is started. */
  public interface Launcher {
    /**
     * @param addresses of all nodes; a deleted pod returns with a new one
     */
    ServerLaunch launch(String node, Map<String, String> addresses) throws FaultNotInjected;
  }

  private record Wanted(String node, PodSource source, List<Integer> ports) {}

  private Pods(List<PodNode> pods, Set<PodSource> sources, Path local, Time time)
      throws FaultNotInjected {
    super(pods, time);

    this.sources = sources;
    this.local = local;
    sources.forEach(
        source -> source.deletionObstacle().ifPresent(why -> lack(why, Capability.POD_DELETION)));
    findPacketLimits();
  }

  /** The faults that no pods have, with the reasons. */
  public static Map<Capability, String> lacks(boolean isAttached) {
    Map<Capability, String> lacks = lacksInAnyWorld(isAttached, "pods");
    lacks.remove(Capability.POD_DELETION);
    lacks.put(Capability.PARTITION_CLIENT, "clients reach pods through kubectl port-forward");
    return lacks;
  }

  static String toolsImage() {
    return System.getenv().getOrDefault(TOOLS_VARIABLE, "minos-tools");
  }

  /** Creates a namespace with these pods; starts no server. */
  public static Pods create(
      List<PodSpec> specs, Launcher launcher, Time time, StartProgress progress)
      throws ClusterFailed {
    progress.at("creating pods", "");
    try {
      OwnPods source = OwnPods.create(specs);
      Pods pods =
          connect(
              specs.stream().map(spec -> new Wanted(spec.node(), source, spec.ports())).toList(),
              time);
      try {
        pods.introduce(specs);
        for (PodNode node : pods.nodes) {
          node.use(launcher.launch(node.name(), pods.addresses()));
          node.onMove(() -> {
            pods.introduce(specs);
            node.use(launcher.launch(node.name(), pods.addresses()));
          });
        }
        return pods;
      } catch (FaultNotInjected | RuntimeException e) {
        pods.close();
        throw e;
      }
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  public static Pods attach(List<Selection> selections, Time time, StartProgress progress)
      throws ClusterFailed {
    progress.at("adding a container to each pod", "");
    try {
      List<Wanted> wanted = new ArrayList<>();
      for (Selection each : selections) {
        AttachedPods source =
            AttachedPods.select(each.namespace, each.selector, each.nodes.size(), each.faults);
        each.nodes.forEach(node -> wanted.add(new Wanted(node, source, each.ports)));
      }
      return connect(wanted, time);
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private static Pods connect(List<Wanted> wanted, Time time) throws FaultNotInjected {
    Set<PodSource> sources =
        wanted.stream().map(Wanted::source).collect(Collectors.toCollection(LinkedHashSet::new));
    Path local = Folders.createTemporary("minos-pods-");
    List<PodNode> nodes = new ArrayList<>();
    try {
      List<PodSource.ReadyPod> ready = new ArrayList<>();
      for (PodSource source : sources) {
        ready.addAll(
            source.provide(
                wanted.stream().filter(it -> it.source.equals(source)).map(Wanted::node).toList()));
      }
      for (Wanted each : wanted) {
        nodes.add(new PodNode(each.node, each.source, each.ports, local));
      }
      ParallelTasks.forEach(
          nodes, FaultNotInjected.class, node -> node.enter(ready.get(nodes.indexOf(node))));
      return new Pods(nodes, sources, local, time);
    } catch (FaultNotInjected | IOException | RuntimeException e) {
      release(nodes);
      sources.forEach(PodSource::close);
      Folders.deleteTemporary(local);
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
  }

  /** The current addresses, by node. */
  public Map<String, String> addresses() {
    return nodes.stream().collect(Collectors.toMap(PodNode::name, node -> node.host().address()));
  }

  /** Tells each pod the names of all in its hosts file, which, unlike DNS, holds at once. */
  private void introduce(List<PodSpec> specs) throws FaultNotInjected {
    String lines =
        specs.stream()
            .map(spec ->
                "%s %s %s\n"
                    .formatted(
                        node(spec.node()).host().address(),
                        spec.node(),
                        String.join(" ", spec.hostNames())))
            .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
    ParallelTasks.forEach(
        nodes.stream().filter(node -> node.host().isConnected()).toList(),
        FaultNotInjected.class,
        node -> node.host().put("/etc", "hosts", lines));
  }

  @Override
  public InetSocketAddress address(String node, int port) {
    return node(node).address(port);
  }

  /** Also waits until the ports are forwarded. */
  @Override
  public List<String> silentPorts(ServerLocation inside, ServerLocation fromHere) {
    List<String> silent = super.silentPorts(inside, fromHere);
    return silent.isEmpty() ? fromHere.silentPorts() : silent;
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> words = super.description();
    nodes.forEach(node -> words.put("pod-" + node.name(), node.pod()));
    return words;
  }

  @Override
  public List<String> remarks() {
    return sources.stream().flatMap(source -> source.remarks().stream()).toList();
  }

  @Override
  protected void removeHosts() {
    sources.forEach(PodSource::close);
    Folders.deleteTemporary(local);
  }
}
