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
import java.util.Optional;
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
  private static final String CLIENT = "client";

  private static final Predicate<String> NAMES_SERVER = Pattern.compile("\\{n\\d").asPredicate();

  private final Path project;
  private final Instant began;
  private final boolean keepsPorts;
  private final List<WatchedServer> servers;
  private final DescriptionText text;

  /** By server, the numbers of its ports by name. */
  private final List<Map<String, Integer>> ports = new ArrayList<>();

  private final PlaceholderFinder finder;

  /** The ports of the servers correspond by their order. */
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
    for (WatchedServer server : servers) {
      List<Integer> rest = new ArrayList<>(server.ports());
      Map<String, Integer> named =
          new LinkedHashMap<>(
              Map.of(CLIENT, rest.remove(/* index */ asked.ports().indexOf(client))));
      rest.reversed()
          .forEach(
              port -> named.put(named.size() == 1 ? "peer" : "port-" + (named.size() + 1), port));
      ports.add(named);
    }
    this.finder = new PlaceholderFinder(ports);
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
      String ofClients = clients.describe(project, cluster, description.numbers(CLIENT));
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
    command(
        runsInData
            ? forms.stream().map(it -> ServerCommand.goRunInData(it).orElse(it)).toList()
            : forms);
    if (forms.size() > 1 || !setup.isEmpty()) {
      text.line(
          "start: {head-start: %ds}".formatted(WatchedCluster.QUIET.toSeconds()),
          "the first server starts alone");
    }
    if (runsInData) {
      if (ServerCommand.goRunInData(forms.getLast()).isEmpty()) {
        text.line("folder: '{data}'", "servers write to their working directory");
      }
      // There they would lack the settings that they read without being told to.
      for (String name : watched.settingsIn(servers.getLast().folder())) {
        if (servers.stream().noneMatch(it -> it.words().toString().contains(name))) {
          given.add(paths.getLast().content(name));
          templates.put(
              name, finder.generalize(each(at -> paths.get(at).content(name)), false).getLast());
        }
      }
    }
    ports(String.join(" ", given));
    finder
        .member()
        .map(it -> withLinks(it, forms + " " + templates))
        .ifPresent(member -> text.line("member: " + quoted(member)));
    text.line("roles: {server: {count: %d}}".formatted(servers.size()), "as many as were seen");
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

  private void command(List<String> forms) {
    if (forms.size() == 1) {
      text.line("command: " + quoted(forms.getFirst()));
    } else {
      text.line("command:", OPEN + "do these also restart a server that has joined before?");
      forms.forEach(form -> text.line("  - " + quoted(form)));
    }
    ServerCommand.questions(String.join(" ", forms), project, began)
        .forEach(question -> text.line("# " + OPEN + question));
  }

  /** The commands as they would be typed in the folder of the project. */
  private List<String> commands() {
    boolean hasVariables = servers.stream().anyMatch(it -> !it.variables().isEmpty());
    List<List<String>> commands =
        each(at -> {
          List<String> words = new ArrayList<>(hasVariables ? List.of("env") : List.of());
          WatchedServer server = servers.get(at);
          words.addAll(server.variables());
          server.words().forEach(word -> words.add(fromProject(server.folder(), word)));
          return words;
        });
    // A first server often takes the default of a port, and then gets the option that the last has.
    List<String> first = commands.getFirst();
    List<String> last = commands.getLast();
    boolean isSameProgram =
        first.stream()
            .filter(word -> !word.startsWith("-"))
            .limit(2)
            .filter(word -> word.matches(".*\\.(py|js|jar|rb)|\\./.*"))
            .allMatch(last::contains);
    for (int at = 1; isSameProgram && at < last.size(); at++) {
      for (List<Integer> numbers : ports.getFirst().keySet().stream().map(this::numbers).toList()) {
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
   * A port that a server is not given follows from one that it is given, or from its number.
   *
   * @param given the command and the files of the last server
   */
  private void ports(String given) {
    List<String> named =
        ports.getLast().keySet().stream()
            .filter(name -> !keepsPorts && given.contains(numbers(name).getLast().toString()))
            .toList();
    List<String> entries = new ArrayList<>(named);
    for (String name :
        ports.getLast().keySet().stream().filter(it -> !named.contains(it)).toList()) {
      Optional<String> sum =
          named.stream()
              .flatMap(base -> PlaceholderFinder.sum(base, numbers(name), numbers(base)).stream())
              .findFirst()
              .or(() -> PlaceholderFinder.sum("number", numbers(name), each(at -> at + 1)));
      if (sum.isEmpty()) {
        text.line(
            "# %show do the servers learn the ports %s? Pass {%s} to them"
                .formatted(OPEN, numbers(name), name));
      }
      entries.add("{%s: %s}".formatted(name, sum.map(DescriptionText::quoted).orElse("optional")));
    }
    text.line("ports: " + entries);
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

  private List<Integer> numbers(String port) {
    return ports.stream().map(it -> it.getOrDefault(port, 0)).toList();
  }

  private <T> List<T> each(IntFunction<T> ofServer) {
    return IntStream.range(0, servers.size()).mapToObj(ofServer).toList();
  }
}
