package minos.host.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;
import minos.host.Host;
import minos.host.HostNode;
import minos.host.ParallelTasks;
import minos.host.net.PartitionScripts.Counter;
import minos.time.Polling;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Partitions the network between hosts, using iptables on each host.
 *
 * <p>A node loses its rules when it restarts. During a partition, this class reapplies the rules within
 * milliseconds, long before the server opens a socket. The evidence records the delay.
 */
public final class HostNetwork implements Network, HostNode.StartListener {
  private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(3);
  private static final long SHELL_STARTUP_MICROS = 100_000;

  private final Peers cluster;
  private final List<Host> nodes;
  private final Map<String, String> addresses = new TreeMap<>();
  private final Time time;
  private final HostPacketFaults packetFaults;
  private final List<String> restartNotes = new ArrayList<>();
  private volatile Grudge activeGrudge = Grudge.NONE;
  private boolean isPartitioned;
  private @Nullable FlappingPartition flapping;

  public HostNetwork(List<HostNode> servers, Time time) {
    this.cluster = new Peers(servers);
    this.nodes = cluster.hosts();
    this.packetFaults = new HostPacketFaults(cluster);
    this.time = time;
    for (HostNode node : servers) {
      addresses.put(node.name(), node.host().address());
      node.setStartListener(this);
    }
  }

  /** Whether the kernel of a host can delay and reorder packets. */
  public static boolean hasNetem(Host host) throws FaultNotInjected {
    return host.run(PacketFaultScripts.tryNetem()).succeeded();
  }

  /**
   * A script that removes all Minos rules, qdiscs and relays, then lists the remaining rules and
   * qdiscs.
   */
  public static String removalScript() {
    // Silence the first two scripts: they would list rules that the third script removes.
    // The packet fault script runs again at the end, to list what really remains.
    return "{\n"
        + PartitionScripts.remove()
        + PacketFaultScripts.remove()
        + "} >/dev/null\n"
        + RelayInsertionScripts.remove()
        + PacketFaultScripts.remove();
  }

  /** Whether the output of {@link #removalScript} still lists a rule, queue or relay of Minos. */
  public static boolean hasLeftovers(String output) {
    return PartitionScripts.hasLeftovers(output)
        || PacketFaultScripts.hasLeftovers(output)
        || RelayInsertionScripts.hasLeftovers(output);
  }

  /** Runs {@link #removalScript} on a host, and verifies the result. */
  public static void removeAllRules(Host host) throws FaultNotInjected {
    Peers.removeRules(host, removalScript(), HostNetwork::hasLeftovers);
  }

  /** Removes the rules of faults that ended while the server was down. */
  @Override
  public void beforeRestart(Host host) throws FaultNotInjected {
    if (host.outlivesServer()) {
      removeAllRules(host);
    }
  }

  @Override
  public synchronized Evidence drop(Grudge grudge) throws FaultNotInjected {
    requireKnownNodes(grudge);
    List<Host> alive = cluster.liveHosts();
    List<String> observations =
        new ArrayList<>(isPartitioned ? collectFinalEvidence(alive) : List.of());
    activeGrudge = grudge;
    isPartitioned = true;
    observations.add(setRules(alive));
    observations.addAll(verifyLinks(alive));
    observations.addAll(describeDownNodes(alive));
    if (grudge.manner() == Grudge.Manner.FLAP) {
      flapping = new FlappingPartition(this::setRulesActive);
    }
    return new Evidence(List.copyOf(observations));
  }

  /** Activates or deactivates the rules of the current grudge on all running nodes. */
  private void setRulesActive(boolean active) throws FaultNotInjected {
    String script = active ? PartitionScripts.activate() : PartitionScripts.deactivate();
    Peers.mapInParallel(cluster.liveHosts(), node -> Peers.run(node, script));
  }

  @Override
  public synchronized Evidence heal() throws FaultNotInjected {
    List<Host> alive = cluster.liveHosts();
    List<String> observations =
        new ArrayList<>(isPartitioned ? collectFinalEvidence(alive) : List.of());
    activeGrudge = Grudge.NONE;
    setRules(alive);
    observations.addAll(verifyLinks(alive));
    ParallelTasks.forEach(
        alive,
        FaultNotInjected.class,
        node -> Peers.removeRules(node, PartitionScripts.remove(), PartitionScripts::hasLeftovers));
    isPartitioned = false;
    observations.add("all rules of Minos removed from " + names(alive));
    observations.addAll(describeDownNodes(alive));
    return new Evidence(List.copyOf(observations));
  }

