package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.quoted;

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
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.cli.BadArguments;
import minos.cli.init.project.DescriptionText;
import minos.host.syscall.SupervisorProbe;
import minos.local.ShellText;
import minos.time.WallClock;

/** Infers a store description by observing its running cluster. */
public final class WatchedDescription {

  /** Matches the start of a placeholder such as {@code {n2.client}}. */
  private static final Pattern SERVER_PLACEHOLDER = Pattern.compile("\\{n\\d");

  private static final int FILE_NAME_LENGTH_MAX = 255;

  private final Path project;
  private final Instant startTime;
  private final boolean clientNeedsFixedPorts;
  private final List<WatchedServer> servers;
  private final DescriptionText text;

  private final WatchedRoles roles;
  private final WatchedPorts ports;

  private final PlaceholderFinder placeholders;

  private WatchedDescription(
      Path project, List<WatchedServer> allServers, WatchedClients clients, Instant startTime)
      throws BadArguments {
    int clientPort = clients.port();
    this.startTime = startTime;
    this.clientNeedsFixedPorts = clients.needsFixedPorts();
    WatchedServer targetServer =
        allServers.stream()
            .filter(it -> it.ports().contains(clientPort))
            .findFirst()
            .orElseThrow(() ->
                new BadArguments(
                    "--write: no server of --start listens on port %d, but on %s"
                        .formatted(
                            clientPort, allServers.stream().map(WatchedServer::ports).toList())));
    this.project = project;
    this.text = new DescriptionText(project);
    // Leave out servers with a different number of ports, which probably have another role.
    this.servers =
        allServers.stream().filter(it -> it.ports().size() == targetServer.ports().size()).toList();
    allServers.stream()
        .filter(it -> !servers.contains(it))
        .forEach(it ->
            text.question(
                "",
                "does this need a role of its own? %s, ports %s"
                    .formatted(it.commandLine().getFirst(), it.ports())));
    this.roles = new WatchedRoles(servers, servers.stream().filter(clients::sendsTo).toList());
    this.ports = WatchedPorts.of(servers, targetServer.ports().indexOf(clientPort));
    this.placeholders = new PlaceholderFinder(ports.byServer());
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
    List<ExampleRequest> requests = new ArrayList<>();
    for (String example : examples) {
      requests.add(
          ExampleRequest.of(
              List.of("--write", "--read", "--cas").get(requests.size()), example, project));
    }
    try (WatchedCluster cluster = new WatchedCluster()) {
      Instant startTime = WallClock.now();
      for (String command : startCommands) {
        progress.accept("running " + command);
        cluster.start(command, project);
      }
      List<String> nonListening = cluster.awaitLateServers();
      List<WatchedServer> allServers =
          WatchedServer.withPeerPortsLast(cluster.servers(), cluster.connectedPorts());
      progress.accept(
          "watching servers with the ports "
              + allServers.stream().map(WatchedServer::ports).toList());
      WatchedClients clients = WatchedClients.detect(requests, allServers);
      WatchedDescription description =
          new WatchedDescription(project, allServers, clients, startTime);
      nonListening.forEach(name ->
          description.text.question(
              "",
              "is a server missing? A process of %s has never listened on a port".formatted(name)));
      Instant firstWriteTime = requests.isEmpty() ? startTime : WallClock.now();
      String clientSection = clients.probeAndDescribe(project, cluster, description.clientPorts());
      WatchedFiles files =
          new WatchedFiles(
              description.mapServers(
                  i -> new ServerPaths(description.servers.get(i), project, firstWriteTime)),
              cluster.fileUses(),
              cluster.outputFiles());
      description.describeServers(files, description.setupSteps(cluster));
      return new Result(description.text + "\n" + clientSection, files.dataFiles());
    }
  }

