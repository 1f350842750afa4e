package minos.host.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Trouble;
import minos.host.Host;

/**
 * Injects packet faults with iptables and tc(8), or else with a relay (a TCP proxy on the host). A
 * {@link Disturbance} is such a fault: its type ({@link Trouble}) and its strength at each node.
 * The rules are reapplied when a process restarts.
 */
final class HostPacketFaults {
  /** The counters of these faults prove only that packets pass through their queue. */
  private static final Set<Trouble> UNCOUNTED =
      Set.of(Trouble.DUPLICATE, Trouble.REORDER, Trouble.CORRUPT);

  private final ClusterHosts cluster;
  private final List<Host> allHosts;
  private final HostRelay relay;
  private Optional<Disturbance> activeDisturbance = Optional.empty();
  private Optional<Boolean> cachedHasNetem = Optional.empty();

  HostPacketFaults(ClusterHosts cluster) {
    this.cluster = cluster;
    this.allHosts = cluster.hosts();
    this.relay = new HostRelay(cluster);
  }

  synchronized Evidence inject(Disturbance disturbance) throws FaultNotInjected {
    requireKnownNodes(disturbance);
    return cluster.onLiveHosts(live -> injectAt(live, disturbance));
  }

  private Evidence injectAt(List<Host> liveHosts, Disturbance disturbance) throws FaultNotInjected {
    if (HostRelay.isNeededFor(disturbance.trouble(), hasNetem(liveHosts))) {
      List<String> lines = new ArrayList<>();
      lines.add(disturbance + ", made by a relay in each affected node");
      lines.addAll(relay.inject(disturbance, liveHosts));
      return new Evidence(List.copyOf(lines));
    }
    activeDisturbance = Optional.of(disturbance);
    ClusterHosts.mapInParallel(liveHosts, this::applyRules);
    List<String> observations = new ArrayList<>();
    observations.add(disturbance + ", made by " + mechanism(disturbance.trouble()));
    ClusterHosts.runOnAll(
        liveHosts,
        node ->
            PacketFaultScripts.sendTestPackets(
                disturbance.trouble(), strengthByPeer(node, liveHosts).keySet()));
    List<String> effects = new ArrayList<>();
    for (Host node : liveHosts) {
      effects.addAll(verifyEffect(node, liveHosts, disturbance.trouble()));
    }
    if (effects.isEmpty()) {
      throw new FaultNotInjected(
          disturbance + ": had no effect, since it affects no link between running nodes");
    }
    observations.addAll(effects);
    return new Evidence(List.copyOf(observations));
  }

  synchronized Evidence heal() throws FaultNotInjected {
    return cluster.onLiveHosts(this::healAt);
  }

  private Evidence healAt(List<Host> liveHosts) throws FaultNotInjected {
    List<String> observations = new ArrayList<>(relay.heal(liveHosts));
    for (Host node : liveHosts) {
      observations.addAll(
          describeCounters(node, ClusterHosts.runOrFail(node, PacketFaultScripts.readCounters())));
    }
    activeDisturbance = Optional.empty();
    for (Host node : liveHosts) {
      ClusterHosts.removeRules(
          node, PacketFaultScripts.removeRules(), PacketFaultScripts::hasLeftovers);
      observations.add(node.name() + ": all rules and queues of Minos removed");
    }
    return new Evidence(List.copyOf(observations));
  }

  synchronized void onStart(Host node) throws FaultNotInjected {
    applyRules(node);
    relay.startRelay(node);
  }

  /** Whether netem, the kernel's network emulator, is available; checked once, on one node. */
  private boolean hasNetem(List<Host> liveHosts) throws FaultNotInjected {
    if (cachedHasNetem.isEmpty() && !liveHosts.isEmpty()) {
      cachedHasNetem = Optional.of(HostNetwork.hasNetem(liveHosts.getFirst()));
    }
    return cachedHasNetem.orElse(false);
  }

