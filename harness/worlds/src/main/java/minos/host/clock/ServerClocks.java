package minos.host.clock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.cluster.ClockSetting;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeClock;
import minos.host.HostNode;
import minos.local.CommandResult;
import minos.time.Polling;

/**
 * Changes a node's clocks with libfaketime, which intercepts C library calls and reads its setting
 * from a file on the host. Faking the monotonic clock can only be enabled at process start, so a
 * rate change restarts the node.
 */
public final class ServerClocks implements NodeClock {
  /**
   * The tools folder, mounted into servers that support clock faults. It includes a shell, which
   * their images may lack.
   */
  public static final String TOOLS_FOLDER = "/opt/minos";

  /** The script that starts a command so that its clocks can be set. */
  public static final String LAUNCHER = "launch.sh";

  /** The script that prints the clocks of a process that {@link #LAUNCHER} has started. */
  public static final String PRINT_CLOCKS_SCRIPT = "clocks.sh";

  private static final String CLOCK_FILE = "clock";

  /**
   * Starts a program with libfaketime. The monotonic clock is faked only for a rate change (a
   * setting such as {@code +0 x1.5}), not for a jump; otherwise timers would never expire, or
   * expire at once.
   */
  private static final String INLINE_LAUNCH_SCRIPT =
      """
      export LD_PRELOAD="$(ls /usr/lib/*/faketime/libfaketimeMT.so.1)" \
      FAKETIME_TIMESTAMP_FILE=%1$s FAKETIME_NO_CACHE=1
      [ -f %1$s ] || echo +0 > %1$s
      case "$(LD_PRELOAD= cat %1$s)" in
        *x*) ;;
        *) export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 ;;
      esac
      exec "$@"
      """
          .formatted(TOOLS_FOLDER + "/" + CLOCK_FILE);

  /** The allowed measurement error, since a busy machine responds late. */
  private static final long TOLERANCE_MILLIS = 100;

  private static final double RATE_TOLERANCE = 0.1;
  private static final long TEST_TIMER_MILLIS = 200;
  private static final int MEASUREMENT_ATTEMPTS = 5;

  /** A broken clock fails every attempt, while a merely busy machine passes at least once. */
  private static final int TIMER_ATTEMPTS = 20;

  private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(30);

  private final HostNode node;
  private final ClockProbe probe;
  private boolean hasChangedRate;
  private Optional<PeriodicShift> strobe = Optional.empty();

  public ServerClocks(HostNode node, ClockProbe probe) {
    this.node = node;
    this.probe = probe;
  }

  /** Wraps the command of a server so that its clocks can be set. */
  public static List<String> withFaketime(List<String> command) {
    String scriptName = "minos"; // becomes $0
    List<String> argv =
        new ArrayList<>(List.of("/bin/bash", "-c", INLINE_LAUNCH_SCRIPT, scriptName));
    argv.addAll(command);
    return argv;
  }

  /** Resets the clocks of a node that is down, for its next start. */
  public static void resetForNextStart(HostNode node) throws FaultNotInjected {
    if (node.state() == Node.State.GONE) {
      node.host().writeFile(TOOLS_FOLDER, CLOCK_FILE, "+0\n");
    }
  }

  @Override
  public synchronized Evidence set(ClockSetting setting) throws FaultNotInjected {
    strobe.ifPresent(PeriodicShift::stop);
    strobe = Optional.empty();
    return switch (setting) {
      case ClockSetting.Right() -> {
        jumpToOffset(0);
        yield verifyOffset(0);
      }
      case ClockSetting.Jump(long millis) -> {
        jumpToOffset(millis);
        yield verifyOffset(millis);
      }
      case ClockSetting.Strobe wanted -> {
        jumpToOffset(wanted.millis());
        Evidence evidence = verifyOffset(wanted.millis());
        strobe =
            Optional.of(
                new PeriodicShift(
                    wanted.periodMillis(),
                    /* firstOffsetMillis= */ 0,
                    wanted.millis(),
                    this::writeOffset));
        yield Evidence.of(
            "%s, and back to the right time, every %d ms"
                .formatted(evidence.observations().getFirst(), wanted.periodMillis()));
      }
      case ClockSetting.Rate(double factor) -> {
        hasChangedRate = true;
        restartWithSetting(String.format(Locale.ROOT, "+0 x%.3f", factor));
        yield verifyRate(factor);
      }
    };
  }

  /**
   * Verifies that the clocks of the node can be changed, show the true time, and keep its timers
   * accurate.
   */
  public Evidence selfTest() throws FaultNotInjected {
    probe.requireChangesReachServer(() -> writeOffset(0));
    return verifyOffset(0);
  }

