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
  private final Instant began;
  private final boolean keepsPorts;
  private final List<WatchedServer> servers;
  private final DescriptionText text;

  private final WatchedRoles roles;
  private final WatchedPorts ports;

  private final PlaceholderFinder finder;

  private WatchedDescription(
      Path project, List<WatchedServer> all, WatchedClients clients, Instant began)
      throws BadArguments {
    int client = clients.port();
    this.began = began;
    this.keepsPorts = clients.needsFixedPorts();
    WatchedServer asked =
        all.stream()
            .filter(it -> it.ports().contains(client))
            .findFirst()
            .orElseThrow(() ->
                new BadArguments(
                    "--write: no server of --start listens on port %d, but on %s"
                        .formatted(client, all.stream().map(WatchedServer::ports).toList())));
    this.project = project;
    this.text = new DescriptionText(project);
    this.servers = all.stream().filter(it -> it.ports().size() == asked.ports().size()).toList();
    all.stream()
        .filter(it -> !servers.contains(it))
        .forEach(it ->
            text.line(
                "# %sdoes this need a role of its own? %s, ports %s"
                    .formatted(OPEN, it.words().getFirst(), it.ports())));
    this.roles = new WatchedRoles(servers, servers.stream().filter(clients::asks).toList());
    this.ports = WatchedPorts.of(servers, asked.ports().indexOf(client));
    this.finder = new PlaceholderFinder(ports.byServer());
  }

  /**
   * @param data the files in which the user's cluster has kept the writes of init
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
      Instant began = WallClock.now();
      for (String command : starts) {
        progress.accept("running " + command);
        cluster.start(command, project);
      }
      List<String> silent = cluster.awaitLateServers();
      List<WatchedServer> all =
          WatchedServer.withPeerPortsLast(cluster.servers(), cluster.connectedPorts());
      progress.accept(
          "watching servers with the ports " + all.stream().map(WatchedServer::ports).toList());
      WatchedClients clients = WatchedClients.of(requests, all);
      WatchedDescription description = new WatchedDescription(project, all, clients, began);
      silent.forEach(name ->
          description.text.line(
              "# %sis a server missing? A process of %s has never listened on a port"
                  .formatted(OPEN, name)));
      Instant firstWrite = requests.isEmpty() ? began : WallClock.now();
      String ofClients = clients.describe(project, cluster, description.clientPorts());
      WatchedFiles files =
          new WatchedFiles(
              description.each(
                  at -> new ServerPaths(description.servers.get(at), project, firstWrite)),
              cluster.fileUses());
      description.servers(files, description.setup(cluster));
      return new Result(description.text + "\n" + ofClients, files.data());
    }
  }

  private void servers(WatchedFiles watched, String setup) {
    List<ServerPaths> paths = watched.servers();
    List<String> commands = new ArrayList<>(commands());
    Map<String, String> templates = new LinkedHashMap<>();
    List<String> given = new ArrayList<>(List.of(commands.getLast()));
    List<List<String>> files = each(at -> paths.get(at).configurations(commands.get(at)));
    for (int file = 0; file < Collections.min(files.stream().map(List::size).toList()); file++) {
      int index = file;
      List<String> seen = each(at -> paths.get(at).content(files.get(at).get(index)));
      given.add(seen.getLast());
      List<String> forms = finder.generalize(withData(paths, seen), false);
      for (int at = 0; at < servers.size(); at++) {
        int form = Math.min(at, forms.size() - 1);
        String name =
            (forms.size() == 1 ? "" : "n" + (form + 1) + "-")
                + Path.of(files.getFirst().get(index)).getFileName();
        templates.put(name, forms.get(form));
        commands.set(at, commands.get(at).replace(files.get(at).get(index), "{data}/" + name));
      }
    }
    List<String> forms =
        finder.generalize(
            ServerPaths.withDataOption(withData(paths, commands)), templates.isEmpty());
    boolean runsInData = paths.getLast().writesToItsFolder();
    if (runsInData) {
      // There they would lack the settings that they read without being told to.
      for (String name : watched.settingsIn(servers.getLast().folder())) {
        if (servers.stream().noneMatch(it -> it.words().toString().contains(name))) {
          given.add(paths.getLast().content(name));
          templates.put(
              name, finder.generalize(each(at -> paths.get(at).content(name)), false).getLast());
        }
      }
    }
    commandsAndPorts(
        runsInData
            ? forms.stream().map(it -> ServerCommand.goRunInData(it).orElse(it)).toList()
            : forms,
        String.join(" ", given),
        !setup.isEmpty());
    if (forms.size() > 1 || !setup.isEmpty()) {
      text.line(
          "start: {head-start: %ds}".formatted(WatchedCluster.QUIET.toSeconds()),
          "the first server starts alone");
    }
    if (runsInData && ServerCommand.goRunInData(forms.getLast()).isEmpty()) {
      text.line("folder: '{data}'", "servers write to their working directory");
    }
    finder
        .member()
        .map(it -> withLinks(it, forms + " " + templates))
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
   * @param given the command and the files of the last server
   */
  private void commandsAndPorts(List<String> forms, String given, boolean hasSetup) {
    boolean areFixed = keepsPorts || (!hasSetup && ports.lacksPeers(given));
    roles.describe(text, forms, finder.member().isPresent());
    ServerCommand.questions(String.join(" ", forms), project, began)
        .forEach(question -> text.line("# " + OPEN + question));
    ports.describe(text, areFixed ? "" : given);
  }

  /** The commands as they would be typed in the folder of the project. */
  private List<String> commands() {
    boolean hasVariables = servers.stream().anyMatch(it -> !it.variables().isEmpty());
    List<List<String>> commands =
        each(at -> {
          List<String> words = new ArrayList<>(hasVariables ? List.of("env") : List.of());
          WatchedServer server = servers.get(at);
          words.addAll(server.variables());
          for (String word : server.words()) {
            boolean isClassPath =
                !words.isEmpty() && words.getLast().matches("-cp|-classpath|--class-path");
            words.add(
                isClassPath
                    ? ServerCommand.classPathFrom(project, server.folder(), word)
                    : fromProject(server.folder(), word));
          }
          return words;
        });
    // A first server often takes the default of a port, and then gets the option that the last has.
    List<String> first = commands.getFirst();
    List<String> last = commands.getLast();
    boolean isSameProgram = servers.getFirst().hasProgramOf(servers.getLast());
    for (int at = 1; isSameProgram && at < last.size(); at++) {
      for (List<Integer> numbers : ports.names().stream().map(ports::numbers).toList()) {
        String own = numbers.getFirst().toString();
        String word = last.get(at).replace(numbers.getLast().toString(), own);
        if (!word.equals(last.get(at)) && !first.toString().contains(own)) {
          int from = last.get(at - 1).startsWith("-") && !word.startsWith("-") ? at - 1 : at;
          first.addAll(
              Math.min(from, first.size()),
              from < at ? List.of(last.get(from), word) : List.of(word));
        }
      }
    }
    return commands.stream().map(ShellText::words).toList();
  }

  private String fromProject(Path folder, String word) {
    Path file = word.length() > 255 || word.isEmpty() ? folder : folder.resolve(word).normalize();
    boolean isMoved = word.startsWith("/") || !folder.equals(project);
    return isMoved && Files.isRegularFile(file) && file.startsWith(project)
        ? "./" + project.relativize(file)
        : word;
  }

  private List<String> withData(List<ServerPaths> paths, List<String> texts) {
    return each(at -> {
      List<String> ofOthers = new ArrayList<>(texts);
      return paths.get(at).withData(ofOthers.remove(/* index */ at), ofOthers);
    });
  }

  /**
   * The steps that form the cluster: commands that name a server, and requests that tell one about
   * another.
   */
  private String setup(WatchedCluster cluster) {
    DescriptionText steps = new DescriptionText();
    cluster.steps().stream()
        .map(finder::withPorts)
        .filter(NAMES_SERVER)
        .forEach(step -> steps.line("  - within: 20s\n    command: " + quoted(step)));
    cluster.curls().forEach(arguments -> curlStep(arguments, steps));
    return finder.withPorts(steps.toString());
  }

  private void curlStep(List<String> arguments, DescriptionText steps) {
    String command = "curl " + ShellText.words(arguments);
    // One port is that of the server to which it goes.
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

  private <T> List<T> each(IntFunction<T> ofServer) {
    return IntStream.range(0, servers.size()).mapToObj(ofServer).toList();
  }
}
