package minos.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ProcFolder;
import minos.local.ProcessGroups;
import minos.local.ScriptInterpreter;
import minos.time.Polling;
import minos.time.RealTime;

/**
 * A process of the user's program with all its descendants, so that a wrapper script and what it
 * starts are killed and paused together.
 */
public final class ProcessTree {
  private static final Duration KILL_LIMIT = Duration.ofSeconds(5);

  /**
   * The time limit for a graceful stop, in which stores may transfer leadership or write their
   * data.
   */
  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

  private static final Duration EXIT_CODE_LIMIT = Duration.ofSeconds(1);

  private static final long RECENT_NANOS = 1_000_000_000;

  private final Process process;
  private final RealTime clock = new RealTime();
  private volatile List<Long> recent = List.of();
  private volatile long recentUntil;

  private final Path proc;
  private final CompletableFuture<Long> exitNanos;
  private CompletableFuture<Boolean> hasCore = CompletableFuture.completedFuture(false);
  private volatile boolean wasSentStop;

  /**
   * @param proc where Linux has /proc
   */
  ProcessTree(Process process, Path proc) {
    this.proc = proc;
    this.process = process;
    this.exitNanos = process.onExit().thenApply(ended -> RealTime.systemNanos());
  }

  /**
   * @param outputFiles files to which its standard error is appended
   * @param silent whether its standard output goes there, too; otherwise {@link #output} must be
   *     read
   * @throws IOException if the program does not exist or cannot be started
   */
  public static ProcessTree start(
      LocalProgram command, ProgramOutput outputFiles, String node, boolean silent)
      throws IOException {
    LocalProgram labelled =
        command
            .with(OrphanProcessKiller.labels())
            .with(CleanupWatchdog.labels(outputFiles.folder()));
    Redirect errors = Redirect.appendTo(outputFiles.file(node, ProgramOutput.ERRORS).toFile());
    // A full pipe that nobody reads would block it.
    Redirect output =
        silent
            ? Redirect.appendTo(outputFiles.file(node, ProgramOutput.OUTPUT).toFile())
            : Redirect.PIPE;
    try {
      return new ProcessTree(
          ProcessGroups.start(labelled, it -> it.redirectError(errors).redirectOutput(output)),
          ProcFolder.PATH);
    } catch (IOException e) {
      throw ScriptInterpreter.missing(command).map(why -> new IOException(why, e)).orElse(e);
    }
  }

  /** Starts a server so that a crash or a hang leaves its stacks. */
  public static ProcessTree startServer(
      LocalProgram command, ProgramOutput outputFiles, String node) throws IOException {
    ProcessTree server =
        start(DiagnosticEnvironment.of(command, outputFiles, node), outputFiles, node, true);
    server.hasCore = CoreDumps.collect(server.process, command.folder(), outputFiles.core(node));
    return server;
  }

  /** Whether the first process has ended, and {@link ProgramOutput#core} is its core dump. */
  boolean hasLeftCore() {
    return !process.isAlive() && hasCore.join();
  }

  /** When the first process ended, by {@link RealTime#systemNanos}. */
  long exitNanos() {
    return exitNanos.getNow(RealTime.systemNanos());
  }

  public InputStream output() {
    return process.getInputStream();
  }

  public OutputStream input() {
    return process.getOutputStream();
  }

  /** Kills all processes (SIGKILL) and waits for their end. */
  void kill() throws FaultNotInjected {
    destroy();
    awaitEnd("SIGKILL", KILL_LIMIT);
  }

