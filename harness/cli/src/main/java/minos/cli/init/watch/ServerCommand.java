package minos.cli.init.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.host.syscall.RecordedProgram;
import minos.host.syscall.RecordedProgram.Launch;
import minos.local.CommandSplitter;
import minos.local.LocalProgram;

/**
 * Chooses a server command that is portable and runs the current code. The command line in /proc is
 * not always such a command: it can name a cached build or a machine-specific interpreter.
 */
final class ServerCommand {
  private static final String PREFIXES_REGEX =
      "^((export PORT=\\d+;|cd \\S+ *(&&|;)|\\w+=\\S*|nohup|exec) +)+";
  private static final String REDIRECTIONS_REGEX = "( +[\\d&]?>>? *\\S+)* *&? *$";

  /**
   * Matches all but {@code ./db} in {@code cd n1 && A=1 nohup ./db > log &}. Those parts can be
   * dropped, since /proc provides the folder and variables.
   */
  private static final String SHELL_AFFIX_REGEX = PREFIXES_REGEX + "|" + REDIRECTIONS_REGEX;

  /**
   * Wrappers that may set ports and folders internally. For these, use the observed command line.
   */
  private static final String WRAPPER_REGEX = ".*\\.sh|(ba)?sh|make|npm|yarn|env";

  /** Variables that shells and launchers set for themselves. */
  private static final String IGNORED_VARIABLES =
      "(?s)(_|(OLD)?PWD|SHLVL|PATH|PERL_BADLANG|(MINOS|NODE_CHANNEL|npm|_?PYENV|MAKE|CARGO)\\w*|MFLAGS|NODE|INIT_CWD|COLOR|EDITOR)=.*";

  private ServerCommand() {}

  /**
   * The variables that the user's commands have set for a program, and all that name one of these
   * ports.
   */
  static List<String> variables(Launch launch, List<Integer> ports) {
    return launch.environment().stream()
        .filter(it -> it.matches("(?s)\\w+=.*") && !it.matches(IGNORED_VARIABLES))
        .filter(it ->
            ports.stream().anyMatch(port -> WatchedPorts.mentions(it, port))
                || !(isInheritedFromMinos(it) || it.startsWith("PORT=")))
        .sorted()
        .toList();
  }

  private static boolean isInheritedFromMinos(String assignment) {
    String[] nameAndValue = assignment.split("=", 2);
    return nameAndValue[1].equals(System.getenv(nameAndValue[0]));
  }

  /** How to start a server; its folder is the one in which it resolves relative paths. */
  static Launch launchOf(RecordedProgram server, Path project) {
    Launch first = installedLauncher(server, project).orElse(server).launch();
    return new Launch(
        first.commandLine(), first.environment(), server.launch().folder(), first.hasInput());
  }

  /**
   * The installed shell script that has turned into this server, if it has first changed to a
   * folder of its own, as the script of an Erlang release does. The server's own command line would
   * not work without that folder and the script's PATH.
   */
  static Optional<RecordedProgram> installedLauncher(RecordedProgram server, Path project) {
    Path serverFolder = server.launch().folder();
    return server.execChain().stream()
        .filter(
            it -> !serverFolder.startsWith(project) && !it.launch().folder().equals(serverFolder))
        .filter(it -> {
          List<String> argv = it.launch().commandLine();
          return argv.size() > 1
              && argv.getFirst().matches("(.*/)?(ba|da)?sh")
              && argv.get(1).startsWith("/")
              && !Path.of(argv.get(1)).startsWith(project);
        })
        .findFirst();
  }

  /** The command line, with a folder for its program only if Minos's own PATH lacks that. */
  static List<String> commandLine(Launch launch) {
    List<String> argv = new ArrayList<>(launch.commandLine());
    String name = argv.getFirst();
    if (!name.contains("/") && LocalProgram.find(name).isEmpty()) {
      launch.environment().stream()
          .filter(it -> it.startsWith("PATH="))
          .flatMap(it -> Stream.of(it.substring("PATH=".length()).split(":")))
          .map(folder -> launch.folder().resolve(folder).resolve(name))
          .filter(Files::isExecutable)
          .findFirst()
          .ifPresent(program -> argv.set(0, program.toString()));
    }
    return stripProgramPath(argv);
  }

