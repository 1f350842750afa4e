package minos.app.bench;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.local.LocalProgram;

/** The named processes of a benchmark, which are stopped when it ends. */
final class BenchProcesses implements AutoCloseable {
  private final Path folder;
  private final Map<String, Process> running = new LinkedHashMap<>();

  /** CPU time of processes that have ended. */
  private long endedCpuNanos;

  /**
   * @param folder working directory and folder for their output
   */
  BenchProcesses(Path folder) {
    this.folder = folder;
  }

  void start(String name, List<String> command) throws IOException {
    running.put(name, LocalProgram.of(command).in(folder).startInto(folder.resolve(name + ".log")));
  }

  /** Kills a process with {@code kill -9}, and waits until it has ended. */
  void kill(String name) throws InterruptedIOException {
    Process process = running.remove(name);
    if (process != null) {
      endedCpuNanos += cpuNanos(process.toHandle());
      try {
        process.destroyForcibly().waitFor();
      } catch (InterruptedException e) {
        throw Retry.interrupted();
      }
    }
  }

  /**
   * @throws IOException if a process has exited, with its last line of output
   */
  void check() throws IOException {
    for (Map.Entry<String, Process> process : running.entrySet()) {
      if (!process.getValue().isAlive()) {
        List<String> said = Files.readAllLines(folder.resolve(process.getKey() + ".log"));
        throw new IOException(
            process.getKey() + " exited: " + (said.isEmpty() ? "" : said.getLast()));
      }
    }
  }

  /** The peak memory of the largest process in bytes; 0 if the system does not report it. */
  long peakBytes() throws IOException {
    long peak = 0;
    for (Process process : running.values()) {
      Path status = Path.of("/proc", Long.toString(process.pid()), "status");
      if (Files.isReadable(status)) {
        peak = Math.max(peak, peakBytes(Files.readAllLines(status)));
      }
    }
    return peak;
  }

  /** Parses the peak memory in {@code /proc/PID/status}: "VmHWM: 191234 kB". */
  static long peakBytes(List<String> status) {
    return status.stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
  }

  /** The CPU time of all processes so far. */
  long cpuNanos() {
    return endedCpuNanos
        + running.values().stream().mapToLong(process -> cpuNanos(process.toHandle())).sum();
  }

  /** The CPU time of a process so far; 0 once it has exited. */
  static long cpuNanos(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  @Override
  public void close() {
    running.values().forEach(Process::destroyForcibly);
    running.values().forEach(process -> process.onExit().join());
    running.clear();
  }
}