  private void describeServers(WatchedFiles watchedFiles, String setupSteps) {
    List<ServerPaths> paths = watchedFiles.serverPaths();
    List<String> commands = new ArrayList<>(commands());
    Map<String, String> configTemplates = new LinkedHashMap<>();
    List<String> lastServerConfig = new ArrayList<>(List.of(commands.getLast()));
    List<List<String>> configFiles = mapServers(i -> paths.get(i).configFiles(commands.get(i)));
    int configFileCount = Collections.min(configFiles.stream().map(List::size).toList());
    for (int file = 0; file < configFileCount; file++) {
      int index = file;
      List<String> contents = mapServers(i -> paths.get(i).content(configFiles.get(i).get(index)));
      lastServerConfig.add(contents.getLast());
      List<String> variants =
          placeholders.generalize(replaceDataPaths(paths, contents), /* mayRename= */ false);
      for (int i = 0; i < servers.size(); i++) {
        // There is one variant per server, or fewer: the last then applies to the later servers.
        int variantIndex = Math.min(i, variants.size() - 1);
        String name =
            (variants.size() == 1 ? "" : "n" + (variantIndex + 1) + "-")
                + Path.of(configFiles.getFirst().get(index)).getFileName();
        configTemplates.put(name, variants.get(variantIndex));
        commands.set(i, commands.get(i).replace(configFiles.get(i).get(index), "{data}/" + name));
      }
    }
    List<String> variants =
        placeholders.generalize(
            ServerPaths.withDataOption(replaceDataPaths(paths, commands)),
            /* mayRename= */ configTemplates.isEmpty());
    boolean runsInDataFolder = paths.getLast().detectWorkingFolderData();
    if (runsInDataFolder) {
      // Servers that run in {data} need copies of the config files that they read implicitly.
      for (String name : watchedFiles.configFilesIn(servers.getLast().folder())) {
        if (servers.stream().noneMatch(it -> it.commandLine().toString().contains(name))) {
          lastServerConfig.add(paths.getLast().content(name));
          configTemplates.put(
              name,
              placeholders
                  .generalize(mapServers(i -> paths.get(i).content(name)), /* mayRename= */ false)
                  .getLast());
        }
      }
    }
    describeCommandsAndPorts(
        runsInDataFolder
            ? variants.stream()
                .map(it -> ServerCommand.rewriteGoRunForDataFolder(it).orElse(it))
                .toList()
            : variants,
        String.join(" ", lastServerConfig),
        /* hasSetup= */ !setupSteps.isEmpty());
    if (variants.size() > 1 || !setupSteps.isEmpty()) {
      text.line(
          "start: {head-start: %ds}".formatted(WatchedCluster.QUIET_PERIOD.toSeconds()),
          "the first server starts alone");
    }
    if (runsInDataFolder && ServerCommand.rewriteGoRunForDataFolder(variants.getLast()).isEmpty()) {
      text.line("folder: '{data}'", "servers write to their working directory");
    }
    placeholders
        .memberTemplate()
        .map(it -> withRelayPorts(it, variants + " " + configTemplates))
        .ifPresent(member -> text.line("member: " + quoted(member)));
    describeTemplates(configTemplates);
    watchedFiles.describe(text);
    if (!setupSteps.isEmpty()) {
      text.line("setup:", "further servers need further steps");
      text.line(setupSteps.stripTrailing());
    }
  }

  private void describeTemplates(Map<String, String> configTemplates) {
    if (!configTemplates.isEmpty()) {
      text.line("templates:");
      configTemplates.forEach(
          (name, content) -> text.line("  " + name + ": |2\n" + content.indent(4).stripTrailing()));
    }
  }

  /**
   * Where Minos cannot redirect connections, as in a default container, points the member template
   * (one entry of a peer list) at its TCP relay: {@code {peer}} becomes {@code {peer.link}}. Does
   * nothing if a template uses {@code {members}}: that list includes the server itself, which would
   * try to bind its own relay port.
   */
  private static String withRelayPorts(String member, String allTemplates) {
    boolean needsRelayPorts =
        !allTemplates.contains("{members")
            && SupervisorProbe.local().whyCannotRedirectConnections().isPresent();
    return needsRelayPorts ? member.replaceAll("\\{(client|peer|port-\\d+)}", "{$1.link}") : member;
  }

  /**
   * Writes the commands, roles and ports.
   *
   * @param lastServerConfig the command and the configuration files of the last server
   */
  private void describeCommandsAndPorts(
      List<String> commandVariants, String lastServerConfig, boolean hasSetup) {
    boolean hasFixedPorts =
        clientNeedsFixedPorts || (!hasSetup && ports.omitsPeerPorts(lastServerConfig));
    roles.describe(text, commandVariants, placeholders.memberTemplate().isPresent());
    ServerCommand.openQuestions(String.join(" ", commandVariants), project, startTime)
        .forEach(question -> text.question("", question));
    // Given no configuration, describe() keeps the observed port numbers.
    ports.describe(text, hasFixedPorts ? "" : lastServerConfig);
  }

