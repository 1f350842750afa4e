package minos.app.init.watch;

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
 * Runs the user's commands, finds their servers in Linux's /proc, and ends all that they have
 * started.
 */
final class WatchedCluster implements AutoCloseable {
  /** Runs a command; kills its process group when Minos closes the input, or dies. */
  private static final String GUARD =
      "(bash -c \"$0\" </dev/null; echo $? >\"$1\") & read _; kill -9 -$$";

  /** Stands in for curl, whose process ends too soon to be seen, and records its arguments. */
  private static final String CURL =
      """
      #!/bin/sh
      printf '%s\\0' "$@" >>"$MINOS_WATCHED.curl"
      printf '\\1' >>"$MINOS_WATCHED.curl"
      PATH=$MINOS_PATH exec curl "$@"
      """;

  /** Variables that shells and launchers set for themselves. */
  private static final String NOISE =
      "(?s)(_|(OLD)?PWD|SHLVL|PATH|(MINOS|NODE_CHANNEL|npm|_?PYENV|MAKE|CARGO)\\w*|MFLAGS|NODE|INIT_CWD|COLOR|EDITOR)=.*";

  private static final String NO_SERVERS = "|(ba|da)?sh|sleep|tail|tee|cat|sed|awk|grep";

  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final Duration LATE_LIMIT = Duration.ofSeconds(30);

  /**
   * Without a new port for this long, a start is complete, and a first server has elected itself.
   */
  static final Duration QUIET = Duration.ofSeconds(3);

  /** Lets a join take effect, whose command has ended. */
  private static final Duration AFTER_STEP = Duration.ofMillis(500);

  private final Path scratch = Folders.createTemporary("minos-init");
  private final List<Started> commands = new ArrayList<>();
  private final List<FileCallRecorder> recorders = new ArrayList<>();

  /**
   * @param label marks its processes, also those that become daemons; the stem of its files
   */
  private record Started(String command, Process guard, String label) {}

  /** Returns when the servers of the command listen, or when it has ended. */
  void start(String command, Path folder) throws IOException, BadArguments {
    BadArguments.unless(
        Files.exists(Path.of("/proc/net/tcp")),
        "--start needs Linux; write the description by hand");
    boolean unused = Files.writeString(scratch.resolve("curl"), CURL).toFile().setExecutable(true);
    String label = scratch.resolve(String.valueOf(commands.size())).toString();
    Path exit = Path.of(label + ".exit");
    File log = new File(label + ".log");
    String path = System.getenv().getOrDefault("PATH", "");
    List<String> words = List.of("sh", "-c", GUARD, command, exit.toString());
    if (FileCallRecorder.canWatch(command)) {
      recorders.add(new FileCallRecorder(Path.of(label + ".calls")));
      words = recorders.getLast().around(words);
    }
    Process guard =
        new LocalProgram(words, folder, Map.of())
            .detached()
            .with(Map.of("MINOS_WATCHED", label, "MINOS_PATH", path, "PATH", scratch + ":" + path))
            .with(OrphanProcessKiller.labels())
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(log)
            .start();
    Started started = new Started(command, guard, label);
    commands.add(started);
    unused =
        Polling.until(
            START_LIMIT,
            () ->
                !servers(started).isEmpty()
                    || (Files.exists(exit) && processes(started).isEmpty()));
    unused =
        Polling.until(
            START_LIMIT,
            () -> {
              List<WatchedServer> before = servers(started);
              Polling.pause(
                  processes(started).isEmpty() || isLikeFirst(started) ? AFTER_STEP : QUIET);
              return before.equals(servers(started))
                  && processes(started).stream()
                      .noneMatch(it -> read(it, "comm").equals("sleep\n"));
            });
    String code = Files.exists(exit) ? Files.readString(exit).strip() : "0";
    BadArguments.unless(
        code.equals("0"),
        "--start %s: exited with code %s: %s"
            .formatted(command, code, CrashReasonFinder.in(text(log.toPath()))));
  }

  /** Further servers start almost together, as in a run; some stores elect no leader otherwise. */
  private boolean isLikeFirst(Started started) throws IOException {
    Started first = commands.getFirst();
    return !started.equals(first) && portCounts(started).equals(portCounts(first));
  }

  private static List<Integer> portCounts(Started started) throws IOException {
    return servers(started).stream().map(it -> it.ports().size()).toList();
  }

  /** In the order of their starts. */
  List<WatchedServer> servers() throws IOException, BadArguments {
    List<WatchedServer> all = new ArrayList<>();
    for (Started started : commands) {
      List<WatchedServer> own = servers(started);
      for (WatchedServer server : own) {
        // Such as Redis, which shows "redis-server *:6379".
        boolean isRetitled = server.words().size() == 1 && server.words().getFirst().contains(" ");
        BadArguments.unless(
            !isRetitled || own.size() == 1,
            "'%s' hides its command line; give a --start for each server"
                .formatted(server.words().getFirst()));
        List<String> words = ServerCommand.withProgramByName(server.words());
        if (isRetitled) {
          words = CommandSplitter.of(started.command().replaceFirst("^export PORT=\\d+; ", ""));
        } else if (own.size() == 1) {
          words = ServerCommand.preferringTyped(started.command(), words);
        }
        List<String> variables = isRetitled ? List.of() : server.variables();
        all.add(new WatchedServer(variables, words, server.folder(), server.ports()));
      }
    }
    BadArguments.unless(
        !all.isEmpty(),
        "--start: no process of these commands listens on a TCP port; for containers, run init"
            + " without --start");
    return all;
  }

