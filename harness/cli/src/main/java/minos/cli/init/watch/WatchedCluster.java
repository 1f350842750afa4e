package minos.cli.init.watch;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.host.syscall.FileCallRecorder;
import minos.local.CommandSplitter;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.process.OrphanProcessKiller;
import minos.process.relay.ConnectionOwners;
import minos.text.CrashReasonFinder;
import minos.time.Polling;

/**
 * Runs the user's commands, finds their servers in /proc, and kills all their processes on close.
 */
final class WatchedCluster implements AutoCloseable {
  /**
   * Runs the command $0 and writes its exit code to the file $1. Kills the process group when Minos
   * closes the script's input or dies.
   */
  private static final String GUARD_SCRIPT =
      "(bash -c \"$0\" </dev/null; echo $? >\"$1\") & read _; kill -9 -$$";

  /**
   * A curl wrapper that logs its arguments, since curl exits too quickly to be seen in /proc. Byte
   * 0 ends each argument, and byte 1 each call.
   */
  private static final String CURL_WRAPPER =
      """
      #!/bin/sh
      printf '%s\\0' "$@" >>"$MINOS_WATCHED.curl"
      printf '\\1' >>"$MINOS_WATCHED.curl"
      PATH=$MINOS_PATH exec curl "$@"
      """;

  /** Variables that shells and launchers set for themselves. */
  private static final String IGNORED_VARIABLES =
      "(?s)(_|(OLD)?PWD|SHLVL|PATH|(MINOS|NODE_CHANNEL|npm|_?PYENV|MAKE|CARGO)\\w*|MFLAGS|NODE|INIT_CWD|COLOR|EDITOR)=.*";

  /** Shells and their tools. The empty alternative matches a process that has just exited. */
  private static final String NON_SERVER_PROGRAMS = "|(ba|da)?sh|sleep|tail|tee|cat|sed|awk|grep";

  /** Matches what Minos puts in front of each command of a Procfile. */
  private static final String PROCFILE_PORT_PREFIX = "^export PORT=\\d+; ";

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration LATE_SERVER_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Startup counts as complete once no new port opens for this long. This also gives the first
   * server time to elect itself.
   */
  static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

  /** The time for a finished command, such as one that adds a member, to take effect. */
  private static final Duration PAUSE_AFTER_COMMAND = Duration.ofMillis(500);

  private final Path tempFolder = Folders.createTemporary("minos-init");
  private final List<StartedCommand> commands = new ArrayList<>();
  private final List<FileCallRecorder> recorders = new ArrayList<>();

  /**
   * A started command.
   *
   * @param guard the shell that runs {@link #GUARD_SCRIPT}
   * @param marker the value of MINOS_WATCHED in the environment of its processes, including
   *     daemons; also the path prefix of its temporary files
   */
  private record StartedCommand(String command, Process guard, String marker) {}

  /** Runs a command, and returns when its servers listen, or when it has ended. */
  void start(String command, Path folder) throws IOException, BadArguments {
    BadArguments.unless(
        Files.exists(Path.of("/proc/net/tcp")),
        "--start needs Linux; write the description by hand");
    boolean unusedIsExecutable =
        Files.writeString(tempFolder.resolve("curl"), CURL_WRAPPER).toFile().setExecutable(true);
    String marker = tempFolder.resolve(String.valueOf(commands.size())).toString();
    Path exitFile = Path.of(marker + ".exit");
    File log = new File(marker + ".log");
    String searchPath = System.getenv().getOrDefault("PATH", "");
    List<String> commandLine = List.of("sh", "-c", GUARD_SCRIPT, command, exitFile.toString());
    if (FileCallRecorder.canWatch(command)) {
      recorders.add(new FileCallRecorder(Path.of(marker + ".calls")));
      commandLine = recorders.getLast().wrap(commandLine);
    }
    Process guard =
        new LocalProgram(commandLine, folder, Map.of())
            .detached()
            .withEnvironment(
                Map.of(
                    "MINOS_WATCHED",
                    marker,
                    "MINOS_PATH",
                    searchPath,
                    "PATH",
                    tempFolder + ":" + searchPath))
            .withEnvironment(OrphanProcessKiller.markerVariables())
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(log)
            .start();
    StartedCommand started = new StartedCommand(command, guard, marker);
    commands.add(started);
    boolean unusedHasStarted =
        Polling.until(
            START_TIMEOUT, () -> !servers(started).isEmpty() || hasEnded(started, exitFile));
    boolean unusedIsSettled = Polling.until(START_TIMEOUT, () -> isSettledAfterPause(started));
    // A command that is still running has no exit file, and counts as successful.
    String exitCode = Files.exists(exitFile) ? Files.readString(exitFile).strip() : "0";
    BadArguments.unless(
        exitCode.equals("0"),
        "--start %s: exited with code %s: %s"
            .formatted(command, exitCode, CrashReasonFinder.reasonIn(readOrEmpty(log.toPath()))));
  }

