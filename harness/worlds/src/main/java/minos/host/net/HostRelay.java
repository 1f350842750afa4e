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
import minos.host.net.RelayInsertionScripts.LinkAmounts;
import minos.text.BundledText;

/**
 * Injects network faults that the kernel cannot inject: starts a relay (a TCP proxy) on each
 * affected host, and sends the connections between nodes through it. The relay is restarted with
 * its server.
 */
public final class HostRelay {
  /** The name of the relay's process, which does not count as part of the node. */
  public static final String PROCESS_NAME = "minos-relay";

  /** Enough connections that at least one is affected. */
  private static final int PROBE_CONNECTIONS = 40;

  /** Time limits of a probe in seconds; the longer ones are for busy machines. */
  private static final List<String> PROBE_TIMEOUTS_SECONDS = List.of("0.5", "2", "8");

  private final Peers cluster;
  private final List<Host> nodes;
  private Optional<Disturbance> activeDisturbance = Optional.empty();

  HostRelay(Peers cluster) {
    this.cluster = cluster;
    this.nodes = cluster.hosts();
  }

  /** Whether this disturbance needs the relay, because the kernel cannot inject it. */
  static boolean isNeededFor(Trouble faultType, boolean hasNetem) {
    return switch (faultType) {
      case HALF_OPEN -> true;
      case DELAY, DUPLICATE -> !hasNetem;
      case LOSS, REORDER, CORRUPT, RATE, HOLD -> false;
    };
  }

  /** Starts the relays for a disturbance, and returns evidence from the running nodes. */
  List<String> inject(Disturbance disturbance, List<Host> alive) throws FaultNotInjected {
    removeFrom(alive);
    activeDisturbance = Optional.of(disturbance);
    Peers.mapInParallel(alive, this::startRelay);
    List<String> lines =
        Peers.mapInParallel(alive, node -> verifyEffect(node, alive, disturbance)).stream()
            .flatMap(List::stream)
            .toList();
    if (lines.isEmpty()) {
      throw new FaultNotInjected(disturbance + ": it affected no connection between running nodes");
    }
    return lines;
  }

  /** Removes the relays, and returns their statistics. */
  List<String> heal(List<Host> alive) throws FaultNotInjected {
    List<String> lines = new ArrayList<>();
    if (activeDisturbance.isEmpty()) {
      return lines;
    }
    for (Host node : alive) {
      if (!amountsByPeer(node, nodes).isEmpty()) {
        lines.addAll(describeStats(node, Peers.run(node, RelayInsertionScripts.readStats())));
      }
    }
    activeDisturbance = Optional.empty();
    lines.addAll(removeFrom(alive));
    return lines;
  }

  /** Starts the relay of a node that the active disturbance affects. */
  String startRelay(Host node) throws FaultNotInjected {
    Map<String, LinkAmounts> amounts = cluster.byDestination(amountsByPeer(node, nodes));
    if (activeDisturbance.isEmpty() || amounts.isEmpty()) {
      return "";
    }
    node.launch(
        RelayInsertionScripts.command(
            BundledText.of(HostRelay.class, "relay.pl"),
            activeDisturbance.get().trouble(),
            amounts,
            amounts.hashCode()));
    Peers.run(node, RelayInsertionScripts.awaitRelay());
    return Peers.run(node, RelayInsertionScripts.setRules(amounts.keySet()));
  }

  private static List<String> removeFrom(List<Host> alive) throws FaultNotInjected {
    return Peers.mapInParallel(
        alive,
        node -> {
          String remaining = Peers.run(node, RelayInsertionScripts.remove());
          if (RelayInsertionScripts.hasLeftovers(remaining)) {
            throw new FaultNotInjected(
                node.name() + " still has a relay of Minos: " + remaining.strip());
          }
          return node.name() + ": relay and all rules of Minos removed";
        });
  }

  /** The fault's strength on each of the node's links, by peer address; omits unaffected links. */
  private Map<String, LinkAmounts> amountsByPeer(Host node, List<Host> peers) {
    Map<String, LinkAmounts> amounts = new TreeMap<>();
    for (Host peer : peers) {
      long outbound = activeDisturbance.map(fault -> fault.on(node.name(), peer.name())).orElse(0L);
      long inbound = activeDisturbance.map(fault -> fault.on(peer.name(), node.name())).orElse(0L);
      if (outbound + inbound > 0 && !peer.equals(node)) {
        amounts.put(peer.address(), new LinkAmounts(outbound, inbound));
      }
    }
    return amounts;
  }

  /** Probes the connections to running peers. */
  private List<String> verifyEffect(Host node, List<Host> alive, Disturbance disturbance)
      throws FaultNotInjected {
    Map<String, LinkAmounts> amounts = amountsByPeer(node, alive);
    if (amounts.isEmpty()) {
      return List.of();
    }
    if (disturbance.trouble() == Trouble.DELAY) {
      return cluster.measureDelays(
          node,
          RelayInsertionScripts.roundTrips(amounts.keySet()),
          peer -> amounts.getOrDefault(peer, new LinkAmounts(0, 0)).outbound());
    }
    String output = "";
    for (String seconds : PROBE_TIMEOUTS_SECONDS) {
      Peers.run(
          node,
          RelayInsertionScripts.probe(
              BundledText.of(HostRelay.class, "probe.pl"),
              amounts.keySet(),
              PROBE_CONNECTIONS / amounts.size(),
              seconds));
      output = Peers.run(node, RelayInsertionScripts.readStats());
      if (RelayInsertionScripts.parseStats(output).values().stream()
          .anyMatch(stats -> stats.showsEffectOf(disturbance.trouble()))) {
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
                .formatted(node.name(), cluster.name(entry.getKey()), entry.getValue()))
        .toList();
  }
}