  private static List<WatchedServer> servers(Started started) throws IOException {
    List<WatchedServer> servers = new ArrayList<>();
    for (ProcessHandle process : processes(started)) {
      List<Integer> ports =
          List.copyOf(ConnectionOwners.listening(process.pid()).addresses().keySet());
      // Workers inherit the sockets of their server, and the program of "go run" is temporary.
      if (!ports.isEmpty() && servers.stream().noneMatch(it -> it.ports().equals(ports))) {
        Optional<ProcessHandle> goRun =
            process.parent().filter(it -> ServerCommand.isGoRun(words(it)));
        servers.add(server(goRun.orElse(process), ports));
      }
    }
    return servers;
  }

  private static WatchedServer server(ProcessHandle process, List<Integer> ports)
      throws IOException {
    List<String> variables =
        Stream.of(read(process, "environ").split("\0"))
            .filter(it -> it.matches("(?s)\\w+=.*") && !it.matches(NOISE))
            .filter(it -> !it.split("=", 2)[1].equals(System.getenv(it.split("=", 2)[0])))
            .filter(
                it -> !it.startsWith("PORT=") || it.matches(".*" + PlaceholderFinder.anyOf(ports)))
            .sorted()
            .toList();
    Path folder = new File("/proc/" + process.pid() + "/cwd").getCanonicalFile().toPath();
    return new WatchedServer(variables, words(process), folder, ports);
  }

  private static List<String> words(ProcessHandle process) {
    return List.of(read(process, "cmdline").split("\0"));
  }

  /**
   * Waits for servers that listen late, as one that loads or compiles does.
   *
   * @return the programs that still neither listen nor belong to a server
   */
  List<String> awaitLateServers() throws IOException {
    if (!silentPrograms().isEmpty()
        && Polling.until(LATE_LIMIT, () -> silentPrograms().isEmpty())) {
      Polling.pause(QUIET); // for their further ports
    }
    return silentPrograms();
  }

  private List<String> silentPrograms() throws IOException {
    Set<ProcessHandle> ofServers = new HashSet<>();
    List<ProcessHandle> all = commands.stream().flatMap(it -> processes(it).stream()).toList();
    for (ProcessHandle process : all) {
      if (!ConnectionOwners.listening(process.pid()).addresses().isEmpty()) {
        ofServers.add(process);
        process.descendants().forEach(ofServers::add);
      }
    }
    return all.stream()
        .filter(it -> !ofServers.contains(it) && it.children().findAny().isEmpty())
        .map(it -> read(it, "comm").strip())
        .filter(name -> !name.matches(NO_SERVERS))
        .toList();
  }

  /** The arguments of each curl that the commands have run. */
  List<List<String>> curls() {
    return commands.stream()
        .flatMap(it -> Stream.of(text(Path.of(it.label() + ".curl")).split("\1")))
        .map(call -> List.of(call.split("\0")))
        .distinct()
        .toList();
  }

  /** The commands that have ended without a server or a curl, such as a store's own client. */
  List<String> steps() {
    return commands.stream()
        .filter(it -> processes(it).isEmpty() && !Files.exists(Path.of(it.label() + ".curl")))
        .map(Started::command)
        .toList();
  }

  /** What a start syncs and renames does not show where changes go. */
  void beginWrites() {
    recorders.forEach(FileCallRecorder::keepOnlyOpens);
  }

  /** Empty where system calls cannot be watched. */
  List<FileCallRecorder.FileUse> fileUses() {
    return recorders.stream()
        .flatMap(it -> it.uses().stream())
        .filter(it -> !it.file().startsWith(scratch))
        .toList();
  }

  /** The ports to which its processes are connected. */
  Set<Integer> connectedPorts() throws IOException {
    return ConnectionOwners.remotePorts(
        commands.stream().flatMap(it -> processes(it).stream()).map(ProcessHandle::pid).toList());
  }

  /** Those in the session of a command, or with its label. */
  private static List<ProcessHandle> processes(Started started) {
    long session = started.guard().pid();
    return ProcessHandle.allProcesses()
        .filter(it -> it.pid() != session)
        .filter(it ->
            read(it, "stat").matches("(?s).*\\) [^Z] \\d+ \\d+ " + session + " .*")
                || read(it, "environ").contains("MINOS_WATCHED=" + started.label() + "\0"))
        .sorted()
        .toList();
  }

  private static String read(ProcessHandle process, String file) {
    return text(Path.of("/proc", String.valueOf(process.pid()), file));
  }

  /** Empty if the file is gone, as those of a process may be at any time. */
  static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public void close() {
    for (Started started : commands) {
      // Until none is left, since a script may start a server again.
      boolean unused =
          Polling.until(
              QUIET,
              () ->
                  processes(started).stream()
                      .filter(ProcessHandle::destroyForcibly)
                      .toList()
                      .isEmpty());
      started.guard().destroyForcibly();
    }
    recorders.forEach(FileCallRecorder::close);
    Folders.deleteTemporary(scratch);
  }
}