  /** Kills all processes without waiting; parents first, so that none sees its child end. */
  public void destroy() {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * Stops all processes (SIGTERM) and waits for their end. The first one gets the chance to stop
   * the others itself; a wrapper such as {@code go run} or a shell leaves them behind.
   */
  void stop() throws FaultNotInjected {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroy();
    awaitEnd("SIGTERM", STOP_LIMIT);
    descendants.forEach(ProcessHandle::destroy);
    // An orphan that nobody reaps stays alive as a zombie, which has no command.
    if (!Polling.until(
        STOP_LIMIT, () -> descendants.stream().allMatch(it -> it.info().command().isEmpty()))) {
      descendants.forEach(ProcessHandle::destroyForcibly);
      throw new FaultNotInjected(
          "a child of process %d is still running %d s after SIGTERM"
              .formatted(process.pid(), STOP_LIMIT.toSeconds()));
    }
  }

  private void awaitEnd(String signal, Duration limit) throws FaultNotInjected {
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new FaultNotInjected(
            "process %d is still running %d s after %s"
                .formatted(process.pid(), limit.toSeconds(), signal));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted", e);
    }
  }

  /**
   * Sends a signal to all processes. It comes first, since it may start and end others all the time
   * until it is stopped.
   */
  void signal(String name) throws FaultNotInjected {
    signal(name, List.of(process.toHandle()));
    wasSentStop = name.equals("STOP");
    List<ProcessHandle> descendants = process.descendants().toList();
    if (!descendants.isEmpty()) {
      signal(name, descendants);
    }
  }

  private static void signal(String name, List<ProcessHandle> processes) throws FaultNotInjected {
    LocalProgram kill =
        LocalProgram.of("kill", "-" + name)
            .and(processes.stream().map(process -> String.valueOf(process.pid())).toList());
    CommandResult result = kill.run(KILL_LIMIT);
    // The others got the signal even if some have ended by now.
    if (!result.succeeded() && processes.stream().allMatch(ProcessHandle::isAlive)) {
      throw new FaultNotInjected(String.join(" ", kill.words()) + " " + result.failure());
    }
  }

  /** The command line of the first process, according to the operating system. */
  String commandLine() {
    return process.info().commandLine().orElse("");
  }

  /** The ids of the running processes. */
  public List<Long> processes() {
    return Stream.concat(process.descendants(), Stream.of(process.toHandle()))
        .filter(ProcessHandle::isAlive)
        .map(ProcessHandle::pid)
        .toList();
  }

  /**
   * The same as of up to a second ago, for frequent callers: each search reads all processes of the
   * machine.
   */
  List<Long> recentProcesses() {
    long age = clock.nanos();
    if (age >= recentUntil) {
      recent = processes();
      recentUntil = age + Math.min(age, RECENT_NANOS); // a wrapper script starts its server early
    }
    return process.isAlive() ? recent : List.of();
  }

  /** The state of the first process, according to the operating system. */
  public Node.State state() {
    if (!process.isAlive()) {
      return Node.State.GONE;
    }
    return isStopped() ? Node.State.PAUSED : Node.State.RUNNING;
  }

  /** Whether it needs SIGCONT, even if the system does not show that it has stopped. */
  boolean mayBeStopped() {
    return process.isAlive() && (wasSentStop || isStopped());
  }

  private boolean isStopped() {
    String pid = String.valueOf(process.pid());
    if (!Files.exists(proc.resolve("self/stat"))) {
      // The state is polled all the time, and starting ps is too slow for that.
      return wasSentStop
          && LocalProgram.of("ps", "-o", "state=", "-p", pid)
              .run(KILL_LIMIT)
              .output()
              .strip()
              .startsWith("T");
    }
    try {
      String line = Files.readString(proc.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
      // The program's name comes first, in parentheses, and may contain anything.
      return line.startsWith(" T", line.lastIndexOf(')') + 1);
    } catch (IOException e) {
      return false;
    }
  }

  /** Like {@link #fate()}, for a program that has closed its output and is about to exit. */
  String awaitFate() {
    try {
      process.waitFor(EXIT_CODE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return fate();
  }

  /** Whether the first process is running, or its exit code, in words. */
  String fate() {
    return process.isAlive() ? "is still running" : "exited with code " + process.exitValue();
  }

  boolean hasSucceeded() {
    return !process.isAlive() && process.exitValue() == 0;
  }
}
