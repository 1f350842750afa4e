package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.quoted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import minos.cli.init.project.DescriptionText;
import minos.host.syscall.SupervisorProbe;
import minos.local.ShellText;
import minos.store.request.FileTemplate;

/** Turns the commands and configuration files of the servers of one role into templates. */
final class RoleDraft {
  private static final int FILE_NAME_LENGTH_MAX = 255;

  private final Path project;
  private final List<WatchedServer> servers;
  private final WatchedPorts ports;
  private final PlaceholderFinder placeholders;
  private final List<ServerPaths> paths;
  private final List<ConfigFiles> configs;

  /** By file name: one text for all servers, or one each; the last applies to the later servers. */
  private final Map<String, List<String>> templates = new LinkedHashMap<>();

  /** The command and the configuration files of the last server, as they were. */
  private final List<String> lastServerSettings = new ArrayList<>();

  /**
   * Creates a draft without reading any file.
   *
   * @param clusterPorts the ports of the servers of all roles
   */
  RoleDraft(
      Path project,
      List<WatchedServer> servers,
      WatchedPorts ports,
      List<Map<String, Integer>> clusterPorts,
      Instant firstWriteTime) {
    this.project = project;
    this.servers = servers;
    this.ports = ports;
    this.placeholders = new PlaceholderFinder(clusterPorts, ports.firstServer(), servers.size());
    this.paths = mapServers(i -> new ServerPaths(servers.get(i), project, firstWriteTime));
    List<Integer> portNumbers = clusterPorts.stream().flatMap(it -> it.values().stream()).toList();
    this.configs = mapServers(i -> new ConfigFiles(servers.get(i), paths.get(i), portNumbers));
  }

  List<ServerPaths> paths() {
    return paths;
  }

  /**
   * Writes the keys that start the servers.
   *
   * @param hasFixedPorts whether the servers keep the ports that were seen
   * @param hasSteps whether steps follow the start, and so may have followed the first server's
   */
  void describe(DescriptionText text, Instant startTime, boolean hasFixedPorts, boolean hasSteps) {
    List<String> commands = commands();
    lastServerSettings.add(commands.getLast());
    addTemplates(mapServers(i -> configs.get(i).namedBy(commands.get(i))));
    List<String> variants =
        placeholders.generalize(
            ServerPaths.withDataOption(replaceDataPaths(commands)),
            /* mayRename= */ templates.isEmpty());
    boolean runsInDataFolder = addImplicitTemplates();
    describeCommand(
        text,
        variants.stream()
            .map(it ->
                runsInDataFolder ? ServerCommand.rewriteGoRunForDataFolder(it).orElse(it) : it)
            .toList());
    ServerCommand.openQuestions(String.join(" ", variants), project, startTime)
        .forEach(question -> text.question("", question));
    // Given no configuration, describe() keeps the observed port numbers.
    ports.describe(text, hasFixedPorts ? "" : String.join(" ", lastServerSettings), hasSteps);
    if (servers.size() > 1 && (variants.size() > 1 || hasSteps)) {
      text.line(
          "start: {head-start: %ds}".formatted(WatchedCluster.QUIET_PERIOD.toSeconds()),
          "the first server starts alone");
    }
    if (runsInDataFolder && ServerCommand.rewriteGoRunForDataFolder(variants.getLast()).isEmpty()) {
      text.line("folder: '{data}'", "servers use files in their working directory");
    }
    placeholders
        .memberTemplate()
        .map(it -> withRelayPorts(it, variants + " " + templates))
        .ifPresent(member -> text.line("member: " + quoted(member)));
    describeFolders(text);
    describeTemplates(text);
  }

  /** Makes a template of the first file of all servers, another of the second, and so on. */
  private void addTemplates(List<List<Path>> filesByServer) {
    int fileCount = Collections.min(filesByServer.stream().map(List::size).toList());
    List<List<Path>> fileGroups =
        IntStream.range(0, fileCount)
            .mapToObj(n -> mapServers(i -> filesByServer.get(i).get(n)))
            .toList();
    // All files need their places first, since one may name another.
    for (List<Path> files : fileGroups) {
      for (int i = 0; i < servers.size(); i++) {
        paths.get(i).move(files.get(i), /* isDataFolder= */ false, commonName(files));
      }
    }
    for (List<Path> files : fileGroups) {
      List<String> contents =
          mapServers(i -> FileTemplate.escape(configs.get(i).content(files.get(i))));
      lastServerSettings.add(contents.getLast());
      templates.putIfAbsent(
          paths.getLast().placeholderFor(files.getLast()).orElseThrow().replace("{data}/", ""),
          placeholders.generalize(replaceDataPaths(contents), /* mayRename= */ false));
    }
  }

  /** The name that all files have, or else one such as {@code server.conf}. */
  private static String commonName(List<Path> files) {
    List<String> names =
        files.stream().map(it -> String.valueOf(it.getFileName())).distinct().toList();
    return names.size() == 1 ? names.getFirst() : names.getFirst().replaceFirst("[^.]*", "server");
  }

  /**
   * Adds the files that servers read in their working directory without being told to, if that has
   * to become {@code {data}}. Returns whether it has.
   */
  private boolean addImplicitTemplates() {
    List<List<Path>> filesByServer =
        mapServers(i ->
            configs.get(i).readIn(servers.get(i).folder()).stream()
                .filter(it -> paths.get(i).placeholderFor(it).isEmpty())
                .filter(it -> !paths.get(i).pathsIn(commands().get(i)).contains(it))
                .toList());
    if (!paths.getLast().detectWorkingFolderData()
        && filesByServer.getLast().stream().noneMatch(configs.getLast()::hasOwnPort)) {
      return false;
    }
    for (int i = 0; i < servers.size(); i++) {
      paths.get(i).moveWorkingFolder();
    }
    addTemplates(filesByServer);
    return true;
  }

  private static void describeCommand(DescriptionText text, List<String> variants) {
    if (variants.stream().distinct().count() == 1) {
      text.line("command: " + quoted(variants.getFirst()));
    } else {
      text.line(
          "command:",
          DescriptionText.OPEN_QUESTION_PREFIX
              + "do these also restart a server that has joined before?");
      variants.forEach(variant -> text.line("  - " + quoted(variant)));
    }
  }

  private void describeFolders(DescriptionText text) {
    if (!paths.getLast().nestedFolders().isEmpty()) {
      List<String> folders = mapServers(i -> String.join(" ", paths.get(i).nestedFolders()));
      text.line(
          "prepare: mkdir -p "
              + String.join(" ", placeholders.generalize(folders, /* mayRename= */ false)));
    }
  }

  private void describeTemplates(DescriptionText text) {
    if (!templates.isEmpty()) {
      text.line("templates:");
    }
    templates.forEach((name, variants) -> {
      if (variants.size() == 1) {
        text.line("  " + name + ": |2\n" + variants.getFirst().indent(4).stripTrailing());
      } else {
        text.line("  " + name + ":", "for each server; further ones get the last");
        variants.forEach(it -> text.line("    - |2\n" + it.indent(6).stripTrailing()));
      }
    });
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

  private List<String> replaceDataPaths(List<String> texts) {
    return mapServers(i -> {
      List<String> otherServersTexts = new ArrayList<>(texts);
      String ownText = otherServersTexts.remove(/* index */ i);
      return paths.get(i).replaceDataPaths(ownText, otherServersTexts);
    });
  }

  private <T> List<T> mapServers(IntFunction<T> mapper) {
    return IntStream.range(0, servers.size()).mapToObj(mapper).toList();
  }
}
