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
import minos.cli.BadArguments;
import minos.host.cluster.ListeningPorts;
import minos.host.syscall.ProgramRecorder;
import minos.host.syscall.RecordedProgram;
import minos.host.syscall.RecordedProgram.Launch;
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

  /** Shells and their tools. The empty alternative matches a process that has just exited. */
  private static final String NON_SERVER_PROGRAMS = "|(ba|da)?sh|sleep|tail|tee|cat|sed|awk|grep";

  /** Matches what Minos puts in front of each command of a Procfile. */
  private static final String PROCFILE_PORT_PREFIX = "^export PORT=\\d+; ";

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  /**
   * Startup counts as complete once no new port opens for this long. This also gives the first
   * server time to elect itself.
   */
  static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

  /** The time for a finished command, such as one that adds a member, to take effect. */
  private static final Duration PAUSE_AFTER_COMMAND = Duration.ofMillis(500);

  private final Path tempFolder = Folders.createTemporary("minos-init");
  private final List<StartedCommand> commands = new ArrayList<>();

  /**
   * A started command.
   *
   * @param guard the shell that runs {@link #GUARD_SCRIPT}
   * @param marker the value of MINOS_WATCHED in the environment of its processes, including
   *     daemons; also the path prefix of its temporary files
   * @param recorder empty if system calls cannot be watched
   */
  private record StartedCommand(
      String command,
      Path project,
      Process guard,
      String marker,
      Optional<ProgramRecorder> recorder) {
    List<RecordedProgram> programs() {
      return recorder.map(ProgramRecorder::programs).orElse(List.of());
    }

    Optional<RecordedProgram> programOf(ProcessHandle process) {
      return recorder.flatMap(it -> it.programOf(process.pid()));
    }
  }

  /** Runs a command, and returns when its servers listen, or when it has ended. */
  void start(String command, Path folder) throws IOException, BadArguments {
    BadArguments.unless(
        Files.exists(Path.of("/proc/net/tcp")),
        "--start needs Linux; write the description by hand");
    String marker = tempFolder.resolve(String.valueOf(commands.size())).toString();
    Path exitFile = Path.of(marker + ".exit");
    File log = new File(marker + ".log");
    List<String> commandLine = List.of("sh", "-c", GUARD_SCRIPT, command, exitFile.toString());
    Optional<ProgramRecorder> recorder = Optional.empty();
    if (ProgramRecorder.canWatch(command)) {
      recorder = Optional.of(new ProgramRecorder(Path.of(marker + ".calls")));
      commandLine = recorder.get().wrap(commandLine);
    }
    Process guard =
        new LocalProgram(commandLine, folder, Map.of())
            .detached()
            .withEnvironment(Map.of("MINOS_WATCHED", marker))
            .withEnvironment(OrphanProcessKiller.markerVariables())
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(log)
            .start();
    StartedCommand started = new StartedCommand(command, folder, guard, marker, recorder);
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
   * Returns whether the command is at rest for a whole pause: its servers stay the same, and its
   * script starts no program.
   */
  private boolean isSettledAfterPause(StartedCommand started) throws IOException {
    if (isBusy(started)) {
      return false;
    }
    List<WatchedServer> servers = servers(started);
    long programCount = scriptProgramCount(started, servers);
    boolean expectsNoMorePorts = processes(started).isEmpty() || hasOpenedAllPorts(started);
    Polling.pause(expectsNoMorePorts ? PAUSE_AFTER_COMMAND : QUIET_PERIOD);
    return !isBusy(started)
        && servers.equals(servers(started))
        && programCount == scriptProgramCount(started, servers);
  }

  /** Whether it runs a step, a server that is still loading, or a sleep that may precede those. */
  private static boolean isBusy(StartedCommand started) throws IOException {
    List<ProcessHandle> processes = processes(started);
    return processes.stream().anyMatch(it -> readProcFile(it, "comm").equals("sleep\n"))
        || !nonListeningPrograms(processes).isEmpty();
  }

  private static long scriptProgramCount(StartedCommand started, List<WatchedServer> servers) {
    List<RecordedProgram> serverPrograms =
        servers.stream().flatMap(it -> it.recording().stream()).toList();
    return started.programs().stream()
        .filter(it -> serverPrograms.stream().noneMatch(it::descendsFrom))
        .count();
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
        // Without a recording, Minos sees only the title that a server has given itself, such as
        // "redis-server *:6379".
        boolean isRetitled =
            server.commandLine().size() == 1 && server.commandLine().getFirst().contains(" ");
        BadArguments.unless(
            !isRetitled || commandServers.size() == 1,
            "'%s' hides its command line; give a --start for each server"
                .formatted(server.commandLine().getFirst()));
        List<String> commandLine = server.commandLine();
        if (isRetitled) {
          commandLine =
              CommandSplitter.split(started.command().replaceFirst(PROCFILE_PORT_PREFIX, ""));
        } else if (commandServers.size() == 1) {
          commandLine = ServerCommand.preferUserCommand(started.command(), commandLine);
        }
        List<String> variables = isRetitled ? List.of() : server.variables();
        all.add(
            new WatchedServer(
                variables, commandLine, server.folder(), server.ports(), server.recording()));
      }
    }
    Set<Integer> ports = new HashSet<>();
    for (int port : all.stream().flatMap(it -> it.ports().stream()).toList()) {
      BadArguments.unless(
          ports.add(port),
          "--start: several servers listen on port %d; init needs a different port for each, on 127.0.0.1"
              .formatted(port));
    }
    BadArguments.unless(
        !all.isEmpty(),
        "--start: no process of these commands listens on a TCP port; for containers, run init"
            + " without --start");
    return all;
  }

  private static List<WatchedServer> servers(StartedCommand started) throws IOException {
    List<WatchedServer> servers = new ArrayList<>();
    Set<ListeningPorts> knownSockets = new HashSet<>();
    for (ProcessHandle process : processes(started)) {
      ListeningPorts listening = ConnectionOwners.listeningPorts(process.pid());
      List<Integer> ports = List.copyOf(listening.addressesByPort().keySet());
      // Skip workers that inherited the server's sockets. For "go run", use the parent, since the
      // binary is temporary.
      if (!ports.isEmpty() && knownSockets.add(listening)) {
        Optional<ProcessHandle> goRun =
            process.parent().filter(it -> ServerCommand.isGoRun(commandLine(it)));
        Optional<RecordedProgram> recording = started.programOf(process);
        try {
          Launch launch =
              goRun.isEmpty() && recording.isPresent()
                  ? ServerCommand.launchOf(recording.get(), started.project())
                  : Launch.of(goRun.orElse(process).pid());
          servers.add(
              new WatchedServer(
                  ServerCommand.variables(launch, ports),
                  ServerCommand.commandLine(launch),
                  launch.folder(),
                  ports,
                  recording));
        } catch (IOException e) {
          // The process has just exited.
        }
      }
    }
    return servers.stream()
        .filter(
            it -> servers.stream().noneMatch(other -> other.launcherStarts(it, started.project())))
        .toList();
  }

  private static List<String> commandLine(ProcessHandle process) {
    return List.of(readProcFile(process, "cmdline").split("\0"));
  }

  /** The names of the running programs that do not listen, excluding a server's children. */
  List<String> nonListeningPrograms() throws IOException {
    return nonListeningPrograms(commands.stream().flatMap(it -> processes(it).stream()).toList());
  }

  private static List<String> nonListeningPrograms(List<ProcessHandle> all) throws IOException {
    Set<ProcessHandle> serverProcesses = new HashSet<>();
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

  /** The recorded programs, in the order in which they started. */
  List<RecordedProgram> programs() {
    return commands.stream().flatMap(it -> it.programs().stream()).toList();
  }

  /**
   * What has run besides the servers, in order: the programs that have talked to them, or else a
   * whole command that has ended, such as a pipe into a client.
   */
  List<WatchedStep> steps(List<WatchedServer> servers, Path project) {
    List<WatchedStep> steps = new ArrayList<>();
    for (StartedCommand started : commands) {
      List<WatchedStep> recorded =
          started.programs().stream()
              .flatMap(it -> WatchedStep.of(it, programs(), servers, project).stream())
              .toList();
      boolean canRepeatPrograms =
          !recorded.isEmpty() && recorded.stream().allMatch(it -> it.obstacle().isEmpty());
      Optional<WatchedStep> wholeCommand = Optional.empty();
      if (!canRepeatPrograms && processes(started).isEmpty()) {
        String output = readOrEmpty(Path.of(started.marker() + ".log"));
        wholeCommand = WatchedStep.of(started.command(), output, servers);
      }
      steps.addAll(wholeCommand.map(List::of).orElse(recorded));
    }
    return steps;
  }

  /**
   * Discards the syncs and renames seen during startup, since they say nothing about client writes.
   */
  void clearStartupSyncs() {
    programs().forEach(RecordedProgram::keepOnlyOpens);
  }

  /** The recorded file accesses; empty if system calls cannot be watched. */
  List<RecordedProgram.FileUse> fileUses() {
    return programs().stream()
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
      started.recorder().ifPresent(ProgramRecorder::close);
    }
    Folders.deleteTemporary(tempFolder);
  }

  /** Returns the number of killed processes. */
  private static int killProcesses(StartedCommand started) {
    return processes(started).stream().filter(ProcessHandle::destroyForcibly).toList().size();
  }
}
