package minos.host.net;

import static minos.host.net.ClusterHosts.runOnAll;
import static minos.host.net.ClusterHosts.runOrFail;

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
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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
 * <p>A node loses its rules when it restarts. During a partition, this class reapplies the rules
 * within milliseconds, long before the server opens a socket. The evidence records the delay.
 */
public final class HostNetwork implements Network, HostNode.StartListener {
  private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(3);
  private static final long SHELL_STARTUP_MICROS = 100_000;

  private final ClusterHosts cluster;
  private final List<Host> allHosts;
  private final Map<String, String> addressesByNode = new TreeMap<>();
  private final Time time;
  private final HostPacketFaults packetFaults;
  private final List<String> restartNotes = new ArrayList<>();
  private volatile Grudge activeGrudge = Grudge.NONE;
  private boolean isPartitioned;
  private @Nullable FlappingPartition flapping;

  public HostNetwork(List<HostNode> hostNodes, Time time) {
    this.cluster = new ClusterHosts(hostNodes);
    this.allHosts = cluster.hosts();
    this.packetFaults = new HostPacketFaults(cluster);
    this.time = time;
    for (HostNode node : hostNodes) {
      addressesByNode.put(node.name(), node.host().address());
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
        + PacketFaultScripts.removeRules()
        + "} >/dev/null\n"
        + RelayInsertionScripts.remove()
        + PacketFaultScripts.removeRules();
  }

  /** Whether the output of {@link #removalScript} still lists a rule, queue or relay of Minos. */
  public static boolean hasLeftovers(String output) {
    return PartitionScripts.hasLeftovers(output)
        || PacketFaultScripts.hasLeftovers(output)
        || RelayInsertionScripts.hasLeftovers(output);
  }

  /** Runs {@link #removalScript} on a host, and verifies the result. */
  public static void removeAllRules(Host host) throws FaultNotInjected {
    ClusterHosts.removeRules(host, removalScript(), HostNetwork::hasLeftovers);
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
    List<String> observations = new ArrayList<>(isPartitioned ? collectFinalEvidence() : List.of());
    activeGrudge = grudge;
    isPartitioned = true;
    observations.addAll(cluster.onLiveHosts(this::cutLinks));
    if (grudge.manner() == Grudge.Manner.FLAP) {
      flapping = new FlappingPartition(this::setRulesActive);
    }
    return new Evidence(List.copyOf(observations));
  }

  private List<String> cutLinks(List<Host> liveHosts) throws FaultNotInjected {
    List<String> observations = new ArrayList<>(List.of(setRules(liveHosts)));
    observations.addAll(verifyLinks(liveHosts));
    observations.addAll(describeDownNodes(liveHosts));
    return observations;
  }

  /** Activates or deactivates the rules of the current grudge on all running nodes. */
  private void setRulesActive(boolean active) throws FaultNotInjected {
    String script = active ? PartitionScripts.activate() : PartitionScripts.deactivate();
    runOnAll(cluster.liveHosts(), node -> script);
  }

  @Override
  public synchronized Evidence heal() throws FaultNotInjected {
    List<String> observations = new ArrayList<>(isPartitioned ? collectFinalEvidence() : List.of());
    activeGrudge = Grudge.NONE;
    observations.addAll(cluster.onLiveHosts(this::openLinks));
    isPartitioned = false;
    return new Evidence(List.copyOf(observations));
  }

  private List<String> openLinks(List<Host> liveHosts) throws FaultNotInjected {
    setRules(liveHosts); // These rules only count packets, to prove that the links are open.
    List<String> observations = new ArrayList<>(verifyLinks(liveHosts));
    ParallelTasks.forEach(
        liveHosts,
        FaultNotInjected.class,
        node ->
            ClusterHosts.removeRules(
                node, PartitionScripts.remove(), PartitionScripts::hasLeftovers));
    observations.add("all rules of Minos removed from " + names(liveHosts));
    observations.addAll(describeDownNodes(liveHosts));
    return observations;
  }

  /** Injects a packet fault, such as delay or loss; {@link #calm} heals it. */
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
  private List<String> collectFinalEvidence() throws FaultNotInjected {
    List<String> lines = new ArrayList<>();
    if (flapping != null) {
      flapping.close();
      lines.addAll(flapping.evidenceLines());
      flapping = null;
    }
    lines.addAll(
        cluster.onLiveHosts(
            live -> PartitionVerifier.describeDrops(names(live), readCounters(live))));
    lines.addAll(restartNotes);
    restartNotes.clear();
    return lines;
  }

  /** Reapplies the rules that a node lost in a restart. */
  @Override
  public synchronized void afterStart(Host node) throws FaultNotInjected {
    packetFaults.onStart(node);
    String previousAddress = addressesByNode.put(node.name(), node.address());
    if (!node.address().equals(previousAddress)) {
      onAddressChange(node);
    }
    if (!isPartitioned) {
      return;
    }
    long startNanos = time.nanos();
    runOrFail(node, PartitionScripts.activate() + rulesScript(node));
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
          runOrFail(other, rulesScript(other));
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
      boolean isReceiverKnown =
          addressesByNode.containsKey(entry.getKey()) || entry.getKey().equals(Grudge.CLIENTS);
      if (!isReceiverKnown || !addressesByNode.keySet().containsAll(sources)) {
        throw new FaultNotInjected(
            "the partition names unknown nodes (known: "
                + addressesByNode.keySet()
                + "): "
                + grudge);
      }
    }
  }

