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
import minos.host.net.RelayInsertionScripts.Ways;
import minos.text.BundledText;

/**
 * Injects network faults that the kernel cannot inject: starts a relay (a TCP proxy) on each
 * affected host, and sends the connections between nodes through it. The relay is restarted with
 * its server.
 */
public final class HostRelay {
  /** The name of the relay's process, which does not count as part of the node. */
  public static final String PROCESS = "minos-relay";

  /** Enough connections that at least one is affected. */
  private static final int PROBES = 40;

  /** Time limits of a probe in seconds; the longer ones are for busy machines. */
  private static final List<String> PATIENCE = List.of("0.5", "2", "8");

  private final Peers cluster;
  private final List<Host> nodes;
  private Optional<Disturbance> inForce = Optional.empty();

  HostRelay(Peers cluster) {
    this.cluster = cluster;
    this.nodes = cluster.all();
  }

  /** Whether this disturbance needs the relay, because the kernel cannot inject it. */
  static boolean makes(Trouble trouble, boolean netem) {
    return switch (trouble) {
      case HALF_OPEN -> true;
      case DELAY, DUPLICATE -> !netem;
      case LOSS, REORDER, CORRUPT, RATE, HOLD -> false;
    };
  }

  /**
   * @return evidence from the running nodes
   */
  List<String> disturb(Disturbance disturbance, List<Host> alive) throws FaultNotInjected {
    removeFrom(alive);
    inForce = Optional.of(disturbance);
    Peers.each(alive, this::set);
    List<String> lines =
        Peers.each(alive, node -> seen(node, alive, disturbance)).stream()
            .flatMap(List::stream)
            .toList();
    if (lines.isEmpty()) {
      throw new FaultNotInjected(disturbance + ": it affected no connection between running nodes");
    }
    return lines;
  }

  /** Removes the relays, and returns their statistics. */
  List<String> calm(List<Host> alive) throws FaultNotInjected {
    List<String> lines = new ArrayList<>();
    if (inForce.isEmpty()) {
      return lines;
    }
    for (Host node : alive) {
      if (!ways(node, nodes).isEmpty()) {
        lines.addAll(totals(node, Peers.run(node, RelayInsertionScripts.read())));
      }
    }
    inForce = Optional.empty();
    lines.addAll(removeFrom(alive));
    return lines;
  }

  /** Starts the relay of a node that the active disturbance affects. */
  String set(Host node) throws FaultNotInjected {
    Map<String, Ways> ways = cluster.byDestination(ways(node, nodes));
    if (inForce.isEmpty() || ways.isEmpty()) {
      return "";
    }
    node.launch(
        RelayInsertionScripts.command(
            BundledText.of(HostRelay.class, "relay.pl"),
            inForce.get().trouble(),
            ways,
            ways.hashCode()));
    Peers.run(node, RelayInsertionScripts.awaitRelay());
    return Peers.run(node, RelayInsertionScripts.set(ways.keySet()));
  }

  private static List<String> removeFrom(List<Host> alive) throws FaultNotInjected {
    return Peers.each(
        alive,
        node -> {
          String left = Peers.run(node, RelayInsertionScripts.remove());
          if (RelayInsertionScripts.isLeft(left)) {
            throw new FaultNotInjected(
                node.name() + " still has a relay of Minos: " + left.strip());
          }
          return node.name() + ": relay and all rules of Minos removed";
        });
  }

  /**
   * How strongly to disturb each link of the node, by the address of the peer; omits links without
   * a disturbance.
   */
  private Map<String, Ways> ways(Host node, List<Host> peers) {
    Map<String, Ways> ways = new TreeMap<>();
    for (Host peer : peers) {
      long forth = inForce.map(all -> all.on(node.name(), peer.name())).orElse(0L);
      long back = inForce.map(all -> all.on(peer.name(), node.name())).orElse(0L);
      if (forth + back > 0 && !peer.equals(node)) {
        ways.put(peer.address(), new Ways(forth, back));
      }
    }
    return ways;
  }

  /** Probes the connections to running peers. */
  private List<String> seen(Host node, List<Host> alive, Disturbance disturbance)
      throws FaultNotInjected {
    Map<String, Ways> ways = ways(node, alive);
    if (ways.isEmpty()) {
      return List.of();
    }
    if (disturbance.trouble() == Trouble.DELAY) {
      return cluster.delays(
          node,
          RelayInsertionScripts.roundTrips(ways.keySet()),
          peer -> ways.getOrDefault(peer, new Ways(0, 0)).forth());
    }
    String printed = "";
    for (String seconds : PATIENCE) {
      Peers.run(
          node,
          RelayInsertionScripts.probe(
              BundledText.of(HostRelay.class, "probe.pl"),
              ways.keySet(),
              PROBES / ways.size(),
              seconds));
      printed = Peers.run(node, RelayInsertionScripts.read());
      if (RelayInsertionScripts.carried(printed).values().stream()
          .anyMatch(carried -> carried.met(disturbance.trouble()))) {
        return totals(node, printed);
      }
    }
    throw new FaultNotInjected(
        "%s: no connection was affected by %s: %s%s"
            .formatted(
                node.name(),
                disturbance.trouble().label(),
                printed.strip(),
                PartitionScripts.PROBE_HINT));
  }

  private List<String> totals(Host node, String printed) {
    return RelayInsertionScripts.carried(printed).entrySet().stream()
        .map(to ->
            "%s to %s, by relay: %s"
                .formatted(node.name(), cluster.name(to.getKey()), to.getValue()))
        .toList();
  }
}
