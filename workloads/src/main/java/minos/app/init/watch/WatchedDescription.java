package minos.app.init.watch;

import static minos.app.init.project.DescriptionText.OPEN;
import static minos.app.init.project.DescriptionText.quoted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.app.init.project.DescriptionText;
import minos.cli.BadArguments;
import minos.host.syscall.SupervisorProbe;
import minos.local.ShellText;
import minos.time.WallClock;

/** Writes the description of a store from what its running cluster shows. */
public final class WatchedDescription {

  private static final Predicate<String> NAMES_SERVER = Pattern.compile("\\{n\\d").asPredicate();

  private final Path project;
  private final Instant startTime;
  private final boolean keepsPorts;
  private final List<WatchedServer> servers;
  private final DescriptionText text;

  private final WatchedRoles roles;
  private final WatchedPorts ports;

  private final PlaceholderFinder finder;

  private WatchedDescription(
      Path project, List<WatchedServer> all, WatchedClients clients, Instant startTime)
      throws BadArguments {
    int clientPort = clients.port();
    this.startTime = startTime;
    this.keepsPorts = clients.needsFixedPorts();
    WatchedServer targetServer =
        all.stream()
            .filter(it -> it.ports().contains(clientPort))
            .findFirst()
            .orElseThrow(() ->
                new BadArguments(
                    "--write: no server of --start listens on port %d, but on %s"
                        .formatted(clientPort, all.stream().map(WatchedServer::ports).toList())));
    this.project = project;
    this.text = new DescriptionText(project);
    this.servers =
        all.stream().filter(it -> it.ports().size() == targetServer.ports().size()).toList();
    all.stream()
        .filter(it -> !servers.contains(it))
        .forEach(it ->
            text.line(
                "# %sdoes this need a role of its own? %s, ports %s"
                    .formatted(OPEN, it.commandLine().getFirst(), it.ports())));
    this.roles = new WatchedRoles(servers, servers.stream().filter(clients::sendsTo).toList());
    this.ports = WatchedPorts.of(servers, targetServer.ports().indexOf(clientPort));
    this.finder = new PlaceholderFinder(ports.byServer());
  }

  /**
   * A finished description.
   *
   * @param data the files in which the user's cluster has stored the probe's writes
   */
  public record Result(String text, List<Path> data) {}

  /**
   * Starts the user's cluster, watches it, and ends it.
   *
   * @param examples the commands of {@code --write} and {@code --read}, or none
   */
  public static Result of(
      Path project, List<String> starts, List<String> examples, Consumer<String> progress)
      throws IOException, BadArguments {
    List<ExampleRequest> requests =
        examples.isEmpty()
            ? List.of()
            : List.of(
                ExampleRequest.of("--write", examples.getFirst(), project),
                ExampleRequest.of("--read", examples.getLast(), project));
    try (WatchedCluster cluster = new WatchedCluster()) {
      Instant startTime = WallClock.now();
      for (String command : starts) {
        progress.accept("running " + command);
        cluster.start(command, project);
      }
      List<String> nonListening = cluster.awaitLateServers();
      List<WatchedServer> all =
          WatchedServer.withPeerPortsLast(cluster.servers(), cluster.connectedPorts());
      progress.accept(
          "watching servers with the ports " + all.stream().map(WatchedServer::ports).toList());
      WatchedClients clients = WatchedClients.of(requests, all);
      WatchedDescription description = new WatchedDescription(project, all, clients, startTime);
      nonListening.forEach(name ->
          description.text.line(
              "# %sis a server missing? A process of %s has never listened on a port"
                  .formatted(OPEN, name)));
      Instant firstWrite = requests.isEmpty() ? startTime : WallClock.now();
      String clientSection = clients.probeAndDescribe(project, cluster, description.clientPorts());
      WatchedFiles files =
          new WatchedFiles(
              description.mapServers(
                  at -> new ServerPaths(description.servers.get(at), project, firstWrite)),
              cluster.fileUses());
      description.describeServers(files, description.setup(cluster));
      return new Result(description.text + "\n" + clientSection, files.data());
    }
  }

