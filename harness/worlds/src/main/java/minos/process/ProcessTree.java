package minos.process;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import minos.cluster.AssertionFiles;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ProcFolder;
import minos.local.ProcessGroups;
import minos.local.ScriptInterpreter;
import minos.text.BundledText;
import minos.time.Polling;
import minos.time.RealTime;

/**
 * A user program's process and all its descendants. A wrapper script and its children are thus
 * killed and paused together.
 */
public final class ProcessTree {
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The time limit for a graceful stop, in which stores may transfer leadership or write their
   * data.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration EXIT_CODE_TIMEOUT = Duration.ofSeconds(1);

  private static final long PID_CACHE_NANOS = 1_000_000_000;

  private final Process process;
  private final RealTime clockSinceStart = new RealTime();
  private volatile List<Long> cachedPids = List.of();
  private volatile long cacheExpiryAgeNanos;

  private final Path procFolder;
  private final CompletableFuture<Long> exitTimeNanos;
  private CompletableFuture<Boolean> hasCollectedCore = CompletableFuture.completedFuture(false);
  private volatile boolean sentSigstop;

  /**
   * Wraps a running process.
   *
   * @param procFolder the path of /proc
   */
  ProcessTree(Process process, Path procFolder) {
    this.procFolder = procFolder;
    this.process = process;
    this.exitTimeNanos = process.onExit().thenApply(ended -> RealTime.systemNanos());
  }

  /**
   * Starts a program.
   *
   * @param outputFiles receives the program's stderr
   * @param logsStdout whether to log stdout too; if false, the caller must read {@link #stdout}
   * @throws IOException if the program does not exist or cannot be started
   */
  public static ProcessTree start(
      LocalProgram command, ProgramOutput outputFiles, String node, boolean logsStdout)
      throws IOException {
    LocalProgram markedCommand =
        command
            .withEnvironment(OrphanProcessKiller.markerVariables())
            .withEnvironment(CleanupWatchdog.markerVariables(outputFiles.folder()));
    Redirect errors = Redirect.appendTo(outputFiles.file(node, ProgramOutput.STDERR).toFile());
    // An unread pipe would fill up and block the program.
    Redirect output =
        logsStdout
            ? Redirect.appendTo(outputFiles.file(node, ProgramOutput.STDOUT).toFile())
            : Redirect.PIPE;
    try {
      return new ProcessTree(
          ProcessGroups.start(markedCommand, it -> it.redirectError(errors).redirectOutput(output)),
          ProcFolder.PATH);
    } catch (IOException e) {
      throw ScriptInterpreter.describeMissingInterpreter(command)
          .map(why -> new IOException(why, e))
          .orElse(e);
    }
  }

  /** Starts a server with stack and core dumps enabled. */
  public static ProcessTree startServer(
      LocalProgram command, ProgramOutput outputFiles, String node) throws IOException {
    ProcessTree server =
        start(
            DiagnosticEnvironment.addTo(command, outputFiles, node),
            outputFiles,
            node,
            /* logsStdout= */ true);
    server.hasCollectedCore =
        CoreDumps.collect(server.process, command.folder(), outputFiles.coreFile(node));
    return server;
  }

  /** Whether the root process has exited and dumped core to {@link ProgramOutput#coreFile}. */
  boolean hasCoreDump() {
    return !process.isAlive() && hasCollectedCore.join();
  }

  /** When the root process exited, by {@link RealTime#systemNanos}. */
  long exitTimeNanos() {
    return exitTimeNanos.getNow(RealTime.systemNanos());
  }

  public InputStream stdout() {
    return process.getInputStream();
  }

  public OutputStream stdin() {
    return process.getOutputStream();
  }

  /** Kills all processes (SIGKILL) and waits for their end. */
  void kill() throws FaultNotInjected {
    destroy();
    awaitExit("SIGKILL", KILL_TIMEOUT);
  }

