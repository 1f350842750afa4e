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
 * The load of the machine on which nodes run; containers read that of their host.
 *
 * @param load average number of runnable threads in the last minute
 */
public record MachineLoad(double load, int processors) {
  /** Prints the load in the shell of a node. */
  public static final String SCRIPT = "cat /proc/loadavg && nproc";

  private static final Pattern PRINTED = Pattern.compile("(?s)(\\d+\\.\\d+) .*\\n(\\d+)\\s*");

  /**
   * With this many runnable threads per processor, each gets at most a third of the time it needs.
   */
  private static final int HEAVY = 3;

  private static final Duration MORE_WHERE_HEAVY = Duration.ofSeconds(90);

  /** Parses the output of {@link #SCRIPT}. */
  public static Optional<MachineLoad> parse(String printed) {
    Matcher found = PRINTED.matcher(printed);
    return found.matches()
        ? Optional.of(
            new MachineLoad(Double.parseDouble(found.group(1)), Integer.parseInt(found.group(2))))
        : Optional.empty();
  }

  /** The load of this machine; empty if it does not have Linux's /proc. */
  public static Optional<MachineLoad> here() {
    try {
      String printed = Files.readString(Path.of("/proc/loadavg"));
      return parse(printed + Runtime.getRuntime().availableProcessors());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** How much longer nodes may take to start. */
  public Duration delay() {
    return isHeavy() ? MORE_WHERE_HEAVY : Duration.ZERO;
  }

  public boolean isHeavy() {
    return load >= HEAVY * processors;
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "load %.0f on %d processors", load, processors);
  }
}