  /** The servers' commands, with paths relative to the project folder. */
  private List<String> commands() {
    boolean hasVariables = servers.stream().anyMatch(it -> !it.variables().isEmpty());
    List<List<String>> commands =
        mapServers(i -> {
          List<String> argv = new ArrayList<>(hasVariables ? List.of("env") : List.of());
          WatchedServer server = servers.get(i);
          argv.addAll(server.variables());
          for (String argument : server.commandLine()) {
            boolean isClassPath =
                !argv.isEmpty() && argv.getLast().matches("-cp|-classpath|--class-path");
            argv.add(
                isClassPath
                    ? ServerCommand.rebaseClassPath(project, server.folder(), argument)
                    : relativeToProject(server.folder(), argument));
          }
          return argv;
        });
    if (servers.getFirst().runsSameProgramAs(servers.getLast())) {
      addMissingPortOptions(commands.getFirst(), commands.getLast());
    }
    return commands.stream().map(ShellText::quoteAll).toList();
  }

  /**
   * The first server often uses a default port. Makes that port explicit in its command, by copying
   * the option from the last server's command.
   */
  private void addMissingPortOptions(List<String> firstCommand, List<String> lastCommand) {
    for (int i = 1; i < lastCommand.size(); i++) {
      for (List<Integer> portByServer : ports.names().stream().map(ports::portsNamed).toList()) {
        String firstServerPort = portByServer.getFirst().toString();
        String argument =
            lastCommand.get(i).replace(portByServer.getLast().toString(), firstServerPort);
        boolean containsPort =
            WatchedPorts.mentions(lastCommand.get(i), portByServer.getLast())
                && !argument.equals(lastCommand.get(i));
        if (containsPort
            && !WatchedPorts.mentions(firstCommand.toString(), portByServer.getFirst())) {
          boolean isOptionValue =
              lastCommand.get(i - 1).startsWith("-") && !argument.startsWith("-");
          int optionIndex = isOptionValue ? i - 1 : i;
          firstCommand.addAll(
              Math.min(optionIndex, firstCommand.size()),
              isOptionValue ? List.of(lastCommand.get(optionIndex), argument) : List.of(argument));
        }
      }
    }
  }

  private String relativeToProject(Path folder, String argument) {
    if (argument.length() > FILE_NAME_LENGTH_MAX || argument.isEmpty()) {
      return argument;
    }
    Path file = folder.resolve(argument).normalize();
    boolean needsRebase = argument.startsWith("/") || !folder.equals(project);
    return needsRebase && Files.isRegularFile(file) && file.startsWith(project)
        ? "./" + project.relativize(file)
        : argument;
  }

  private List<String> replaceDataPaths(List<ServerPaths> paths, List<String> texts) {
    return mapServers(i -> {
      List<String> otherServersTexts = new ArrayList<>(texts);
      String ownText = otherServersTexts.remove(/* index */ i);
      return paths.get(i).replaceDataPaths(ownText, otherServersTexts);
    });
  }

  /**
   * The steps that join the servers into a cluster: commands that mention a server, and curl calls
   * that mention two.
   */
  private String setupSteps(WatchedCluster cluster) {
    DescriptionText steps = new DescriptionText();
    cluster.setupCommands().stream()
        .map(placeholders::replacePorts)
        .filter(SERVER_PLACEHOLDER.asPredicate())
        .forEach(step -> steps.line("  - within: 20s\n    command: " + quoted(step)));
    cluster.curlCalls().forEach(arguments -> addCurlStep(arguments, steps));
    return placeholders.replacePorts(steps.toString());
  }

  private void addCurlStep(List<String> arguments, DescriptionText steps) {
    String command = "curl " + ShellText.quoteAll(arguments);
    // A request that names only its own destination is not a setup step.
    if (SERVER_PLACEHOLDER.matcher(placeholders.replacePorts(command)).results().count() <= 1) {
      return;
    }
    steps.line("  - within: 20s");
    try {
      CurlCommand request = CurlCommand.of(new ToolArguments(arguments));
      if (request.isHttps()) { // the description has 'tls' only if the clients use HTTPS, too
        steps.line("    command: " + quoted(command));
      } else {
        request.writeTo(steps, /* indent= */ "    ", "127.0.0.1:" + request.port());
      }
    } catch (IllegalArgumentException e) {
      steps.line("    command: " + quoted(command));
    }
  }

  private List<Integer> clientPorts() {
    return IntStream.range(0, servers.size())
        .filter(i -> roles.servesClients(servers.get(i)))
        .mapToObj(ports.portsNamed(WatchedPorts.CLIENT)::get)
        .toList();
  }

  private <T> List<T> mapServers(IntFunction<T> mapper) {
    return IntStream.range(0, servers.size()).mapToObj(mapper).toList();
  }
}
