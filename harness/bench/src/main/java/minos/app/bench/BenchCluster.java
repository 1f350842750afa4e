package minos.app.bench;

import static minos.time.RealTime.systemNanos;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import minos.local.LocalProgram;
import minos.time.Attempt;
import minos.time.Polling;

/** The server processes of a benchmark; closing the cluster kills them. */
abstract class BenchCluster implements AutoCloseable {
  static final int SERVER_COUNT = 3;
  private static final int HTTP_TIMEOUT_MILLIS = 2000;

  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

  final String name;
  final Path folder;
  private final Map<String, Process> processes = new LinkedHashMap<>();

  /** The CPU time of the processes that {@link #kill} has ended. */
  private long endedCpuNanos;

  /**
   * Creates a cluster without servers.
   *
   * @param folder the servers' working directory, which also holds their output
   */
  BenchCluster(String name, Path folder) {
    this.name = name;
    this.folder = folder;
  }

  /**
   * Measures throughput and latency under a load.
   *
   * @throws IOException with a one-line message
   */
  abstract BenchResult measure(BenchLoad load) throws IOException;

  /** The body of the response to a GET request. */
  static String httpGet(String url) throws IOException {
    URLConnection connection = URI.create(url).toURL().openConnection();
    connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
    connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  void start(String server, LocalProgram program) throws IOException {
    processes.put(server, program.inFolder(folder).startWithLog(folder.resolve(server + ".log")));
  }

  /** Kills a process with {@code kill -9}, and waits until it has ended. */
  void kill(String server) {
    Process process = processes.remove(server);
    if (process != null) {
      endedCpuNanos += cpuNanos(process.toHandle());
      process.destroyForcibly().onExit().join();
    }
  }

  /**
   * Checks that all servers are running.
   *
   * @throws IOException if a process has exited, with its last line of output
   */
  void requireRunning() throws IOException {
    for (Map.Entry<String, Process> process : processes.entrySet()) {
      if (!process.getValue().isAlive()) {
        List<String> logLines = Files.readAllLines(folder.resolve(process.getKey() + ".log"));
        throw new IOException(
            process.getKey() + " exited: " + (logLines.isEmpty() ? "" : logLines.getLast()));
      }
    }
  }

  /** The peak memory of the largest process in bytes; 0 if the system does not report it. */
  long peakRssBytes() throws IOException {
    long peak = 0;
    for (Process process : processes.values()) {
      Path status = Path.of("/proc", Long.toString(process.pid()), "status");
      if (Files.isReadable(status)) {
        peak = Math.max(peak, peakRssBytes(Files.readAllLines(status)));
      }
    }
    return peak;
  }

  /** Parses the peak memory in {@code /proc/PID/status}: "VmHWM: 191234 kB". */
  static long peakRssBytes(List<String> status) {
    return status.stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
  }

  /** The CPU time of all processes so far. */
  long cpuNanos() {
    return endedCpuNanos
        + processes.values().stream().mapToLong(process -> cpuNanos(process.toHandle())).sum();
  }

  /** The CPU time of a process so far; 0 once it has exited. */
  static long cpuNanos(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    processes.clear();
  }

  /**
   * Retries a task until it succeeds, and returns its result.
   *
   * @param description the awaited condition, for the error message, such as {@code a leader}
   * @throws IOException with the last failure, when the limit is reached
   */
  static <T> T retryUntil(String description, Duration limit, Callable<T> task) throws IOException {
    long deadline = systemNanos() + limit.toNanos();
    while (true) {
      try {
        return Attempt.at(task).orThrow(IOException.class);
      } catch (IOException e) {
        if (systemNanos() > deadline) {
          throw new IOException(
              "gave up after %s s of waiting for %s: %s"
                  .formatted(limit.toSeconds(), description, e.getMessage()),
              e);
        }
      }
      Polling.pause(RETRY_PAUSE);
    }
  }
}
