package minos.node;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.disk.DiskCrashPoint;
import minos.disk.SabotagedDisk;
import minos.node.json.JsonFormatter;
import minos.node.storage.ServerStorage;

/** Executes fault-injection commands for tests. Enabled by {@code --sabotage obeyed}. */
final class SabotageCommands {
  private static final int MAX_WAIT_MILLIS = 1000;

  /** Exit code of a killed process: 128 plus the number of SIGKILL. */
  private static final int EXIT_KILLED = 137;

  private final SabotagedDisk disk;

  /**
   * Wraps a disk so that commands can make it fail.
   *
   * @param kind the kind of disk, for reports
   */
  SabotageCommands(Disk delegate, String kind, Consumer<String> log) {
    this.disk =
        new SabotagedDisk(
            delegate,
            kind,
            ServerStorage::roleOf,
            point -> halt(point, log),
            SabotageCommands::sleep);
  }

  Disk disk() {
    return disk;
  }

  private static void halt(DiskCrashPoint point, Consumer<String> log) {
    log.accept("crashing at " + point.label());
    Runtime.getRuntime().halt(EXIT_KILLED);
  }

  private static void sleep(long nanos) {
    long end = System.nanoTime() + nanos;
    for (long remainingNanos = nanos;
        remainingNanos > 0;
        remainingNanos = end - System.nanoTime()) {
      LockSupport.parkNanos(remainingNanos);
    }
  }

  /**
   * Runs a {@link SabotagedDisk#execute} command or {@code wait MILLIS}. The latter only sleeps, so
   * that the caller can measure how long a sleep takes on this server.
   *
   * @return JSON with the active faults and the wall and monotonic times
   * @throws IllegalArgumentException if there is no such command
   */
  String execute(String command) {
    String normalized = command.strip().toLowerCase(Locale.ROOT);
    if (normalized.matches("wait [0-9]{1,4}")) {
      long millis = Long.parseLong(normalized.substring("wait ".length()));
      sleep(TimeUnit.MILLISECONDS.toNanos(Math.min(MAX_WAIT_MILLIS, millis)));
      return toJson(disk.execute("report"));
    }
    return toJson(disk.execute(command));
  }

  private static String toJson(SabotagedDisk.Report report) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("disk", report.disk());
    json.put("armed", report.armed());
    json.put("slowMillis", report.slowMillis());
    json.put("full", report.full());
    json.put("slowed", report.slowed());
    json.put("failed", report.failed());
    json.put("wallMillis", System.currentTimeMillis());
    json.put("monotonicNanos", System.nanoTime());
    return JsonFormatter.toJson(json);
  }
}