  /** Sets the rules of a node that the active disturbance affects; returns the script's output. */
  private String applyRules(Host node) throws FaultNotInjected {
    Map<String, Long> strengths = cluster.withAllAddressesAsKeys(strengthByPeer(node, allHosts));
    if (activeDisturbance.isEmpty() || strengths.isEmpty()) {
      return "";
    }
    return ClusterHosts.runOrFail(
        node, PacketFaultScripts.setRules(activeDisturbance.get().trouble(), strengths));
  }

  private void requireKnownNodes(Disturbance disturbance) throws FaultNotInjected {
    List<String> names = allHosts.stream().map(Host::name).toList();
    if (!names.containsAll(disturbance.amounts().keySet())) {
      throw new FaultNotInjected(
          "the packet fault names unknown nodes (known: " + names + "): " + disturbance);
    }
  }

  private static String mechanism(Trouble faultType) {
    return switch (faultType) {
      case LOSS -> "iptables -m statistic at the receiver";
      case DELAY, DUPLICATE, REORDER, CORRUPT -> "tc netem at the sender";
      case HALF_OPEN, HOLD -> "a relay";
      case RATE -> "tc tbf at the sender";
    };
  }

  /**
   * The fault's strength for each peer address, such as a loss rate or a delay; omits unaffected
   * peers.
   */
  private Map<String, Long> strengthByPeer(Host node, List<Host> candidates) {
    Map<String, Long> strengths = new TreeMap<>();
    for (Host peer : candidates) {
      long strength =
          activeDisturbance.map(disturbance -> disturbance.on(node.name(), peer.name())).orElse(0L);
      if (strength > 0 && !peer.equals(node)) {
        strengths.put(peer.address(), strength);
      }
    }
    return strengths;
  }

  /**
   * Verifies by the node's counters that the fault affected the test packets, which go only to
   * running nodes. Returns the evidence.
   */
  private List<String> verifyEffect(Host node, List<Host> liveHosts, Trouble faultType)
      throws FaultNotInjected {
    Map<String, Long> strengths = strengthByPeer(node, liveHosts);
    if (strengths.isEmpty()) {
      return List.of();
    }
    String output = ClusterHosts.runOrFail(node, PacketFaultScripts.readCounters());
    List<String> lines = new ArrayList<>(describeCounters(node, output));
    boolean hadEffect =
        switch (faultType) {
          case LOSS ->
              PacketFaultScripts.parseLosses(output).values().stream()
                  .anyMatch(loss -> loss.dropped() > 0);
          case RATE -> PacketFaultScripts.parseQueue(output).overlimits() > 0;
          case DELAY, DUPLICATE, REORDER, CORRUPT, HALF_OPEN, HOLD ->
              PacketFaultScripts.parseQueue(output).packets() > 0;
        };
    if (!hadEffect) {
      throw new FaultNotInjected(
          "%s: no packet was affected by %s: %s%s"
              .formatted(
                  node.name(),
                  faultType.label(),
                  output.strip(),
                  faultType == Trouble.LOSS ? PartitionScripts.PROBE_HINT : ""));
    }
    if (UNCOUNTED.contains(faultType)) {
      lines.add(
          node.name()
              + ": this includes Minos's test packets; netem does not count those that it changes");
    }
    if (faultType == Trouble.DELAY) {
      lines.addAll(
          cluster.measureDelays(
              node,
              PacketFaultScripts.roundTrips(strengths.keySet()),
              peer -> strengths.getOrDefault(peer, 0L)));
    }
    return List.copyOf(lines);
  }

  private List<String> describeCounters(Host node, String output) {
    List<String> lines = new ArrayList<>();
    PacketFaultScripts.parseLosses(output)
        .forEach((peer, loss) ->
            lines.add(
                "%s to %s: %d of %d packets lost"
                    .formatted(cluster.nameOf(peer), node.name(), loss.dropped(), loss.arrived())));
    PacketFaultScripts.QueueStats queue = PacketFaultScripts.parseQueue(output);
    if (!queue.kind().isEmpty()) {
      lines.add(
          "%s: %s handled %d packets, delayed %d times, dropped %d"
              .formatted(
                  node.name(), queue.kind(), queue.packets(), queue.overlimits(), queue.dropped()));
    }
    return lines;
  }
}