  private static boolean hasEnded(StartedCommand started, Path exitFile) {
    return Files.exists(exitFile) && processes(started).isEmpty();
  }

  /**
   * Pauses, and returns whether the servers are unchanged and none of the command's processes is a
   * {@code sleep}, after which a script may start more servers.
   */
  private boolean isSettledAfterPause(StartedCommand started) throws IOException {
    List<WatchedServer> before = servers(started);
    boolean expectsNoMorePorts = processes(started).isEmpty() || hasOpenedAllPorts(started);
    Polling.pause(expectsNoMorePorts ? PAUSE_AFTER_COMMAND : QUIET_PERIOD);
    return before.equals(servers(started))
        && processes(started).stream().noneMatch(it -> readProcFile(it, "comm").equals("sleep\n"));
  }

  /**
   * Whether this command is not the first, and has opened as many ports as the first. If so, the
   * quiet period is skipped, because some stores elect a leader only if their servers start close
   * together, as they do when Minos starts them.
   */
  private boolean hasOpenedAllPorts(StartedCommand started) throws IOException {
    StartedCommand first = commands.getFirst();
    return !started.equals(first) && portCounts(started).equals(portCounts(first));
  }

  private static List<Integer> portCounts(StartedCommand started) throws IOException {
    return servers(started).stream().map(it -> it.ports().size()).toList();
  }

  /** Returns the servers in the order in which they started. */
  List<WatchedServer> servers() throws IOException, BadArguments {
    List<WatchedServer> all = new ArrayList<>();
    for (StartedCommand started : commands) {
      List<WatchedServer> commandServers = servers(started);
      for (WatchedServer server : commandServers) {
        // Some servers change their process title: Redis shows "redis-server *:6379".
        boolean isRetitled =
            server.commandLine().size() == 1 && server.commandLine().getFirst().contains(" ");
        BadArguments.unless(
            !isRetitled || commandServers.size() == 1,
            "'%s' hides its command line; give a --start for each server"
                .formatted(server.commandLine().getFirst()));
        List<String> commandLine = ServerCommand.stripProgramPath(server.commandLine());
        if (isRetitled) {
          commandLine =
              CommandSplitter.split(started.command().replaceFirst(PROCFILE_PORT_PREFIX, ""));
        } else if (commandServers.size() == 1) {
          commandLine = ServerCommand.preferUserCommand(started.command(), commandLine);
        }
        List<String> variables = isRetitled ? List.of() : server.variables();
        all.add(new WatchedServer(variables, commandLine, server.folder(), server.ports()));
      }
    }
    BadArguments.unless(
        !all.isEmpty(),
        "--start: no process of these commands listens on a TCP port; for containers, run init"
            + " without --start");
    return all;
  }

  private static List<WatchedServer> servers(StartedCommand started) throws IOException {
    List<WatchedServer> servers = new ArrayList<>();
    for (ProcessHandle process : processes(started)) {
      List<Integer> ports =
          List.copyOf(ConnectionOwners.listeningPorts(process.pid()).addressesByPort().keySet());
      // Skip workers that inherited the server's sockets. For "go run", use the parent, since the
      // binary is temporary.
      if (!ports.isEmpty() && servers.stream().noneMatch(it -> it.ports().equals(ports))) {
        Optional<ProcessHandle> goRun =
            process.parent().filter(it -> ServerCommand.isGoRun(commandLine(it)));
        servers.add(server(goRun.orElse(process), ports));
      }
    }
    return servers;
  }

  private static WatchedServer server(ProcessHandle process, List<Integer> ports)
      throws IOException {
    List<String> variables =
        Stream.of(readProcFile(process, "environ").split("\0"))
            .filter(it -> it.matches("(?s)\\w+=.*") && !it.matches(IGNORED_VARIABLES))
            .filter(it -> !isInheritedFromMinos(it))
            // Keep PORT only if the server listens on it.
            .filter(it ->
                !it.startsWith("PORT=") || it.matches(".*" + PlaceholderFinder.anyPortRegex(ports)))
            .sorted()
            .toList();
    Path folder = new File("/proc/" + process.pid() + "/cwd").getCanonicalFile().toPath();
    return new WatchedServer(variables, commandLine(process), folder, ports);
  }

  private static boolean isInheritedFromMinos(String assignment) {
    String[] nameAndValue = assignment.split("=", 2);
    return nameAndValue[1].equals(System.getenv(nameAndValue[0]));
  }

  private static List<String> commandLine(ProcessHandle process) {
    return List.of(readProcFile(process, "cmdline").split("\0"));
  }