  private List<String> describeDownNodes(List<Host> liveHosts) {
    return allHosts.stream()
        .filter(node -> !liveHosts.contains(node))
        .map(node -> node.name() + " is down: skipped")
        .toList();
  }

  /**
   * Sets the rules of all nodes at the same moment: if the hosts share a clock, they sleep until an
   * agreed time, since shells may start slowly on a busy machine. Returns a line of evidence.
   */
  private String setRules(List<Host> liveHosts) throws FaultNotInjected {
    double spreadMillis;
    if (liveHosts.stream().allMatch(Host::sharesClock)) {
      long readyMicros =
          HostClock.latest(runWithTimestamps(liveHosts, node -> PartitionScripts.activate()));
      String barrierScript = HostClock.sleepUntilScript(readyMicros + SHELL_STARTUP_MICROS);
      spreadMillis =
          HostClock.spreadMillis(
              runWithTimestamps(liveHosts, node -> barrierScript + rulesScript(node)));
    } else {
      runOnAll(liveHosts, node -> PartitionScripts.activate());
      long startNanos = time.nanos();
      runOnAll(liveHosts, this::rulesScript);
      spreadMillis = (time.nanos() - startNanos) / 1e6;
    }
    return "rules set on %s within %.1f ms".formatted(names(liveHosts), spreadMillis);
  }

  /** Runs a script on each host, and returns each host's time at its end, in microseconds. */
  private static List<Long> runWithTimestamps(List<Host> hosts, Function<Host, String> script)
      throws FaultNotInjected {
    return ClusterHosts.mapInParallel(
        hosts,
        node -> HostClock.parseMicros(runOrFail(node, script.apply(node) + HostClock.PRINT_TIME)));
  }

  private String rulesScript(Host node) {
    Set<String> droppedSenders = activeGrudge.drops().getOrDefault(node.name(), Set.of());
    Set<String> otherNodes = new TreeSet<>(addressesByNode.keySet());
    otherNodes.remove(node.name());
    Set<String> droppedSources =
        Stream.concat(
                droppedSenders.stream().map(this::address),
                cluster.secondaryAddresses(droppedSenders).stream())
            .collect(Collectors.toSet());
    Set<String> droppedTargets =
        activeGrudge.cuts(node.name(), Grudge.CLIENTS)
            ? Set.of(allHosts.getFirst().clientAddress())
            : Set.of();
    List<String> allSources =
        Stream.concat(peerAddresses(node).stream(), cluster.secondaryAddresses(otherNodes).stream())
            .toList();
    return PartitionScripts.setRules(
        allSources, droppedSources, activeGrudge.manner(), droppedTargets, node.controlPort());
  }

  /**
   * Sends a packet over every link in both directions, and checks that it passes or is dropped as
   * the grudge says.
   */
  private List<String> verifyLinks(List<Host> liveHosts) throws FaultNotInjected {
    PartitionVerifier verifier =
        Polling.lastResult(
            PROOF_TIMEOUT,
            () -> probeLinks(liveHosts),
            it -> it.unprovenLinks(activeGrudge).isEmpty());
    if (!verifier.unprovenLinks(activeGrudge).isEmpty()) {
      throw new FaultNotInjected(verifier.failureMessage(activeGrudge));
    }
    return verifier.observations(activeGrudge);
  }

