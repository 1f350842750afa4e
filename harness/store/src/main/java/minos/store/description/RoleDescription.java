package minos.store.description;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.NodeRole;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.store.compose.ComposeService;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.yaml.YamlFields;

/**
 * Describes the servers of one role: a group of nodes with the same settings.
 *
 * @param yaml the role's keys in the file, for messages
 * @param versions how to start the servers of each version
 * @param composeServices the compose service of each node; empty without a compose file
 */
public record RoleDescription(
    NodeRole nodeRole,
    YamlFields yaml,
    Startup startup,
    StoreVersions versions,
    List<ComposeService> composeServices,
    Requests requests) {

  /**
   * When and whether Minos starts the servers of a role.
   *
   * @param dependsOn the roles that must be ready first
   * @param spareFor the role for which these nodes are spares
   * @param isOneOffJob whether the programs exit when they have done their work
   * @param attached where the servers are already running; empty if Minos starts them
   */
  public record Startup(
      List<String> dependsOn,
      Optional<String> spareFor,
      boolean isOneOffJob,
      Optional<Attachment> attached) {}

  /**
   * How Minos observes and changes the running servers.
   *
   * @param readyCheck succeeds once a server is ready (default: its ports accept connections)
   * @param leaderCheck succeeds on the leader
   * @param members the requests that change the membership
   * @param faults the custom faults that the description defines, by name
   */
  public record Requests(
      Optional<RequestDescription> readyCheck,
      Optional<RequestDescription> leaderCheck,
      Optional<MembershipRequests> members,
      Map<String, FaultCommand> faults) {}

  public String name() {
    return nodeRole.name();
  }

  public List<String> nodes() {
    return nodeRole.nodes();
  }

  /** The file and line of a key, or of the role if the key is missing. */
  public String sourceLine(String key) {
    return yaml.location(key);
  }

  /** The server settings of the version that the role's first node starts with. */
  public ServerDescription server() {
    return versions.initialVersionOf(/* number= */ 1).server();
  }

  /** The number of a node within the role, from 1; also 1 if the role lacks the node. */
  public int numberInRole(String node) {
    return Math.max(0, nodes().indexOf(node)) + 1;
  }

  public StoreVersion initialVersion(String node) {
    return versions.initialVersionOf(numberInRole(node));
  }

  /** The service of the compose file that a node runs; empty if there is none. */
  public Optional<ComposeService> service(String node) {
    return composeServices.isEmpty()
        ? Optional.empty()
        : Optional.of(composeServices.get(numberInRole(node) - 1));
  }

  /** The image of a node; empty if it runs only as a process. */
  public Optional<StoreImage> image(String node, StoreVersion version, String store) {
    return version.image().or(() -> service(node).map(service -> StoreImage.of(service, store)));
  }

  public boolean hasImage() {
    return !composeServices.isEmpty()
        || versions.initialVersionOf(/* number= */ 1).image().isPresent();
  }

  public boolean hasCommand() {
    return !server().program().command().isEmpty();
  }

  /** Whether a node is restarted when it exits. The role's {@code restart} overrides Compose's. */
  public boolean autoRestarts(String node) {
    return server().autoRestarts()
        || (!yaml.has("restart")
            && service(node).filter(it -> it.startup().restarts()).isPresent());
  }

  /** The file and the line that define what a node runs, for messages. */
  public String serverSourceLine(String node) {
    if (startup.attached().isPresent()) {
      return sourceLine("attach");
    }
    return hasCommand()
        ? sourceLine("command")
        : image(node, initialVersion(node), /* store= */ "").orElseThrow().location();
  }

  /** Whether the description suggests that the servers talk to each other. */
  boolean hasPeers() {
    return startup.attached().isPresent()
        || server().hasPeers()
        || composeServices.size() > 1
        || requests.readyCheck().stream()
            .anyMatch(call -> call.request().hasPlaceholder(Placeholders.MEMBERS));
  }

  RoleDescription withNodes(List<String> nodes) {
    return new RoleDescription(
        new NodeRole(name(), nodes, nodeRole.use(), nodeRole.servesClients(), nodeRole.hasLeader()),
        yaml,
        startup,
        versions,
        composeServices,
        requests);
  }

  RoleDescription withImage(StoreImage image) {
    return new RoleDescription(
        nodeRole, yaml, startup, versions.withImage(image), composeServices, requests);
  }

  /**
   * The port numbers of a node, by port name.
   *
   * @param firstPort the base from which unspecified ports are numbered
   */
  public Map<String, Integer> portNumbers(String node, int firstPort) {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    server()
        .ports()
        .forEach(port ->
            numbers.put(
                port.name(),
                port.numberOnNode(nodeNumber(node), numbers).orElse(firstPort + numbers.size())));
    return numbers;
  }

  private static int nodeNumber(String node) {
    return Integer.parseInt(node.substring("n".length()));
  }

  /** Creates the location of a server that other servers reach directly, without a relay. */
  public ServerLocation location(
      String node, String address, Path data, Map<String, Integer> ports) {
    Set<String> optionalPorts = ServerPort.optionalNames(server().ports());
    return new ServerLocation(
        node, nodeNumber(node), address, data, ports, /* relayPorts= */ ports, optionalPorts);
  }
}