  /**
   * Waits for servers that open their ports late, for example after loading or compiling.
   *
   * @return the names of programs that never listened, excluding a server's children
   */
  List<String> awaitLateServers() throws IOException {
    if (!nonListeningPrograms().isEmpty()) {
      boolean allListen =
          Polling.until(LATE_SERVER_TIMEOUT, () -> nonListeningPrograms().isEmpty());
      if (allListen) {
        Polling.pause(QUIET_PERIOD); // let them open their remaining ports
      }
    }
    return nonListeningPrograms();
  }

  private List<String> nonListeningPrograms() throws IOException {
    Set<ProcessHandle> serverProcesses = new HashSet<>();
    List<ProcessHandle> all = commands.stream().flatMap(it -> processes(it).stream()).toList();
    for (ProcessHandle process : all) {
      if (!ConnectionOwners.listeningPorts(process.pid()).addressesByPort().isEmpty()) {
        serverProcesses.add(process);
        process.descendants().forEach(serverProcesses::add);
      }
    }
    return all.stream()
        .filter(it -> !serverProcesses.contains(it) && it.children().findAny().isEmpty())
        .map(it -> readProcFile(it, "comm").strip())
        .filter(name -> !name.matches(NON_SERVER_PROGRAMS))
        .toList();
  }

  /** The arguments of each curl that the commands have run. */
  List<List<String>> curlCalls() {
    return commands.stream()
        .flatMap(it -> Stream.of(readOrEmpty(Path.of(it.marker() + ".curl")).split("\1")))
        .map(call -> List.of(call.split("\0")))
        .distinct()
        .toList();
  }

  /**
   * The finished commands that neither left a server running nor called curl, such as CLI client
   * calls.
   */
  List<String> setupCommands() {
    return commands.stream()
        .filter(it -> processes(it).isEmpty() && !Files.exists(Path.of(it.marker() + ".curl")))
        .map(StartedCommand::command)
        .toList();
  }

  /**
   * Discards the syncs and renames seen during startup, since they say nothing about client writes.
   */
  void clearStartupSyncs() {
    recorders.forEach(FileCallRecorder::keepOnlyOpens);
  }

  /** The recorded file accesses; empty if system calls cannot be watched. */
  List<FileCallRecorder.FileUse> fileUses() {
    return recorders.stream()
        .flatMap(it -> it.uses().stream())
        .filter(it -> !it.file().startsWith(tempFolder))
        .toList();
  }

  /** The files to which the commands redirect the output of their processes, also through tee. */
  Set<Path> outputFiles() throws IOException {
    Set<Path> files = new HashSet<>();
    for (StartedCommand started : commands) {
      for (ProcessHandle process : processes(started)) {
        boolean isTee = readProcFile(process, "comm").equals("tee\n");
        File[] descriptors =
            new File("/proc/" + process.pid() + "/fd")
                .listFiles((folder, number) -> isTee || number.matches("[12]"));
        for (File descriptor : Objects.requireNonNullElse(descriptors, new File[0])) {
          files.add(descriptor.getCanonicalFile().toPath());
        }
      }
    }
    return files;
  }

  /** The remote ports of the cluster's open connections. */
  Set<Integer> connectedPorts() throws IOException {
    return ConnectionOwners.remotePorts(
        commands.stream().flatMap(it -> processes(it).stream()).map(ProcessHandle::pid).toList());
  }

  /** The processes that are in a command's session or have its marker. */
  private static List<ProcessHandle> processes(StartedCommand started) {
    long session = started.guard().pid();
    // /proc/PID/stat reads "pid (name) state parent group session ..."; state Z is a zombie.
    String aliveInSessionRegex = "(?s).*\\) [^Z] \\d+ \\d+ " + session + " .*";
    return ProcessHandle.allProcesses()
        .filter(it -> it.pid() != session)
        .filter(it ->
            readProcFile(it, "stat").matches(aliveInSessionRegex)
                || readProcFile(it, "environ").contains("MINOS_WATCHED=" + started.marker() + "\0"))
        .sorted()
        .toList();
  }

  private static String readProcFile(ProcessHandle process, String file) {
    return readOrEmpty(Path.of("/proc", String.valueOf(process.pid()), file));
  }

  /** Reads a file; empty if it is missing. Files in /proc can vanish at any time. */
  static String readOrEmpty(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public void close() {
    for (StartedCommand started : commands) {
      // Repeat, since a script may restart a server.
      boolean unusedAreAllGone = Polling.until(QUIET_PERIOD, () -> killProcesses(started) == 0);
      started.guard().destroyForcibly();
    }
    recorders.forEach(FileCallRecorder::close);
    Folders.deleteTemporary(tempFolder);
  }

  /** Returns the number of killed processes. */
  private static int killProcesses(StartedCommand started) {
    return processes(started).stream().filter(ProcessHandle::destroyForcibly).toList().size();
  }
}
