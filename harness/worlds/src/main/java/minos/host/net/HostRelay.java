package minos.host.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.Disturbance;
import minos.cluster.FaultNotInjected;
import minos.cluster.Trouble;
import minos.host.Host;
import minos.host.net.RelayInsertionScripts.LinkStrength;
import minos.text.BundledText;

/**
 * Injects network faults that the kernel cannot inject: starts a relay (a TCP proxy) on each
 * affected host, and sends the connections between nodes through it. The relay is restarted with
 * its server.
 */
public final class HostRelay {
  /** The relay's process name. Node state checks ignore this process. */
  public static final String PROCESS_NAME = "minos-relay";

  /** Test connections that prove the fault; enough that it affects at least one. */
  private static final int PROBE_CONNECTIONS = 40;

  /** Timeouts of successive probe attempts; they grow to allow for busy machines. */
  private static final List<String> PROBE_TIMEOUTS_SECONDS = List.of("0.5", "2", "8");

  private final ClusterHosts cluster;
  private final List<Host> allHosts;
  private Optional<Disturbance> activeFault = Optional.empty();

  HostRelay(ClusterHosts cluster) {
    this.cluster = cluster;
    this.allHosts = cluster.hosts();
  }

  /** Whether this packet fault needs the relay, because the kernel cannot inject it. */
  static boolean isNeededFor(Trouble faultType, boolean hasNetem) {
    return switch (faultType) {
      case HALF_OPEN -> true;
      case DELAY, DUPLICATE -> !hasNetem;
      case LOSS, REORDER, CORRUPT, RATE, HOLD -> false;
    };
  }

  /** Starts the relays for a disturbance (a packet fault), and returns the evidence. */
  List<String> inject(Disturbance disturbance, List<Host> liveHosts) throws FaultNotInjected {
    removeRelaysFrom(liveHosts);
    activeFault = Optional.of(disturbance);
    ClusterHosts.mapInParallel(liveHosts, this::startRelay);
    List<String> evidence =
        ClusterHosts.mapInParallel(liveHosts, node -> verifyEffect(node, liveHosts, disturbance))
            .stream()
            .flatMap(List::stream)
            .toList();
    if (evidence.isEmpty()) {
      throw new FaultNotInjected(disturbance + ": it affected no connection between running nodes");
    }
    return evidence;
  }

  /** Removes the relays, and returns their statistics. */
  List<String> heal(List<Host> liveHosts) throws FaultNotInjected {
    List<String> evidence = new ArrayList<>();
    if (activeFault.isEmpty()) {
      return evidence;
    }
    for (Host node : liveHosts) {
      if (!strengthByPeer(node, allHosts).isEmpty()) {
        evidence.addAll(
            describeStats(node, ClusterHosts.runOrFail(node, RelayInsertionScripts.readStats())));
      }
    }
    activeFault = Optional.empty();
    evidence.addAll(removeRelaysFrom(liveHosts));
    return evidence;
  }

  /**
   * Starts the relay of a node that the active fault affects. Returns the output of the script that
   * sets the rules.
   */
  String startRelay(Host node) throws FaultNotInjected {
    Map<String, LinkStrength> strengths =
        cluster.withAllAddressesAsKeys(strengthByPeer(node, allHosts));
    if (activeFault.isEmpty() || strengths.isEmpty()) {
      return "";
    }
    node.launch(
        RelayInsertionScripts.command(
            BundledText.read(HostRelay.class, "relay.pl"),
            activeFault.get().trouble(),
            strengths,
            /* seed= */ strengths.hashCode()));
    ClusterHosts.runOrFail(node, RelayInsertionScripts.awaitRelay());
    return ClusterHosts.runOrFail(node, RelayInsertionScripts.setRules(strengths.keySet()));
  }

  private static List<String> removeRelaysFrom(List<Host> liveHosts) throws FaultNotInjected {
    return ClusterHosts.mapInParallel(
        liveHosts,
        node -> {
          String remaining = ClusterHosts.runOrFail(node, RelayInsertionScripts.remove());
          if (RelayInsertionScripts.hasLeftovers(remaining)) {
            throw new FaultNotInjected(
                node.name() + " still has a relay of Minos: " + remaining.strip());
          }
          return node.name() + ": relay and all rules of Minos removed";
        });
  }

  /**
   * The fault's strength (such as a delay) on each of the node's links, by peer address; omits
   * unaffected links.
   */
  private Map<String, LinkStrength> strengthByPeer(Host node, List<Host> candidates) {
    Map<String, LinkStrength> strengths = new TreeMap<>();
    for (Host peer : candidates) {
      long outbound = strengthOnLink(node, peer);
      long inbound = strengthOnLink(peer, node);
      if (outbound + inbound > 0 && !peer.equals(node)) {
        strengths.put(peer.address(), new LinkStrength(outbound, inbound));
      }
    }
    return strengths;
  }

  private long strengthOnLink(Host from, Host to) {
    return activeFault.map(fault -> fault.on(from.name(), to.name())).orElse(0L);
  }

  /** Proves the fault with test connections to running peers, and returns the evidence. */
  private List<String> verifyEffect(Host node, List<Host> liveHosts, Disturbance disturbance)
      throws FaultNotInjected {
    Map<String, LinkStrength> strengths = strengthByPeer(node, liveHosts);
    if (strengths.isEmpty()) {
      return List.of();
    }
    if (disturbance.trouble() == Trouble.DELAY) {
      return cluster.measureDelays(
          node,
          RelayInsertionScripts.roundTrips(strengths.keySet()),
          peer -> strengths.getOrDefault(peer, new LinkStrength(0, 0)).outbound());
    }
    String output = "";
    for (String timeoutSeconds : PROBE_TIMEOUTS_SECONDS) {
      ClusterHosts.runOrFail(
          node,
          RelayInsertionScripts.probe(
              BundledText.read(HostRelay.class, "probe.pl"),
              strengths.keySet(),
              PROBE_CONNECTIONS / strengths.size(),
              timeoutSeconds));
      output = ClusterHosts.runOrFail(node, RelayInsertionScripts.readStats());
      boolean hadEffect =
          RelayInsertionScripts.parseStats(output).values().stream()
              .anyMatch(stats -> stats.showsEffectOf(disturbance.trouble()));
      if (hadEffect) {
        return describeStats(node, output);
      }
    }
    throw new FaultNotInjected(
        "%s: no connection was affected by %s: %s%s"
            .formatted(
                node.name(),
                disturbance.trouble().label(),
                output.strip(),
                PartitionScripts.PROBE_HINT));
  }

  private List<String> describeStats(Host node, String output) {
    return RelayInsertionScripts.parseStats(output).entrySet().stream()
        .map(entry ->
            "%s to %s, by relay: %s"
                .formatted(node.name(), cluster.nameOf(entry.getKey()), entry.getValue()))
        .toList();
  }
}
