package minos.host.net;

import java.util.List;
import minos.cluster.FaultNotInjected;

/**
 * The clock that all hosts share, read by their shells, so that they can act at the same moment.
 * Times are microseconds since 1970.
 */
final class HostClock {
  /** A shell command that prints the time; prints nothing in a bash older than version 5. */
  static final String PRINT_TIME = "echo $EPOCHREALTIME\n";

  private HostClock() {}

  static long parseMicros(String output) throws FaultNotInjected {
    // The output has six decimals, so its digits alone are the microseconds.
    String digits = output.replaceAll("[^0-9]", "");
    if (digits.isEmpty()) {
      throw new FaultNotInjected(
          "the node's bash is older than version 5 and has no EPOCHREALTIME");
    }
    return Long.parseLong(digits);
  }

  static long latest(List<Long> times) {
    return times.stream().mapToLong(Long::longValue).max().orElse(0);
  }

  static double spreadMillis(List<Long> times) {
    long earliest = times.stream().mapToLong(Long::longValue).min().orElse(0);
    return (latest(times) - earliest) / 1e3;
  }

  /** Returns a shell command that waits until a time, which must be less than a second ahead. */
  static String sleepUntilScript(long time) {
    // The script removes the decimal point (or comma) from the time, which gives microseconds.
    return """
    left=$((%d - ${EPOCHREALTIME/[.,]/}))
    if [ $left -gt 0 ]; then sleep $(printf 0.%%06d $left); fi
    """
        .formatted(time);
  }
}