  /**
   * Returns the user's command if it runs Maven or is equivalent to the observed command; otherwise
   * the observed command.
   *
   * @param userCommand a {@code --start} command that started only this server
   * @param observedCommand the command line of the server's process
   */
  static List<String> preferUserCommand(String userCommand, List<String> observedCommand) {
    String bareCommand = userCommand.strip().replaceAll(SHELL_AFFIX_REGEX, "");
    String outsideQuotes = bareCommand.replaceAll("'[^']*'", "");
    boolean needsShell = outsideQuotes.matches("(?s).*[|&;<>$`*~#(].*");
    if (needsShell) {
      return observedCommand;
    }
    List<String> argv = CommandSplitter.split(bareCommand);
    List<String> observedArguments = observedCommand.subList(1, observedCommand.size());
    boolean endsWithObservedArguments =
        argv.size() > observedArguments.size()
            && argv.subList(argv.size() - observedArguments.size(), argv.size())
                .equals(observedArguments);
    boolean isMaven = argv.getFirst().matches("mvn|\\./mvnw");
    boolean isWrapper = argv.getFirst().matches(WRAPPER_REGEX);
    return isMaven || (endsWithObservedArguments && !isWrapper) ? argv : observedCommand;
  }

  /**
   * Turns {@code /opt/python/bin/python3} into {@code python3}, if that starts the same program.
   */
  static List<String> stripProgramPath(List<String> observedCommand) {
    Path program = Path.of(observedCommand.getFirst());
    String name = String.valueOf(program.getFileName());
    boolean isOnPath =
        program.isAbsolute()
            && LocalProgram.find(name)
                .filter(found -> found.equals(program) || isShimOf(program, name, found))
                .isPresent();
    return isOnPath
        ? Stream.concat(Stream.of(name), observedCommand.stream().skip(1)).toList()
        : observedCommand;
  }

  /** A version manager such as pyenv has shims on PATH, and the programs under a sibling folder. */
  private static boolean isShimOf(Path program, String name, Path found) {
    return found.endsWith("shims/" + name)
        && program.startsWith(found.resolve("../..").normalize());
  }

  /**
   * Makes a class path relative to the project. For a server in folder {@code a}, {@code
   * conf:lib/*} becomes {@code a/conf:a/lib/*}.
   */
  static String rebaseClassPath(Path project, Path folder, String classPath) {
    return Stream.of(classPath.split(":", -1))
        .map(folder::resolve)
        .map(it -> it.startsWith(project) ? project.relativize(it) : it)
        .map(it -> it.toString().isEmpty() ? "." : it.toString())
        .collect(Collectors.joining(":"));
  }

  static boolean isGoRun(List<String> argv) {
    return String.join(" ", argv).matches("(?s)(\\S*/)?go run .*");
  }

  /**
   * Rewrites {@code go run} so that it builds in the project but runs the server in its data
   * folder. Empty for other commands.
   */
  static Optional<String> rewriteGoRunForDataFolder(String command) {
    String rewritten = command.replaceFirst("\\bgo run ", "go run -exec 'env -C {data}' ");
    return rewritten.equals(command) ? Optional.empty() : Optional.of(rewritten);
  }

  /**
   * Returns questions to the user about the files in the command that were built during startup, or
   * are machine-specific.
   */
  static Stream<String> openQuestions(String command, Path project, Instant startTime) {
    Predicate<String> isNew =
        file -> project.resolve(file).toFile().lastModified() > startTime.toEpochMilli();
    List<String> files =
        Stream.of(command.split("[\\s=:']+"))
            .distinct()
            .filter(word -> word.contains("/") && project.resolve(word).toFile().isFile())
            .toList();
    List<String> machineSpecific =
        files.stream()
            .filter(isNew.negate())
            .filter(it -> it.matches("/(?!(usr|bin|etc)/).*"))
            .toList();
    return Stream.concat(
        files.stream()
            .filter(isNew)
            .map(it ->
                "what builds %s? Your --start command did, but a run will not, so it would test stale code"
                    .formatted(it)),
        Stream.of(String.join(" and ", machineSpecific))
            .filter(it -> !it.isEmpty())
            .map(it ->
                "do other machines have %s? If not, use a path from this folder".formatted(it)));
  }
}
