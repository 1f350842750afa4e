package minos.store.description;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.host.cluster.ServerLocation;
import minos.store.request.PlaceholderValues;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;

/**
 * The values of the placeholders in a running cluster.
 *
 * @param inside all servers, at the addresses at which they reach one another
 * @param fromHere the same, as this machine reaches them
 */
public record ClusterPlaceholders(
    StoreDescription store, List<ServerLocation> inside, List<ServerLocation> fromHere) {

  /** For the command and the files of a server. */
  public PlaceholderValues ofServer(String node) {
    ServerLocation server = inside(node);
    PlaceholderValues values = ofCluster(node);
    values.single().putAll(Placeholders.values(server));
    server
        .ports()
        .keySet()
        .forEach(port -> values.lists().put(port + Placeholders.ALL, links(group(node), port)));
    return values;
  }

  /**
   * For a request or a client program on this machine. Lists of members, and other roles, are as
   * servers see them.
   *
   * @param texts see {@link Placeholders#ofClient}
   */
  public PlaceholderValues ofClient(String node, Collection<TextTemplate> texts) {
    ServerLocation server = fromHere(node);
    PlaceholderValues values = ofCluster(node);
    values.single().putAll(Placeholders.ofClient(server, texts));
    List<String> nodes =
        store.roleOf(node).role().servesClients()
            ? store.nodeRoles().clientNodes()
            : store.roleOf(node).nodes();
    for (String port : server.ports().keySet()) {
      values
          .lists()
          .put(
              port + Placeholders.ALL,
              nodes.stream()
                  .map(this::fromHere)
                  .filter(each -> each.ports().containsKey(port))
                  .map(each -> each.reachedAt(List.of(port)) + ":" + each.ports().get(port))
                  .toList());
    }
    return values;
  }

  /** Only the values that are not about the server itself. */
  public PlaceholderValues ofCluster(String node) {
    Map<String, String> single = new HashMap<>();
    Map<String, List<String>> lists = new HashMap<>();
    List<String> group = group(node);
    single.put(Placeholders.INDEX, String.valueOf(group.indexOf(node) + 1));
    single.put(Placeholders.FIRST, member(group.getFirst()));
    lists.put(Placeholders.MEMBERS, group.stream().map(this::member).toList());
    lists.put(
        Placeholders.OTHERS,
        group.stream().filter(other -> !other.equals(node)).map(this::member).toList());
    for (ServerLocation each : inside) {
      single.put(each.node() + ".address", each.address());
      each.ports().forEach((port, number) -> single.put(each.node() + "." + port, "" + number));
    }
    for (RoleDescription role : store.hasRoles() ? store.roles() : List.<RoleDescription>of()) {
      String prefix = role.name() + ".";
      lists.put(prefix + Placeholders.MEMBERS, role.nodes().stream().map(this::member).toList());
      role.server()
          .ports()
          .forEach(port ->
              lists.put(prefix + port.name() + Placeholders.ALL, links(role.nodes(), port.name())));
      role.nodes().stream()
          .findFirst()
          .map(this::inside)
          .ifPresent(first -> {
            single.put(prefix + "address", first.address());
            single.put(prefix + Placeholders.IP, first.ip());
            first
                .links()
                .forEach((port, number) -> single.put(prefix + port, String.valueOf(number)));
          });
    }
    single.keySet().removeAll(inside(node).ports().keySet());
    return new PlaceholderValues(single, lists);
  }

  /** The name that other servers use for a server. */
  public String member(String node) {
    return store.roleOf(node).server().member(inside(node));
  }

  public ServerLocation inside(String node) {
    return find(inside, node);
  }

  public ServerLocation fromHere(String node) {
    return find(fromHere, node);
  }

  /** The servers that clients talk to. */
  public List<ServerLocation> ofClients() {
    return store.nodeRoles().clientNodes().stream().map(this::fromHere).toList();
  }

  /**
   * The members that a node knows at its start. Spares join in their order, so each knows the
   * earlier ones.
   */
  private List<String> group(String node) {
    RoleDescription role = store.roleOf(node);
    return role.start()
        .joins()
        .map(joined -> store.withSpares(store.role(joined)))
        .map(all -> all.subList(0, all.indexOf(node) + 1))
        .orElse(role.nodes());
  }

  private List<String> links(List<String> nodes, String port) {
    return nodes.stream()
        .map(this::inside)
        .map(server -> server.address() + ":" + server.links().get(port))
        .toList();
  }

  public static ServerLocation find(List<ServerLocation> servers, String node) {
    return servers.stream().filter(it -> it.node().equals(node)).findFirst().orElseThrow();
  }
}
