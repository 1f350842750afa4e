package minos.host.clock;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.time.Polling;

/**
 * Reads the clocks of a server started by {@code launch.sh}. Runs a second process with the same
 * preloaded library (libfaketime) and clock setting.
 */
public record PreloadedLibraryClockProbe(Host host) implements ClockProbe {
  private static final Duration EFFECT_TIMEOUT = Duration.ofSeconds(5);

  private static final String READ_CLOCKS_COMMAND =
      "sh %1$s/%2$s sh %1$s/%3$s "
          .formatted(
              ServerClocks.TOOLS_FOLDER, ServerClocks.LAUNCHER, ServerClocks.PRINT_CLOCKS_SCRIPT);

  // These match the three lines that clocks.sh prints. "True" clocks are the unchanged ones.
  // clocks: the true wall clock, the node's, and the true one again, in microseconds
  // rate: the seconds that passed on the node's monotonic clock, and on the true one
  // timer: the true times at which the wait began and ended
  private static final Pattern CLOCKS = Pattern.compile("clocks (\\d+) (\\d+) (\\d+)");
  private static final Pattern RATE = Pattern.compile("rate ([\\d.]+) ([\\d.]+)");
  private static final Pattern TIMER = Pattern.compile("timer (\\d+) (\\d+)");

  /**
   * Tests whether the clock file's atime is after its mtime. libfaketime reads the file on every
   * clock call.
   */
  private static final String WAS_READ_SCRIPT =
      "test \"$(stat -c %%x %1$s/clock)\" '>' \"$(stat -c %%y %1$s/clock)\""
          .formatted(ServerClocks.TOOLS_FOLDER);

  @Override
  public Reading read(long waitMillis) throws FaultNotInjected {
    String output = host.run(READ_CLOCKS_COMMAND + waitMillis / 1000.0).output();
    double[] clocks = parseNumbers(CLOCKS, output);
    double nodeMicros = clocks[1];
    double trueMicros = (clocks[0] + clocks[2]) / 2;
    long offsetMillis = Math.round((nodeMicros - trueMicros) / 1000);
    if (waitMillis == 0) {
      return new Reading(offsetMillis, /* rate= */ 1, /* waitedMillis= */ 0);
    }
    double[] rate = parseNumbers(RATE, output);
    double[] timerMicros = parseNumbers(TIMER, output);
    double waitedMillis = (timerMicros[1] - timerMicros[0]) / 1000;
    double nodeSeconds = rate[0];
    double trueSeconds = rate[1];
    return new Reading(offsetMillis, nodeSeconds / trueSeconds, waitedMillis);
  }

  private double[] parseNumbers(Pattern line, String output) throws FaultNotInjected {
    Matcher matcher = line.matcher(output);
    if (!matcher.find()) {
      throw new FaultNotInjected(host.name() + ": its clocks cannot be read: " + output.strip());
    }
    return IntStream.rangeClosed(1, matcher.groupCount())
        .mapToDouble(i -> Double.parseDouble(matcher.group(i)))
        .toArray();
  }

  /**
   * Verifies that the server reads its clock through the C library; programs in Go do not, so their
   * clocks cannot be changed.
   */
  @Override
  public void requireChangesReachServer(ClockSetter setter) throws FaultNotInjected {
    // launch.sh writes this file if it cannot preload libfaketime.
    String refusalReason =
        host.run("cat " + ServerClocks.TOOLS_FOLDER + "/refused 2>/dev/null").output().strip();
    if (!refusalReason.isEmpty()) {
      throw new FaultNotInjected(
          host.name() + ": its clocks cannot be changed, because " + refusalReason);
    }
    setter.apply();
    boolean hasServerReadFile = Polling.until(EFFECT_TIMEOUT, this::wasClockFileRead);
    // Without access times, there is no way to tell whether the server reads the file.
    if (!hasServerReadFile && recordsAtime()) {
      throw new FaultNotInjected(
          host.name()
              + ": its clocks cannot be changed, because its server does not read them through the"
              + " C library; programs in Go never do");
    }
  }

  private boolean wasClockFileRead() throws FaultNotInjected {
    return host.run(WAS_READ_SCRIPT).succeeded();
  }

  /**
   * Whether the file system records access times, tested by letting the probe itself read the
   * clock.
   */
  private boolean recordsAtime() throws FaultNotInjected {
    Reading ignored = read(/* waitMillis= */ 0);
    return wasClockFileRead();
  }
}