  private void describeServers(WatchedFiles watched, String setup) {
    List<ServerPaths> paths = watched.servers();
    List<String> commands = new ArrayList<>(commands());
    Map<String, String> templates = new LinkedHashMap<>();
    List<String> lastServerConfig = new ArrayList<>(List.of(commands.getLast()));
    List<List<String>> files = mapServers(at -> paths.get(at).configurations(commands.get(at)));
    for (int file = 0; file < Collections.min(files.stream().map(List::size).toList()); file++) {
      int index = file;
      List<String> contents = mapServers(at -> paths.get(at).content(files.get(at).get(index)));
      lastServerConfig.add(contents.getLast());
      List<String> variants = finder.generalize(withData(paths, contents), false);
      for (int at = 0; at < servers.size(); at++) {
        int variantIndex = Math.min(at, variants.size() - 1);
        String name =
            (variants.size() == 1 ? "" : "n" + (variantIndex + 1) + "-")
                + Path.of(files.getFirst().get(index)).getFileName();
        templates.put(name, variants.get(variantIndex));
        commands.set(at, commands.get(at).replace(files.get(at).get(index), "{data}/" + name));
      }
    }
    List<String> variants =
        finder.generalize(
            ServerPaths.withDataOption(withData(paths, commands)), templates.isEmpty());
    boolean runsInData = paths.getLast().detectWorkingFolderData();
    if (runsInData) {
      // In {data}, the servers would lack the settings files that they read by default.
      for (String name : watched.settingsIn(servers.getLast().folder())) {
        if (servers.stream().noneMatch(it -> it.commandLine().toString().contains(name))) {
          lastServerConfig.add(paths.getLast().content(name));
          templates.put(
              name,
              finder.generalize(mapServers(at -> paths.get(at).content(name)), false).getLast());
        }
      }
    }
    describeCommandsAndPorts(
        runsInData
            ? variants.stream().map(it -> ServerCommand.goRunInData(it).orElse(it)).toList()
            : variants,
        String.join(" ", lastServerConfig),
        !setup.isEmpty());
    if (variants.size() > 1 || !setup.isEmpty()) {
      text.line(
          "start: {head-start: %ds}".formatted(WatchedCluster.QUIET_PERIOD.toSeconds()),
          "the first server starts alone");
    }
    if (runsInData && ServerCommand.goRunInData(variants.getLast()).isEmpty()) {
      text.line("folder: '{data}'", "servers write to their working directory");
    }
    finder
        .memberTemplate()
        .map(it -> withLinks(it, variants + " " + templates))
        .ifPresent(member -> text.line("member: " + quoted(member)));

    if (!templates.isEmpty()) {
      text.line("templates:");
      templates.forEach(
          (name, content) -> text.line("  " + name + ": |2\n" + content.indent(4).stripTrailing()));
    }
    watched.describe(text);
    if (!setup.isEmpty()) {
      text.line("setup:", "further servers need further steps");
      text.line(setup.stripTrailing());
    }
  }

  /**
   * Where Minos cannot redirect connections, as in a container with the default rights, partitions
   * need the ports of its relay. A server that finds itself in {@code {members}} would listen
   * there.
   */
  private static String withLinks(String member, String uses) {
    boolean needsLinks =
        !uses.contains("{members") && SupervisorProbe.here().connectObstacle().isPresent();
    return needsLinks ? member.replaceAll("\\{(client|peer|port-\\d+)}", "{$1.link}") : member;
  }

  /**
   * Writes the commands, roles and ports.
   *
   * @param lastServerConfig the command and the configuration files of the last server
   */
  private void describeCommandsAndPorts(
      List<String> variants, String lastServerConfig, boolean hasSetup) {
    boolean areFixed = keepsPorts || (!hasSetup && ports.lacksPeers(lastServerConfig));
    roles.describe(text, variants, finder.memberTemplate().isPresent());
    ServerCommand.questions(String.join(" ", variants), project, startTime)
        .forEach(question -> text.line("# " + OPEN + question));
    ports.describe(text, areFixed ? "" : lastServerConfig);
  }

