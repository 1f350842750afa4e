package minos.cli;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import minos.check.online.LinearizabilityMonitor.Progress;
import minos.execution.RunListener;
import minos.run.RunStatus;
import minos.run.Test;
import minos.time.Durations;

/**
 * Shows the progress of a run: a line that is overwritten on a terminal, or a new line every few
 * seconds elsewhere. Shows nothing for very short runs.
 */
public final class StatusLine implements RunListener {
  private static final long QUIET_NANOS = 1_000_000_000;
  private static final long LIVE_EVERY_NANOS = 190_000_000;
  private static final long PLAIN_EVERY_NANOS = 9_900_000_000L;

  private final Console console;
  private final LongSupplier clock;
  private final long startNanos;
  private long shownAt;
  private int shownLength;
  private String step = "";
  private Progress judged = Progress.NONE;
  private Optional<Duration> plannedTime = Optional.empty();

  /**
   * @param clock real time in nanoseconds, also where the run's own time is virtual
   */
  public StatusLine(Console console, LongSupplier clock) {
    this.console = console;
    this.clock = clock;
    this.startNanos = clock.getAsLong();
    this.shownAt = startNanos;
  }

  /** Makes the line say how much of a test is left. */
  public void expect(Test test) {
    plannedTime = Optional.of(test.time());
  }

  @Override
  public void phase(String what) {
    if (!isQuiet() && (console.live() || isDue())) {
      show(what + " ...");
    }
  }

  /**
   * A terminal shows each new step at once; a log gets the first, and then those that take long.
   */
  @Override
  public synchronized void at(String next, String share) {
    if (step.isEmpty() || (console.live() && !next.equals(step)) || isDue()) {
      step = next;
      show(next + (share.isEmpty() ? "" : " (" + share + ")") + " ...");
    }
  }

  @Override
  public void checked(Progress progress) {
    judged = progress;
  }

  @Override
  public void status(RunStatus status) {
    if (isQuiet() || !isDue()) {
      return;
    }
    show(text(status, judged, plannedTime));
  }

  private boolean isDue() {
    return clock.getAsLong() - shownAt >= (console.live() ? LIVE_EVERY_NANOS : PLAIN_EVERY_NANOS);
  }

  @Override
  public void notice(String what) {
    clear();
    console.say(what);
  }

  @Override
  public void warning(String what) {
    clear();
    console.complain(what);
  }

  /** Shows only warnings, for many runs in parallel. */
  public RunListener warningsOnly() {
    StatusLine all = this;
    return new RunListener() {
      @Override
      public synchronized void warning(String what) {
        all.warning(what);
      }
    };
  }

  /** Clears the line. */
  public void clear() {
    if (shownLength > 0) {
      console.print("\r" + " ".repeat(shownLength) + "\r");
      shownLength = 0;
    }
  }

  static String text(RunStatus status, Progress judged, Optional<Duration> plannedTime) {
    Duration elapsed = Duration.ofSeconds(status.nanos() / 1_000_000_000);
    return Durations.label(elapsed)
        + switch (status.phase()) {
          case LOAD ->
              plannedTime
                      .map(time ->
                          (elapsed.compareTo(time) > 0
                              ? ", extended to finish its faults"
                              : " of " + Durations.label(time)))
                      .orElse("")
                  + loadText(status, judged);
          case DRAIN -> " · waiting for the last operations to end";
          case HEAL -> " · healing all faults";
          case FINAL_READS ->
              " · reading all data back, and waiting for nodes that lag or do not answer";
          case DONE -> " · final checks";
        };
  }

  private static String loadText(RunStatus status, Progress judged) {
    String faults =
        status.faults().isEmpty() ? "" : " · fault " + String.join(", ", status.faults());
    String leader = status.leader().map(name -> " · leader " + name).orElse("");
    return String.format(
        Locale.ROOT,
        " · %,d ok, %,d failed, %,d unknown · %,d ops/s%s%s%s",
        status.counts().ok(),
        status.counts().fail(),
        status.counts().info(),
        status.endedLastSecond(),
        faults,
        leader,
        text(judged));
  }

  private static String text(Progress judged) {
    if (judged.events() == 0) {
      return "";
    }
    return judged.refuted()
        ? " · violation found"
        : String.format(Locale.ROOT, " · %d %% checked", 100 * judged.judged() / judged.events());
  }

  private boolean isQuiet() {
    return clock.getAsLong() - startNanos < QUIET_NANOS;
  }

  private void show(String text) {
    shownAt = clock.getAsLong();
    if (!console.live()) {
      console.say(text);
      return;
    }
    String fitting = text.substring(0, Math.min(text.length(), console.columns() - 1));
    String padding = " ".repeat(Math.max(0, shownLength - fitting.length()));
    console.print("\r" + fitting + padding);
    shownLength = fitting.length();
  }
}
