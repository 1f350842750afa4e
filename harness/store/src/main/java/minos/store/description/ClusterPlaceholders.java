package minos.store.description;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.host.cluster.ServerLocation;
import minos.store.request.PlaceholderValues;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;

/**
 * The values of placeholders such as {@code {address}} in a running cluster.
 *
 * @param asSeenByPeers all servers, as seen by their peers
 * @param asSeenFromMinos all servers, as seen from this machine
 */
public record ClusterPlaceholders(
    StoreDescription store,
    List<ServerLocation> asSeenByPeers,
    List<ServerLocation> asSeenFromMinos) {

  /** Returns the values for a server's command and files. */
  public PlaceholderValues valuesForServer(String node) {
    ServerLocation server = asSeenByPeers(node);
    PlaceholderValues values = clusterValuesFor(node);
    values.scalars().putAll(Placeholders.values(server));
    server
        .ports()
        .keySet()
        .forEach(portName ->
            values
                .lists()
                .put(
                    portName + Placeholders.ALL_SUFFIX,
                    relayAddresses(initialMembers(node), portName)));
    return values;
  }

  /**
   * Returns the values for a request or a client program on this machine. Member lists and
   * references to other roles still use internal addresses.
   *
   * @param templates the templates to fill; the ports that they use determine {@code {address}}
   */
  public PlaceholderValues valuesForClient(String node, Collection<TextTemplate> templates) {
    ServerLocation server = asSeenFromMinos(node);
    PlaceholderValues values = clusterValuesFor(node);
    values.scalars().putAll(Placeholders.clientValues(server, templates));
    List<String> nodes =
        store.roleOf(node).nodeRole().servesClients()
            ? store.nodeRoles().clientNodes()
            : store.roleOf(node).nodes();
    for (String portName : server.ports().keySet()) {
      List<String> addresses =
          nodes.stream()
              .map(this::asSeenFromMinos)
              .filter(each -> each.ports().containsKey(portName))
              .map(each -> each.addressFor(List.of(portName)) + ":" + each.ports().get(portName))
              .toList();
      values.lists().put(portName + Placeholders.ALL_SUFFIX, addresses);
    }
    return values;
  }

  /** Returns the values that describe the cluster as this node sees it, such as its peers. */
  public PlaceholderValues clusterValuesFor(String node) {
    Map<String, String> scalars = new HashMap<>();
    Map<String, List<String>> lists = new HashMap<>();
    List<String> initialMembers = initialMembers(node);
    scalars.put(Placeholders.INDEX, String.valueOf(initialMembers.indexOf(node) + 1));
    scalars.put(Placeholders.FIRST, memberName(initialMembers.getFirst()));
    lists.put(Placeholders.MEMBERS, initialMembers.stream().map(this::memberName).toList());
    lists.put(
        Placeholders.OTHERS,
        initialMembers.stream()
            .filter(other -> !other.equals(node))
            .map(this::memberName)
            .toList());
    // References to a node, such as {n1.address}.
    for (ServerLocation each : asSeenByPeers) {
      scalars.put(each.node() + ".address", each.address());
      scalars.put(each.node() + "." + Placeholders.DATA, each.dataFolder().toString());
      each.ports()
          .forEach((portName, number) -> scalars.put(each.node() + "." + portName, "" + number));
    }
    // References to a role, such as {db.members}. A scalar, such as {db.address}, refers to the
    // role's first node.
    List<RoleDescription> namedRoles = store.hasNamedRoles() ? store.roles() : List.of();
    for (RoleDescription role : namedRoles) {
      String prefix = role.name() + ".";
      lists.put(
          prefix + Placeholders.MEMBERS, role.nodes().stream().map(this::memberName).toList());
      role.server()
          .ports()
          .forEach(port ->
              lists.put(
                  prefix + port.name() + Placeholders.ALL_SUFFIX,
                  relayAddresses(role.nodes(), port.name())));
      role.nodes().stream()
          .findFirst()
          .map(this::asSeenByPeers)
          .ifPresent(first -> {
            scalars.put(prefix + "address", first.address());
            scalars.put(prefix + Placeholders.IP, first.ip());
            first
                .relayPorts()
                .forEach(
                    (portName, number) -> scalars.put(prefix + portName, String.valueOf(number)));
          });
    }
    // The server's own ports take precedence over cluster values of the same name.
    scalars.keySet().removeAll(asSeenByPeers(node).ports().keySet());
    return new PlaceholderValues(scalars, lists);
  }

  /** Makes a value available to all later steps and requests, as {@code {kept.NAME}}. */
  public void keep(String name, String value) {
    Stream.concat(asSeenByPeers.stream(), asSeenFromMinos.stream())
        .forEach(server -> server.keptValues().put(Placeholders.KEPT_PREFIX + name, value));
  }

  /** The name that other servers use for a server. */
  public String memberName(String node) {
    return store.roleOf(node).server().memberName(asSeenByPeers(node));
  }

  public ServerLocation asSeenByPeers(String node) {
    return find(asSeenByPeers, node);
  }

  public ServerLocation asSeenFromMinos(String node) {
    return find(asSeenFromMinos, node);
  }

  /** The servers that clients talk to. */
  public List<ServerLocation> clientFacingServers() {
    return store.nodeRoles().clientNodes().stream().map(this::asSeenFromMinos).toList();
  }

  /**
   * The members that a node knows at its start. Spares (nodes that join later) join in order, so
   * each knows the earlier spares.
   */
  private List<String> initialMembers(String node) {
    RoleDescription role = store.roleOf(node);
    return role.startup()
        .spareFor()
        .map(roleToJoin -> store.nodesAndSpares(store.role(roleToJoin)))
        .map(all -> all.subList(0, all.indexOf(node) + 1))
        .orElse(role.nodes());
  }

  /** The {@code host:port} at which peers reach each node, through Minos' relay if there is one. */
  private List<String> relayAddresses(List<String> nodes, String portName) {
    return nodes.stream()
        .map(this::asSeenByPeers)
        .map(server -> server.address() + ":" + server.relayPorts().get(portName))
        .toList();
  }

  public static ServerLocation find(List<ServerLocation> servers, String node) {
    return servers.stream().filter(it -> it.node().equals(node)).findFirst().orElseThrow();
  }
}