  private PartitionVerifier probeLinks(List<Host> liveHosts) throws FaultNotInjected {
    runOnAll(liveHosts, node -> PartitionScripts.probe(peerAddresses(node), activeGrudge.manner()));
    if (activeGrudge.namesClients()) {
      liveHosts.forEach(HostNetwork::probeAsClient);
    }
    return PartitionVerifier.of(names(liveHosts), sourceAddresses(), readCounters(liveHosts));
  }

  /**
   * Sends one packet from this machine, where clients run; the node's counters show whether it was
   * dropped.
   */
  private static void probeAsClient(Host node) {
    try (DatagramSocket socket = new DatagramSocket()) {
      InetAddress address = InetAddress.getByName(node.address());
      byte[] payload = {'m'};
      socket.send(
          new DatagramPacket(payload, payload.length, address, PartitionScripts.PROBE_PORT));
    } catch (IOException e) {
      // The counters will show the probe as missing.
    }
  }

  /**
   * The addresses whose packets are counted, by name: all nodes, plus the clients if the grudge
   * includes them.
   */
  private Map<String, String> sourceAddresses() {
    Map<String, String> sources = new TreeMap<>(addressesByNode);
    if (activeGrudge.namesClients()) {
      sources.put(Grudge.CLIENTS, allHosts.getFirst().clientAddress());
    }
    return sources;
  }

  /** The packet counters, by the receiver's name and then by the sender's address. */
  private Map<String, Map<String, Counter>> readCounters(List<Host> liveHosts)
      throws FaultNotInjected {
    List<String> outputs = runOnAll(liveHosts, node -> PartitionScripts.readCounters());
    Map<String, Map<String, Counter>> byReceiver = new TreeMap<>();
    for (int i = 0; i < outputs.size(); i++) {
      Host node = liveHosts.get(i);
      byReceiver.put(node.name(), PartitionScripts.parseCounters(outputs.get(i)));
      if (activeGrudge.cuts(node.name(), Grudge.CLIENTS)) {
        // Clients have no rules, so the sending node drops and counts the packets to them.
        byReceiver
            .computeIfAbsent(Grudge.CLIENTS, clients -> new TreeMap<>())
            .put(node.address(), PartitionScripts.parseDropsToClients(outputs.get(i)));
      }
    }
    return byReceiver;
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

  private static List<String> names(List<Host> hosts) {
    return hosts.stream().map(Host::name).toList();
  }

  /** Heals and restores a partition periodically, on a thread of its own, until it is closed. */
  private static final class FlappingPartition implements AutoCloseable {
    /** Activates or deactivates the partition. */
    interface Switch {
      void setActive(boolean isActive) throws FaultNotInjected;
    }

    private final ScheduledExecutorService scheduler =
        Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private final Future<?> toggleTask;
    private final Switch ruleSwitch;
    private final List<String> failures = new ArrayList<>();
    private boolean isActive = true;
    private int healCount;

    FlappingPartition(Switch ruleSwitch) {
      this.ruleSwitch = ruleSwitch;
      toggleTask =
          scheduler.scheduleAtFixedRate(
              this::toggle, Grudge.FLAP_NANOS, Grudge.FLAP_NANOS, TimeUnit.NANOSECONDS);
    }

    private synchronized void toggle() {
      try {
        ruleSwitch.setActive(!isActive);
        isActive = !isActive;
        if (!isActive) {
          healCount++;
        }
      } catch (FaultNotInjected e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }

    /** Evidence lines: the number of flaps, and the first error, if any. */
    synchronized List<String> evidenceLines() {
      List<String> lines = new ArrayList<>();
      lines.add(
          "healed and restored %d times, each for %d ms"
              .formatted(healCount, Duration.ofNanos(Grudge.FLAP_NANOS).toMillis()));
      if (!failures.isEmpty()) {
        lines.add(failures.size() + " changes failed: " + failures.getFirst());
      }
      return lines;
    }

    /** Stops changing the partition, and waits for a change in progress. */
    @Override
    public void close() {
      toggleTask.cancel(/* mayInterruptIfRunning= */ false);
      scheduler.close();
    }
  }
}
