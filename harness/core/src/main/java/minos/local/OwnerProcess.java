package minos.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The Minos process that created a resource, such as a container, which may outlive it. Identified
 * by pid, start time (pids are reused) and machine (several may share a Docker engine).
 *
 * @param startTime in OS units: on Linux, clock ticks since boot, which are unaffected by clock
 *     changes
 * @param machine see {@link MachineIdentity#name}
 */
public record OwnerProcess(long pid, long startTime, String machine) {
  /** Field numbers in {@code /proc/PID/stat}, as in proc(5). */
  private static final int START_TIME_FIELD = 22;

  private static final int FIRST_FIELD_AFTER_COMMAND = 3;

  /** Returns this process. */
  public static OwnerProcess self() {
    long pid = ProcessHandle.current().pid();
    return new OwnerProcess(pid, startTime(pid).orElse(0L), MachineIdentity.CURRENT.name());
  }

  /** Parses a {@link #label()}, which is {@code pid@startTime@machine}; empty for anything else. */
  public static Optional<OwnerProcess> parse(String label) {
    List<String> parts = List.of(label.split("@", 3));
    if (parts.size() != 3
        || !parts.get(0).matches("\\d{1,18}")
        || !parts.get(1).matches("\\d{1,18}")) {
      return Optional.empty();
    }
    return Optional.of(
        new OwnerProcess(Long.parseLong(parts.get(0)), Long.parseLong(parts.get(1)), parts.get(2)));
  }

  /** The owner as a string without spaces, for {@link #parse}. */
  public String label() {
    return pid + "@" + startTime + "@" + machine;
  }

  /**
   * Whether the process has certainly ended; false for another machine, and true for an earlier
   * boot of this one.
   */
  public boolean hasExited() {
    return machine.equals(MachineIdentity.CURRENT.name())
        ? !startTime(pid).equals(Optional.of(startTime))
        : MachineIdentity.CURRENT.hasRebootedSince(machine);
  }

  private static Optional<Long> startTime(long processId) {
    try {
      String stat = Files.readString(Path.of("/proc/" + processId + "/stat"));
      // The second field, the command in parentheses, may itself hold spaces and parentheses.
      String[] afterCommand = stat.substring(stat.lastIndexOf(')') + ") ".length()).split(" ", -1);
      return Optional.of(
          Long.parseLong(afterCommand[START_TIME_FIELD - FIRST_FIELD_AFTER_COMMAND]));
    } catch (IOException e) { // The process has ended, or this system has no /proc.
      return ProcessHandle.of(processId)
          .filter(ProcessHandle::isAlive)
          .flatMap(process -> process.info().startInstant())
          .map(start -> start.getEpochSecond());
    }
  }
}
