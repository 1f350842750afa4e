package minos.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The load of the machine on which nodes run; containers report the load of their host.
 *
 * @param load average number of runnable threads in the last minute
 */
public record MachineLoad(double load, int processors) {
  /** The shell command that prints a node's load. */
  public static final String LOAD_COMMAND = "cat /proc/loadavg && nproc";

  /** Captures the first number of /proc/loadavg, and the processor count in the last line. */
  private static final Pattern OUTPUT_PATTERN =
      Pattern.compile("(?s)(\\d+\\.\\d+) .*\\n(\\d+)\\s*");

  /**
   * With this many runnable threads per processor, each gets at most a third of the time it needs.
   */
  private static final int HEAVY_LOAD_PER_CPU = 3;

  private static final Duration EXTRA_START_TIME = Duration.ofSeconds(90);

  /** Parses the output of {@link #LOAD_COMMAND}. */
  public static Optional<MachineLoad> parse(String output) {
    Matcher matcher = OUTPUT_PATTERN.matcher(output);
    return matcher.matches()
        ? Optional.of(
            new MachineLoad(
                Double.parseDouble(matcher.group(1)), Integer.parseInt(matcher.group(2))))
        : Optional.empty();
  }

  /** The load of this machine; empty if it does not have Linux's /proc. */
  public static Optional<MachineLoad> local() {
    try {
      String output = Files.readString(Path.of("/proc/loadavg"));
      return parse(output + Runtime.getRuntime().availableProcessors());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** How much longer than their start timeout nodes may take to start under this load. */
  public Duration extraStartTime() {
    return isHeavy() ? EXTRA_START_TIME : Duration.ZERO;
  }

  public boolean isHeavy() {
    return load >= HEAVY_LOAD_PER_CPU * processors;
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "load %.0f on %d processors", load, processors);
  }
}