  @Override
  public Evidence disturb(Disturbance disturbance) throws FaultNotInjected {
    return packetFaults.inject(disturbance);
  }

  @Override
  public Evidence calm() throws FaultNotInjected {
    return packetFaults.heal();
  }

  /**
   * Stops any flapping and returns the evidence of the active partition, before its rules and
   * counters are removed.
   */
  private List<String> collectFinalEvidence(List<Host> alive) throws FaultNotInjected {
    List<String> lines = new ArrayList<>();
    if (flapping != null) {
      flapping.close();
      lines.addAll(flapping.observations());
      flapping = null;
    }
    lines.addAll(PartitionVerifier.describeDrops(names(alive), readCounters(alive)));
    lines.addAll(restartNotes);
    restartNotes.clear();
    return lines;
  }

  /** Reapplies the rules that a node lost in a restart. */
  @Override
  public synchronized void afterStart(Host node) throws FaultNotInjected {
    packetFaults.onStart(node);
    String previousAddress = addresses.put(node.name(), node.address());
    if (!node.address().equals(previousAddress)) {
      onAddressChange(node);
    }
    if (!isPartitioned) {
      return;
    }
    long startNanos = time.nanos();
    Peers.run(node, PartitionScripts.activate() + rulesScript(node));
    double millis = (time.nanos() - startNanos) / 1e6;
    restartNotes.add(
        "%s restarted during the partition: rules set again after %.0f ms; earlier counts are lost"
            .formatted(node.name(), millis));
  }

  /** A deleted pod returns with a new address, so the rules on the other nodes must be updated. */
  private void onAddressChange(Host moved) throws FaultNotInjected {
    for (Host other : cluster.liveHosts()) {
      if (!other.equals(moved)) {
        packetFaults.onStart(other);
        if (isPartitioned) {
          Peers.run(other, rulesScript(other));
        }
      }
    }
  }

  public boolean isCutFromClients(String node) {
    return activeGrudge.cuts(Grudge.CLIENTS, node) || activeGrudge.cuts(node, Grudge.CLIENTS);
  }

  private void requireKnownNodes(Grudge grudge) throws FaultNotInjected {
    for (Map.Entry<String, Set<String>> entry : grudge.drops().entrySet()) {
      Set<String> sources = new TreeSet<>(entry.getValue());
      sources.remove(Grudge.CLIENTS);
      boolean known =
          addresses.containsKey(entry.getKey()) || entry.getKey().equals(Grudge.CLIENTS);
      if (!known || !addresses.keySet().containsAll(sources)) {
        throw new FaultNotInjected(
            "the partition names unknown nodes (known: " + addresses.keySet() + "): " + grudge);
      }
    }
  }

  private List<String> describeDownNodes(List<Host> alive) {
    return nodes.stream()
        .filter(node -> !alive.contains(node))
        .map(node -> node.name() + " is down: skipped")
        .toList();
  }

  /**
   * Sets the rules of all nodes at the same moment, even if shells start slowly on a busy machine. Returns a line of evidence.
   */
  private String setRules(List<Host> alive) throws FaultNotInjected {
    boolean canAgreeOnTime = alive.stream().allMatch(Host::sharesClock);
    if (!canAgreeOnTime) {
      Peers.mapInParallel(alive, node -> Peers.run(node, PartitionScripts.activate()));
      long startNanos = time.nanos();
      Peers.mapInParallel(alive, node -> Peers.run(node, rulesScript(node)));
      return "rules set on %s within %.1f ms"
          .formatted(names(alive), (time.nanos() - startNanos) / 1e6);
    }
    List<Long> readyTimes =
        Peers.mapInParallel(alive, node -> runWithTimestamp(node, PartitionScripts.activate()));
    String barrierScript =
        HostClock.sleepUntilScript(HostClock.latest(readyTimes) + SHELL_STARTUP_MICROS);
    List<Long> doneTimes =
        Peers.mapInParallel(
            alive, node -> runWithTimestamp(node, barrierScript + rulesScript(node)));
    return "rules set on %s within %.1f ms"
        .formatted(names(alive), HostClock.spreadMillis(doneTimes));
  }

