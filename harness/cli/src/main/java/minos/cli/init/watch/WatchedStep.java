package minos.cli.init.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import minos.host.syscall.RecordedProgram;
import minos.host.syscall.RecordedProgram.FileUse;
import minos.host.syscall.RecordedProgram.Launch;
import minos.local.ShellText;

/**
 * A program of the user's start commands that has succeeded, and has talked to a server or has been
 * given one of its files.
 *
 * @param command a shell command that repeats it in the folder of the project
 * @param request the same as a request, if Minos can send it without curl
 * @param target the first server to which it has connected, or else the owner of that file
 * @param isQuery whether it changes nothing, as far as Minos can tell
 * @param laterServers the servers that were started after it
 * @param obstacle why a run cannot repeat it as it is
 */
record WatchedStep(
    String command,
    Optional<CurlCommand> request,
    String output,
    WatchedServer target,
    boolean isQuery,
    List<WatchedServer> laterServers,
    Optional<String> obstacle) {
  private static final String SHELLS = "(ba|da)?sh";
  private static final String STATUS_COMMAND =
      "(?i).* (ping|status|info|health|members|list-peers)( -\\S+)*";
  private static final String PORT_TESTERS = "nc(at)?|netcat|telnet";
  private static final String DISPOSABLE_FILES = ".*(cache|history|telemetry).*";
  private static final String HAS_ADDRESS =
      "(?s).*(" + ExampleRequest.LOCAL_HOST_REGEX + "|:\\d{4,5}\\b).*";

  /**
   * The step of a recorded program; empty if it is none.
   *
   * @param programs all programs, in the order in which they started
   */
  static Optional<WatchedStep> of(
      RecordedProgram program,
      List<RecordedProgram> programs,
      List<WatchedServer> servers,
      Path project) {
    Launch launch = program.launch();
    String name = launch.commandLine().getFirst().replaceFirst(".*/", "");
    List<RecordedProgram> serverPrograms =
        servers.stream().flatMap(it -> it.recording().stream()).toList();
    Optional<WatchedServer> contactedServer =
        program.connectedPorts().stream()
            .flatMap(port -> servers.stream().filter(it -> it.ports().contains(port)))
            .findFirst();
    Optional<WatchedServer> target =
        contactedServer.or(
            () -> servers.stream().filter(it -> namesFileOf(launch, it)).findFirst());
    if (target.isEmpty()
        || !program.hasSucceeded()
        || name.matches(SHELLS)
        || (name.matches(PORT_TESTERS) && !launch.hasInput())
        || serverPrograms.stream().anyMatch(program::descendsFrom)) {
      return Optional.empty();
    }
    Optional<CurlCommand> request =
        name.equals("curl") ? asRequest(launch.commandLine()) : Optional.empty();
    Optional<Path> writtenFile = writtenFile(program, project);
    // With -o, curl writes the answer to a file.
    String answerInFile =
        request.isPresent() ? writtenFile.map(WatchedCluster::readOrEmpty).orElse("") : "";
    boolean isQuery =
        contactedServer.isEmpty() || String.join(" ", launch.commandLine()).matches(STATUS_COMMAND);
    List<RecordedProgram> laterPrograms =
        programs.subList(programs.indexOf(program), programs.size());
    return Optional.of(
        new WatchedStep(
            shellCommand(launch, servers, project),
            request,
            program.output() + answerInFile,
            target.get(),
            isQuery,
            servers.stream()
                .filter(it -> it.recording().filter(laterPrograms::contains).isPresent())
                .toList(),
            request.isPresent()
                ? Optional.empty()
                : obstacle(program, serverPrograms, writtenFile)));
  }

  private static Optional<String> obstacle(
      RecordedProgram program, List<RecordedProgram> serverPrograms, Optional<Path> writtenFile) {
    if (serverPrograms.stream().anyMatch(it -> it.descendsFrom(program))) {
      return Optional.of("it also starts servers");
    }
    return program.launch().hasInput()
        ? Optional.of("it reads its standard input")
        : writtenFile.map(it -> "it would overwrite " + it);
  }

  /** The step of a whole command that has ended; empty if it names no server. */
  static Optional<WatchedStep> of(String command, String output, List<WatchedServer> servers) {
    return servers.stream()
        .filter(it -> it.ports().stream().anyMatch(port -> WatchedPorts.mentions(command, port)))
        .findFirst()
        .map(target ->
            new WatchedStep(
                command,
                /* request= */ Optional.empty(),
                output,
                target,
                /* isQuery= */ false,
                /* laterServers= */ List.of(),
                /* obstacle= */ Optional.empty()));
  }

  private static boolean namesFileOf(Launch launch, WatchedServer server) {
    Set<Path> files = new HashSet<>(server.textsRead().keySet());
    server.recording().ifPresent(it -> it.uses().forEach(use -> files.add(use.file())));
    return launch.commandLine().stream()
        .skip(1)
        .map(word -> launch.folder().resolve(word.replaceFirst("^-[^=]*=", "")).normalize())
        .anyMatch(files::contains);
  }

  private static Optional<CurlCommand> asRequest(List<String> commandLine) {
    try {
      // The description has 'tls' only if the clients use HTTPS, too.
      return Optional.of(
              CurlCommand.of(new ToolArguments(commandLine.subList(1, commandLine.size()))))
          .filter(it -> !it.isHttps());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** A file of the user that the program has written, such as one with a token. */
  private static Optional<Path> writtenFile(RecordedProgram program, Path project) {
    Path home = Path.of(System.getenv().getOrDefault("HOME", project.toString()));
    return program.uses().stream()
        .map(FileUse::file)
        .filter(it -> Files.isRegularFile(it) && !it.toString().matches(DISPOSABLE_FILES))
        .filter(it ->
            it.startsWith(project)
                || it.startsWith(home)
                || program.launch().commandLine().toString().contains(it.toString()))
        .findFirst();
  }

  private static String shellCommand(Launch launch, List<WatchedServer> servers, Path project) {
    List<String> words = new ArrayList<>();
    if (!launch.folder().equals(project)) {
      words.add("cd " + ShellText.quote(project.relativize(launch.folder()).toString()) + " &&");
    }
    for (String variable :
        ServerCommand.variables(
            launch, servers.stream().flatMap(it -> it.ports().stream()).toList())) {
      String[] nameAndValue = variable.split("=", 2);
      words.add(nameAndValue[0] + "=" + ShellText.quote(nameAndValue[1]));
    }
    words.add(ShellText.quoteAll(ServerCommand.commandLine(launch)));
    return String.join(" ", words);
  }

  /**
   * Whether a run needs the step even if it keeps no value. Scripts also ask whether a server is
   * up, or show a write like the user's example; such requests name no second server.
   */
  boolean setsUp(List<ExampleRequest> examples) {
    if (isQuery || request.isEmpty()) {
      return !isQuery;
    }
    CurlCommand curl = request.get();
    boolean isSample =
        curl.method().equals("GET")
            || examples.stream().anyMatch(it -> differOnlyInKeyAndValue(curl, it));
    return !isSample || curl.text().matches(HAS_ADDRESS);
  }

  private static boolean differOnlyInKeyAndValue(CurlCommand request, ExampleRequest example) {
    List<String> words = request.candidateTokens();
    List<String> exampleWords = example.candidateTokens();
    if (!(example instanceof CurlCommand curl && curl.method().equals(request.method()))
        || words.size() != exampleWords.size()) {
      return false;
    }
    long differences =
        IntStream.range(0, words.size())
            .filter(i -> !words.get(i).equals(exampleWords.get(i)))
            .count();
    return differences <= 2 && differences < words.size();
  }
}