  /**
   * Kills all processes without waiting. Parents go first, so they cannot react to a child's exit.
   */
  public void destroy() {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * Sends SIGTERM to the root and waits, so that it can stop its children. Then stops the
   * descendants, which wrappers such as {@code go run} or a shell leave running.
   */
  void stop() throws FaultNotInjected {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroy();
    awaitExit("SIGTERM", STOP_TIMEOUT);
    descendants.forEach(ProcessHandle::destroy);
    if (!Polling.until(STOP_TIMEOUT, () -> descendants.stream().allMatch(ProcessTree::hasExited))) {
      descendants.forEach(ProcessHandle::destroyForcibly);
      throw new FaultNotInjected(
          "a child of process %d is still running %d s after SIGTERM"
              .formatted(process.pid(), STOP_TIMEOUT.toSeconds()));
    }
  }

  /** Avoids {@code isAlive}, which is true for an unreaped zombie; a zombie has no command. */
  private static boolean hasExited(ProcessHandle handle) {
    return handle.info().command().isEmpty();
  }

  private void awaitExit(String signal, Duration timeout) throws FaultNotInjected {
    try {
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new FaultNotInjected(
            "process %d is still running %d s after %s"
                .formatted(process.pid(), timeout.toSeconds(), signal));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted", e);
    }
  }

  /** Signals all processes, root first. A running root could otherwise keep spawning children. */
  void signal(String signalName) throws FaultNotInjected {
    signal(signalName, List.of(process.toHandle()));
    sentSigstop = signalName.equals("STOP");
    List<ProcessHandle> descendants = process.descendants().toList();
    if (!descendants.isEmpty()) {
      signal(signalName, descendants);
    }
  }

  private static void signal(String signalName, List<ProcessHandle> processes)
      throws FaultNotInjected {
    LocalProgram kill =
        LocalProgram.of("kill", "-" + signalName)
            .withArguments(
                processes.stream().map(process -> String.valueOf(process.pid())).toList());
    CommandResult result = kill.run(KILL_TIMEOUT);
    // kill fails if any process has exited, but still signals the rest.
    if (!result.succeeded() && processes.stream().allMatch(ProcessHandle::isAlive)) {
      throw new FaultNotInjected(
          String.join(" ", kill.commandLine()) + " " + result.failureMessage());
    }
  }

  /** The command line of the root process, according to the operating system. */
  String commandLine() {
    return process.info().commandLine().orElse("");
  }

  /** The ids of the running processes. */
  public List<Long> pids() {
    try {
      List<Long> pids = new ArrayList<>();
      if (process.isAlive()) {
        addTree(process.pid(), pids);
      }
      return List.copyOf(pids);
    } catch (IOException e) {
      return Stream.concat(process.descendants(), Stream.of(process.toHandle()))
          .filter(ProcessHandle::isAlive)
          .map(ProcessHandle::pid)
          .toList();
    }
  }

  /**
   * Follows Linux's lists of children, which spares a scan of the whole process table.
   *
   * @throws IOException if there are no such lists, or if a process or thread has just ended. A
   *     list can omit the child that follows such a one
   */
  private void addTree(long pid, List<Long> pids) throws IOException {
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(procFolder.resolve(pid + "/task"))) {
      for (Path thread : threads) {
        for (String child : Files.readString(thread.resolve("children")).split(" ", -1)) {
          if (!child.isEmpty()) {
            addTree(Long.parseLong(child), pids);
          }
        }
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    pids.add(pid);
  }

  /**
   * Like {@link #pids}, but cached for up to a second, because a lookup reads a file per thread.
   */
  List<Long> cachedPids() {
    long ageNanos = clockSinceStart.nanos();
    if (ageNanos >= cacheExpiryAgeNanos) {
      cachedPids = pids();
      // The cache expires sooner while the process is young, since wrappers spawn children then.
      cacheExpiryAgeNanos = ageNanos + Math.min(ageNanos, PID_CACHE_NANOS);
    }
    return process.isAlive() ? cachedPids : List.of();
  }

  /** The state of the root process, according to the operating system. */
  public Node.State state() {
    if (!process.isAlive()) {
      return Node.State.GONE;
    }
    return isStopped() ? Node.State.PAUSED : Node.State.RUNNING;
  }

  /** Whether the process may need SIGCONT: it is stopped, or it was sent SIGSTOP. */
  boolean mayBeStopped() {
    return process.isAlive() && (sentSigstop || isStopped());
  }

  private boolean isStopped() {
    String pid = String.valueOf(process.pid());
    boolean hasProcFs = Files.exists(procFolder.resolve("self/stat"));
    if (!hasProcFs) {
      // Run ps only after a SIGSTOP; it is too slow for constant polling.
      return sentSigstop
          && LocalProgram.of("ps", "-o", "state=", "-p", pid)
              .run(KILL_TIMEOUT)
              .output()
              .strip()
              .startsWith("T");
    }
    try {
      String line =
          Files.readString(procFolder.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
      // As in "42 (name) T ...", where T means stopped. The name may contain parentheses too.
      return line.startsWith(" T", line.lastIndexOf(')') + 1);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Like {@link #describeStatus()}, for a program that has closed its output and is about to exit.
   */
  String awaitExitStatus() {
    try {
      process.waitFor(EXIT_CODE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return describeStatus();
  }

  /** Describes the root process: still running, or its exit code. */
  String describeStatus() {
    return process.isAlive() ? "is still running" : "exited with code " + process.exitValue();
  }

  boolean exitedCleanly() {
    return !process.isAlive() && process.exitValue() == 0;
  }

  /**
   * Sets environment variables that make runtimes print stacks and assertions. Keeps user values.
   */
  private static final class DiagnosticEnvironment {
    /** Python imports this file at startup; it prints the stacks on SIGQUIT and fatal signals. */
    private static final String PYTHON_HOOK = "sitecustomize.py";

    private DiagnosticEnvironment() {}

    static LocalProgram addTo(LocalProgram server, ProgramOutput output, String node)
        throws IOException {
      Map<String, String> userVariables = new HashMap<>(System.getenv());
      userVariables.putAll(server.environment());
      Map<String, String> addedVariables =
          new HashMap<>(Map.of("RUST_BACKTRACE", "1", "UBSAN_OPTIONS", "print_stacktrace=1"));
      addedVariables.keySet().removeAll(userVariables.keySet());
      // The Antithesis SDK logs assertions to a file that it truncates at startup, so each start
      // needs its own. A file that the user has named would lose them, so only "" is kept, to opt
      // out.
      if (!"".equals(server.environment().get(AssertionFiles.VARIABLE))) {
        addedVariables.put(AssertionFiles.VARIABLE, output.newAssertionFile(node).toString());
      }
      addedVariables.put(
          "NODE_OPTIONS",
          (userVariables.getOrDefault("NODE_OPTIONS", "") + " --trace-sigint").strip());
      String pythonPath = userVariables.getOrDefault("PYTHONPATH", "");
      addedVariables.put(
          "PYTHONPATH",
          pythonHookFolder(output.folder())
              + (pythonPath.isEmpty() ? "" : File.pathSeparator + pythonPath));
      return server.withEnvironment(addedVariables);
    }

    private static synchronized Path pythonHookFolder(Path parent) throws IOException {
      Path folder = parent.resolve("python");
      if (!Files.exists(folder)) {
        Files.writeString(
            Files.createDirectory(folder).resolve(PYTHON_HOOK),
            BundledText.read(DiagnosticEnvironment.class, PYTHON_HOOK));
      }
      return folder;
    }
  }
}