  /** Runs a script, and returns the time at which it ended. */
  private static long runWithTimestamp(Host node, String script) throws FaultNotInjected {
    return HostClock.parseMicros(Peers.run(node, script + HostClock.PRINT_TIME));
  }

  private String rulesScript(Host node) {
    Set<String> cutOff = activeGrudge.drops().getOrDefault(node.name(), Set.of());
    Set<String> others = new TreeSet<>(addresses.keySet());
    others.remove(node.name());
    Set<String> droppedSources =
        Stream.concat(
                cutOff.stream().map(this::address), cluster.secondaryAddresses(cutOff).stream())
            .collect(Collectors.toSet());
    Set<String> droppedTargets =
        activeGrudge.cuts(node.name(), Grudge.CLIENTS)
            ? Set.of(nodes.getFirst().clientAddress())
            : Set.of();
    List<String> allSources =
        Stream.concat(peerAddresses(node).stream(), cluster.secondaryAddresses(others).stream())
            .toList();
    return PartitionScripts.setRules(
        allSources,
        droppedSources,
        activeGrudge.manner(),
        droppedTargets,
        node.controlPort());
  }

  /**
   * Sends a packet over every link in both directions, and checks that it passes or is dropped as
   * the grudge says.
   */
  private List<String> verifyLinks(List<Host> alive) throws FaultNotInjected {
    PartitionVerifier[] last = {PartitionVerifier.NONE};
    boolean proven =
        Polling.until(
            PROOF_TIMEOUT,
            () -> {
              probe(alive);
              last[0] = PartitionVerifier.of(names(alive), sourceAddresses(), readCounters(alive));
              return last[0].unprovenLinks(activeGrudge).isEmpty();
            });
    if (!proven) {
      throw new FaultNotInjected(last[0].failureMessage(activeGrudge));
    }
    return last[0].observations(activeGrudge);
  }

  private void probe(List<Host> alive) throws FaultNotInjected {
    Peers.mapInParallel(
        alive,
        node ->
            Peers.run(node, PartitionScripts.probe(peerAddresses(node), activeGrudge.manner())));
    if (activeGrudge.namesClients()) {
      for (Host node : alive) {
        probeAsClient(node);
      }
    }
  }

  /**
   * Sends one packet from this machine, where clients run; the node's counters show whether it was
   * dropped.
   */
  private static void probeAsClient(Host node) {
    try (DatagramSocket socket = new DatagramSocket()) {
      InetAddress address = InetAddress.getByName(node.address());
      byte[] payload = {'m'};
      socket.send(new DatagramPacket(payload, payload.length, address, PartitionScripts.PROBE_PORT));
    } catch (IOException e) {
      // The counters will show the probe as missing.
    }
  }

  /**
   * The addresses whose packets are counted, by name: all nodes, plus the clients if the grudge
   * includes them.
   */
  private Map<String, String> sourceAddresses() {
    Map<String, String> sources = new TreeMap<>(addresses);
    if (activeGrudge.namesClients()) {
      sources.put(Grudge.CLIENTS, nodes.getFirst().clientAddress());
    }
    return sources;
  }

  /** The packet counters, by the receiver's name and then by the sender's address. */
  private Map<String, Map<String, Counter>> readCounters(List<Host> alive) throws FaultNotInjected {
    List<String> outputs =
        Peers.mapInParallel(alive, node -> Peers.run(node, PartitionScripts.readCounters()));
    Map<String, Map<String, Counter>> byNode = new TreeMap<>();
    for (int i = 0; i < outputs.size(); i++) {
      Host node = alive.get(i);
      byNode.put(node.name(), PartitionScripts.parse(outputs.get(i)));
      if (activeGrudge.cuts(node.name(), Grudge.CLIENTS)) {
        // Clients have no rules, so the sending node drops and counts the packets to them.
        byNode
            .computeIfAbsent(Grudge.CLIENTS, clients -> new TreeMap<>())
            .put(node.address(), PartitionScripts.parseDropsToClients(outputs.get(i)));
      }
    }
    return byNode;
  }

  private List<String> peerAddresses(Host node) {
    return sourceAddresses().entrySet().stream()
        .filter(source -> !source.getKey().equals(node.name()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private String address(String node) {
    return sourceAddresses().getOrDefault(node, "");
  }

  private static List<String> names(List<Host> nodes) {
    return nodes.stream().map(Host::name).toList();
  }
}
