package minos.store.description;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.local.LocalProgram;
import minos.store.request.FileTemplate;
import minos.store.request.PlaceholderValues;
import minos.store.request.Placeholders;
import minos.store.request.StoreCommandFactory;
import minos.store.request.TextTemplate;

/**
 * Describes how to start the servers of a role.
 *
 * @param memberTemplate the template for a server's entry in member lists
 * @param startTimeout how long a server may take to start
 * @param headStart how long to wait after starting the first server, and after each server that has
 *     its own command
 * @param autoRestarts whether to restart a server that exits by itself
 * @param expectedExit matches the exits that are not failures
 */
public record ServerDescription(
    Program program,
    List<ServerPort> ports,
    Optional<TextTemplate> memberTemplate,
    ServerFiles files,
    Duration startTimeout,
    Duration headStart,
    boolean autoRestarts,
    Optional<Pattern> expectedExit,
    MachineSetup machineSetup) {

  private static final String PREPARED_MARKER_FILE = ".minos-prepared";

  /** Runs a command in a user namespace, where it sees itself as an ordinary user. */
  private static final List<String> DROP_ROOT_PREFIX =
      List.of("unshare", "--user", "--map-user=1000", "--map-group=1000");

  /**
   * The program that a server runs.
   *
   * @param folder the working directory of commands
   * @param serverFolder the working directory of a server that runs as a plain process, if it
   *     differs from {@code folder}
   * @param commands one per server; remaining servers use the last command
   * @param arguments extra arguments; in a container, they follow the entry point
   * @param environment variables added to Minos's own environment
   * @param prepare a script that initializes an empty data folder before the server starts
   * @param refusesRoot whether the program refuses to run as root
   */
  public record Program(
      Path folder,
      Optional<TextTemplate> serverFolder,
      List<List<TextTemplate>> commands,
      List<TextTemplate> arguments,
      Map<String, TextTemplate> environment,
      Optional<TextTemplate> prepare,
      boolean refusesRoot) {
    /** The command of the first server. */
    public List<TextTemplate> command() {
      return commands.getFirst();
    }
  }

  /** Whether servers connect to their peers, or to other roles, through Minos's relays. */
  public boolean usesRelays() {
    String notOfNumberedNode = "(?!n\\d+\\.)"; // excludes {n1.client}
    String portSuffix = "\\.(?!members|address|ip$)\\w.*"; // as in {db.client} or {peer.all}
    String portOfOtherServers = notOfNumberedNode + ".*" + portSuffix;
    return Stream.concat(memberTemplate.stream(), templates())
        .flatMap(it -> it.placeholders().stream())
        .anyMatch(name -> name.matches(portOfOtherServers));
  }

  /** Whether the command line or the files of a server name the other servers. */
  boolean hasPeers() {
    return templates().anyMatch(this::refersToPeers);
  }

  boolean refersToPeers(TextTemplate template) {
    return template.placeholders().stream()
        .anyMatch(placeholder ->
            placeholder.startsWith(Placeholders.MEMBERS)
                || placeholder.startsWith(Placeholders.OTHERS)
                || placeholder.contains(Placeholders.ALL_SUFFIX)
                || (placeholder.equals(Placeholders.FIRST) && memberTemplate.isPresent()));
  }

  private Stream<TextTemplate> templates() {
    return Stream.of(
            program.commands.stream().flatMap(List::stream),
            program.arguments.stream(),
            program.environment.values().stream(),
            program.prepare.stream(),
            files.templates().stream()
                .flatMap(file -> file.texts().stream())
                .flatMap(text -> FileTemplate.placeholders(text).stream()))
        .flatMap(stream -> stream);
  }

  /** Returns the command that starts a server on this machine. */
  public LocalProgram command(PlaceholderValues values) {
    boolean mustDropRoot = program.refusesRoot && "root".equals(System.getProperty("user.name"));
    List<String> argv = new ArrayList<>(mustDropRoot ? DROP_ROOT_PREFIX : List.of());
    Path folder =
        program
            .serverFolder
            .map(it -> program.folder.resolve(it.fill(values.asStrings())))
            .orElse(program.folder);
    List<String> serverArgv = argv(values).stream().map(this::absoluteIfFile).toList();
    argv.addAll(withPrepareScript(serverArgv, values, /* needsSync= */ false));
    return StoreCommandFactory.create(argv, program.folder, environment(values)).inFolder(folder);
  }

  /**
   * Makes a file name absolute, so that {@code ./store} still works from another working directory.
   */
  private String absoluteIfFile(String argument) {
    File file = new File(program.folder.toAbsolutePath().toFile(), argument);
    return program.serverFolder.isPresent() && file.isFile() ? file.getPath() : argument;
  }

  /** Expands {@code command} and {@code arguments}. */
  public List<String> argv(PlaceholderValues values) {
    int nodeNumber = Integer.parseInt(values.scalars().getOrDefault(Placeholders.INDEX, "1"));
    List<TextTemplate> serverCommand =
        program.commands.get(Math.min(nodeNumber, program.commands.size()) - 1);
    return Stream.concat(
            values.fillArgv(serverCommand).stream(), values.fillArgv(program.arguments).stream())
        .toList();
  }

  public Map<String, String> environment(PlaceholderValues values) {
    Map<String, String> strings = values.asStrings();
    Map<String, String> variables = new TreeMap<>();
    program.environment.forEach((name, template) -> variables.put(name, template.fill(strings)));
    return variables;
  }

  /**
   * Wraps a command so that the {@code prepare} script, if any, runs first.
   *
   * @param needsSync whether to sync afterwards, because the data folder is subject to power loss
   */
  public List<String> withPrepareScript(
      List<String> command, PlaceholderValues values, boolean needsSync) {
    if (program.prepare.isEmpty()) {
      return command;
    }
    Map<String, String> strings = values.asStrings();
    // Unless the marker file ($0) exists, runs the prepare script ($1) and creates the marker.
    // Then runs the command, which is in the remaining arguments.
    String script =
        "[ -e \"$0\" ] || { sh -ec \"$1\" >&2 || exit; : >\"$0\"; %s}; shift; exec \"$@\""
            .formatted(needsSync ? "sync -f \"$0\"; " : "");
    return Stream.concat(
            Stream.of(
                "sh",
                "-c",
                script,
                strings.get(Placeholders.DATA) + "/" + PREPARED_MARKER_FILE,
                program.prepare.get().asScript().fill(strings)),
            command.stream())
        .toList();
  }

  /** The log files of a server; relative paths refer to the folder of the description. */
  public List<FileGlob> logs(ServerLocation server) {
    return files.logs().stream()
        .map(path -> program.folder.resolve(path.fill(Placeholders.values(server))).toString())
        .map(FileGlob::new)
        .toList();
  }

  /**
   * The name that other servers use for this server; its address if the description does not define
   * one.
   */
  String memberName(ServerLocation server) {
    return memberTemplate.map(it -> it.fill(Placeholders.values(server))).orElse(server.address());
  }
}
