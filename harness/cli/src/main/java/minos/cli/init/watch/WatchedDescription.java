package minos.cli.init.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minos.cli.BadArguments;
import minos.cli.init.project.DescriptionText;
import minos.cli.init.watch.WatchedRoles.Role;
import minos.time.WallClock;

/** Infers a store description by observing its running cluster. */
public final class WatchedDescription {
  private final Path project;
  private final WatchedCluster cluster;
  private final WatchedRoles roles;
  private final WatchedClients clients;
  private final Map<Role, WatchedPorts> portsByRole = new LinkedHashMap<>();

  /** The servers of all roles, in the order of their nodes. */
  private final List<WatchedServer> nodes = new ArrayList<>();

  /** The ports of each of the {@link #nodes}, by name. */
  private final List<Map<String, Integer>> nodePorts = new ArrayList<>();

  private WatchedDescription(
      Path project, WatchedCluster cluster, List<WatchedServer> servers, WatchedClients clients)
      throws BadArguments {
    WatchedServer target =
        servers.stream()
            .filter(it -> it.ports().contains(clients.port()))
            .findFirst()
            .orElseThrow(() ->
                new BadArguments(
                    "--write: no server of --start listens on port %d, but on %s"
                        .formatted(
                            clients.port(), servers.stream().map(WatchedServer::ports).toList())));
    this.project = project;
    this.cluster = cluster;
    this.clients = clients;
    this.roles = new WatchedRoles(servers, servers.stream().filter(clients::sendsTo).toList());
    for (Role role : roles.roles()) {
      boolean hasTargetsPorts = role.servers().getFirst().ports().size() == target.ports().size();
      int clientIndex = hasTargetsPorts ? target.ports().indexOf(clients.port()) : 0;
      WatchedPorts ports = WatchedPorts.of(role.servers(), clientIndex, nodes.size());
      portsByRole.put(role, ports);
      nodes.addAll(role.servers());
      nodePorts.addAll(ports.byServer());
    }
  }

  /**
   * A finished description.
   *
   * @param dataFiles the files in which the user's cluster has stored Minos's trial writes
   */
  public record Result(String text, List<Path> dataFiles) {}

  /**
   * Starts the user's cluster, watches it, and ends it.
   *
   * @param examples the commands of {@code --write}, {@code --read} and perhaps {@code --cas}, or
   *     none
   */
  public static Result observe(
      Path project, List<String> startCommands, List<String> examples, Consumer<String> progress)
      throws IOException, BadArguments {
    List<ExampleRequest> unused = parse(examples, project); // reports mistakes before the start
    try (WatchedCluster cluster = new WatchedCluster()) {
      Instant startTime = WallClock.now();
      for (String command : startCommands) {
        progress.accept("running " + command);
        cluster.start(command, project);
      }
      DescriptionText text = new DescriptionText(project);
      for (String name : cluster.nonListeningPrograms()) {
        text.question(
            "",
            "is a server missing? A process of %s has never listened on a port".formatted(name));
      }
      List<WatchedServer> servers =
          WatchedServer.withPeerPortsLast(cluster.servers(), cluster.connectedPorts());
      progress.accept(
          "watching servers with the ports " + servers.stream().map(WatchedServer::ports).toList());
      List<WatchedStep> steps = cluster.steps(servers, project);
      KeptValueFinder values = new KeptValueFinder(steps, servers);
      List<ExampleRequest> requests =
          parse(examples.stream().map(it -> values.expand(it, project)).toList(), project);
      return new WatchedDescription(
              project, cluster, servers, WatchedClients.detect(requests, servers))
          .describe(text, steps, values, startTime);
    }
  }

  private static List<ExampleRequest> parse(List<String> examples, Path project)
      throws BadArguments {
    List<ExampleRequest> requests = new ArrayList<>();
    for (String example : examples) {
      requests.add(
          ExampleRequest.of(
              List.of("--write", "--read", "--cas").get(requests.size()), example, project));
    }
    return requests;
  }

  private Result describe(
      DescriptionText text, List<WatchedStep> steps, KeptValueFinder values, Instant startTime)
      throws IOException, BadArguments {
    Instant firstWriteTime = clients.examples().isEmpty() ? startTime : WallClock.now();
    String clientSection =
        values.replaceIn(clients.probeAndDescribe(project, cluster, clientPorts()));
    Map<Role, RoleDraft> drafts = new LinkedHashMap<>();
    portsByRole.forEach((role, ports) ->
        drafts.put(role, new RoleDraft(project, role.servers(), ports, nodePorts, firstWriteTime)));
    SetupDraft setup =
        new SetupDraft(
            project,
            values,
            roles,
            nodes,
            drafts.values().stream().flatMap(it -> it.paths().stream()).toList(),
            new PlaceholderFinder(nodePorts));
    boolean hasSteps = steps.stream().anyMatch(it -> it.setsUp(clients.examples()));
    // Servers that nobody tells of each other have their peers' ports in their code.
    boolean hasFixedPorts =
        clients.needsFixedPorts()
            || (!hasSteps
                && nodes.size() > 1
                && nodes.stream().noneMatch(it -> nodes.stream().anyMatch(it::knowsOf)));
    List<Path> dataFiles = new ArrayList<>();
    Map<Role, String> serverKeys = new LinkedHashMap<>();
    for (Map.Entry<Role, RoleDraft> draft : drafts.entrySet()) {
      DescriptionText keys = new DescriptionText();
      draft.getValue().describe(keys, startTime, hasFixedPorts, hasSteps);
      WatchedFiles files =
          new WatchedFiles(draft.getValue().paths(), cluster.fileUses(), cluster.outputFiles());
      if (!draft.getKey().isHelper()) {
        files.describe(keys);
      }
      dataFiles.addAll(files.dataFiles());
      serverKeys.put(draft.getKey(), keys.toString());
    }
    roles.describe(text, role -> serverKeys.getOrDefault(role, ""));
    setup.describe(text, steps, clients.examples());
    return new Result(text + "\n" + clientSection, dataFiles);
  }

  private List<Integer> clientPorts() {
    return nodes.stream()
        .filter(roles::servesClients)
        .map(it -> nodePorts.get(nodes.indexOf(it)).getOrDefault(WatchedPorts.CLIENT, 0))
        .toList();
  }
}