  /** The commands as they would be typed in the folder of the project. */
  private List<String> commands() {
    boolean hasVariables = servers.stream().anyMatch(it -> !it.variables().isEmpty());
    List<List<String>> commands =
        mapServers(at -> {
          List<String> words = new ArrayList<>(hasVariables ? List.of("env") : List.of());
          WatchedServer server = servers.get(at);
          words.addAll(server.variables());
          for (String word : server.commandLine()) {
            boolean isClassPath =
                !words.isEmpty() && words.getLast().matches("-cp|-classpath|--class-path");
            words.add(
                isClassPath
                    ? ServerCommand.classPathFrom(project, server.folder(), word)
                    : relativeToProject(server.folder(), word));
          }
          return words;
        });
    // A first server often uses a default port; its command then gets the port option of the last
    // server.
    List<String> first = commands.getFirst();
    List<String> last = commands.getLast();
    boolean isSameProgram = servers.getFirst().runsSameProgramAs(servers.getLast());
    for (int at = 1; isSameProgram && at < last.size(); at++) {
      for (List<Integer> numbers : ports.names().stream().map(ports::numbers).toList()) {
        String firstServerPort = numbers.getFirst().toString();
        String word = last.get(at).replace(numbers.getLast().toString(), firstServerPort);
        if (!word.equals(last.get(at)) && !first.toString().contains(firstServerPort)) {
          int from = last.get(at - 1).startsWith("-") && !word.startsWith("-") ? at - 1 : at;
          first.addAll(
              Math.min(from, first.size()),
              from < at ? List.of(last.get(from), word) : List.of(word));
        }
      }
    }
    return commands.stream().map(ShellText::quoteAll).toList();
  }

  private String relativeToProject(Path folder, String word) {
    Path file = word.length() > 255 || word.isEmpty() ? folder : folder.resolve(word).normalize();
    boolean isMoved = word.startsWith("/") || !folder.equals(project);
    return isMoved && Files.isRegularFile(file) && file.startsWith(project)
        ? "./" + project.relativize(file)
        : word;
  }

  private List<String> withData(List<ServerPaths> paths, List<String> texts) {
    return mapServers(at -> {
      List<String> otherServersTexts = new ArrayList<>(texts);
      return paths.get(at).withData(otherServersTexts.remove(/* index */ at), otherServersTexts);
    });
  }

  /**
   * The steps that form the cluster: commands that name a server, and requests that tell one about
   * another.
   */
  private String setup(WatchedCluster cluster) {
    DescriptionText steps = new DescriptionText();
    cluster.setupCommands().stream()
        .map(finder::withPorts)
        .filter(NAMES_SERVER)
        .forEach(step -> steps.line("  - within: 20s\n    command: " + quoted(step)));
    cluster.curlCalls().forEach(arguments -> addCurlStep(arguments, steps));
    return finder.withPorts(steps.toString());
  }

  private void addCurlStep(List<String> arguments, DescriptionText steps) {
    String command = "curl " + ShellText.quoteAll(arguments);
    // A request that names only its own destination is not a setup step.
    if (finder.withPorts(command).split("\\{n\\d", -1).length <= 2) {
      return;
    }
    steps.line("  - within: 20s");
    try {
      CurlCommand request = CurlCommand.of(new ToolArguments(arguments));
      request.describe(steps, "    ", "127.0.0.1:" + request.port());
    } catch (IllegalArgumentException e) {
      steps.line("    command: " + quoted(command));
    }
  }

  private List<Integer> clientPorts() {
    return IntStream.range(0, servers.size())
        .filter(at -> roles.servesClients(servers.get(at)))
        .mapToObj(ports.numbers(WatchedPorts.CLIENT)::get)
        .toList();
  }

  private <T> List<T> mapServers(IntFunction<T> ofServer) {
    return IntStream.range(0, servers.size()).mapToObj(ofServer).toList();
  }
}