  /** Sets the wall clock. A node that runs at a changed rate cannot jump, so it is restarted. */
  private void jumpToOffset(long millis) throws FaultNotInjected {
    if (hasChangedRate) {
      restartWithSetting(formatOffset(millis));
      hasChangedRate = false;
    } else {
      writeOffset(millis);
      // Another fault may just have restarted the server. If it stays silent, the proof says why.
      boolean ignored =
          Polling.until(
              RESTART_TIMEOUT, () -> isResponsive() || node.state() != Node.State.RUNNING);
    }
  }

  private static String formatOffset(long millis) {
    return String.format(Locale.ROOT, "%+.3f", millis / 1000.0);
  }

  private void writeOffset(long millis) throws FaultNotInjected {
    String faketimeSpec = formatOffset(millis);
    String file = TOOLS_FOLDER + "/" + CLOCK_FILE;
    CommandResult result =
        node.host()
            .run("echo '" + faketimeSpec + "' > " + file + ".new && mv " + file + ".new " + file);
    if (!result.succeeded()) {
      throw new FaultNotInjected(
          node.name() + ": cannot set its clock: " + result.output().strip());
    }
  }

  private void restartWithSetting(String faketimeSpec) throws FaultNotInjected {
    if (node.state() != Node.State.GONE) {
      node.kill();
    }
    node.host().writeFile(TOOLS_FOLDER, CLOCK_FILE, faketimeSpec + "\n");
    node.start();
    if (!Polling.until(RESTART_TIMEOUT, this::isResponsive)) {
      throw new FaultNotInjected(node.name() + " does not respond since its clock was set");
    }
  }

  private boolean isResponsive() {
    try {
      ClockProbe.Reading ignored = probe.read(/* waitMillis= */ 0);
      return true;
    } catch (FaultNotInjected e) {
      return false;
    }
  }

  @Override
  public long offsetMillis() throws FaultNotInjected {
    return probe.read(/* waitMillis= */ 0).offsetMillis();
  }

  /** Verifies offset and timers; retries because a late response distorts the measurement. */
  private Evidence verifyOffset(long wantedMillis) throws FaultNotInjected {
    long offset = offsetMillis();
    for (int i = 1; i < MEASUREMENT_ATTEMPTS && isWrongOffset(offset, wantedMillis); i++) {
      offset = offsetMillis();
    }
    if (isWrongOffset(offset, wantedMillis)) {
      throw new FaultNotInjected(
          "%s has a clock offset of %+d ms, not %+d ms"
              .formatted(node.name(), offset, wantedMillis));
    }
    requireAccurateTimers(/* rate= */ 1);
    return Evidence.of("%s: wall clock %+d ms, as read from inside".formatted(node.name(), offset));
  }

  private static boolean isWrongOffset(long measuredMillis, long wantedMillis) {
    return Math.abs(measuredMillis - wantedMillis) > TOLERANCE_MILLIS;
  }

  private static boolean isWrongRate(double measured, double wanted) {
    return Math.abs(measured / wanted - 1) > RATE_TOLERANCE;
  }

  private void requireAccurateTimers(double rate) throws FaultNotInjected {
    double expectedMillis = TEST_TIMER_MILLIS / rate;
    double shortestMillis = Double.MAX_VALUE;
    for (int i = 0; i < TIMER_ATTEMPTS; i++) {
      double waited = probe.read(TEST_TIMER_MILLIS).waitedMillis();
      shortestMillis = Math.min(shortestMillis, waited);
      if (waited >= expectedMillis * (1 - RATE_TOLERANCE)
          && waited <= expectedMillis + TOLERANCE_MILLIS) {
        return;
      }
    }
    throw new FaultNotInjected(
        "%s: this clock would break the node's timers: a %d ms timer fires after %.0f ms instead of %.0f ms"
            .formatted(node.name(), TEST_TIMER_MILLIS, shortestMillis, expectedMillis));
  }

  private Evidence verifyRate(double wantedRate) throws FaultNotInjected {
    double rate = probe.read(TEST_TIMER_MILLIS).rate();
    for (int i = 1; i < MEASUREMENT_ATTEMPTS && isWrongRate(rate, wantedRate); i++) {
      rate = probe.read(TEST_TIMER_MILLIS).rate();
    }
    if (isWrongRate(rate, wantedRate)) {
      throw new FaultNotInjected(
          "%s: its clock runs at %.2f times the normal rate, not %.2f"
              .formatted(node.name(), rate, wantedRate));
    }
    requireAccurateTimers(wantedRate);
    return Evidence.of(
        "%s: restarted; monotonic clock at %.2f times the normal rate, as read from inside"
            .formatted(node.name(), rate));
  }
}
