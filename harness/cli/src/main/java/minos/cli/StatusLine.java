package minos.cli;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import minos.check.online.LinearizabilityMonitor.Progress;
import minos.execution.RunListener;
import minos.results.RunFolder;
import minos.results.StartedRuns;
import minos.run.RunStatus;
import minos.run.Test;
import minos.time.Durations;

/**
 * Shows the progress of a run. On a terminal it overwrites one line; otherwise it prints a line
 * every few seconds. Very short runs show nothing.
 */
public final class StatusLine implements RunListener {
  private static final long INITIAL_SILENCE_NANOS = 1_000_000_000;
  private static final long TERMINAL_INTERVAL_NANOS = 190_000_000;
  private static final long LOG_INTERVAL_NANOS = 9_900_000_000L;

  private final Console console;
  private final LongSupplier clock;
  private final long startNanos;
  private long lastShownNanos;
  private int shownLength;
  private String shownStep = "";
  private Progress checkProgress = Progress.NONE;
  private Optional<Duration> plannedTime = Optional.empty();

  /**
   * Creates a status line.
   *
   * @param clock real time in nanoseconds, even if the run uses virtual time
   */
  public StatusLine(Console console, LongSupplier clock) {
    this.console = console;
    this.clock = clock;
    this.startNanos = clock.getAsLong();
    this.lastShownNanos = startNanos;
  }

  /** Sets the planned duration, to show the test's progress. */
  public void setPlannedTime(Test test) {
    plannedTime = Optional.of(test.time());
  }

  @Override
  public void onPhase(String message) {
    if (!isInInitialSilence() && (isTerminal() || isUpdateDue())) {
      show(message + " ...");
    }
  }

  /**
   * Shows a step of the cluster's startup. A terminal shows each new step at once; a log shows only
   * the first step and slow steps.
   */
  @Override
  public synchronized void at(String newStep, String progress) {
    boolean isFirstStep = shownStep.isEmpty();
    boolean isNewStepOnTerminal = isTerminal() && !newStep.equals(shownStep);
    if (isFirstStep || isNewStepOnTerminal || isUpdateDue()) {
      shownStep = newStep;
      show(newStep + (progress.isEmpty() ? "" : " (" + progress + ")") + " ...");
    }
  }

  @Override
  public void onCheckProgress(Progress progress) {
    checkProgress = progress;
  }

  @Override
  public void onStatus(RunStatus status) {
    if (isInInitialSilence() || !isUpdateDue()) {
      return;
    }
    show(format(status, checkProgress, plannedTime));
  }

  private boolean isTerminal() {
    return console.live();
  }

  private boolean isUpdateDue() {
    return clock.getAsLong() - lastShownNanos
        >= (isTerminal() ? TERMINAL_INTERVAL_NANOS : LOG_INTERVAL_NANOS);
  }

  @Override
  public void notice(String message) {
    clear();
    console.say(message);
  }

  @Override
  public synchronized void onWarning(String message) {
    clear();
    console.complain(message);
  }

  /**
   * For one of several runs at a time: shows its warnings always, and the rest while it has its
   * turn.
   */
  RunListener during(BooleanSupplier hasTurn) {
    Supplier<RunListener> shown = () -> hasTurn.getAsBoolean() ? this : RunListener.NONE;
    return new RunListener() {
      @Override
      public void onFolder(RunFolder folder) {
        shown.get().onFolder(folder);
      }

      @Override
      public void onPhase(String description) {
        shown.get().onPhase(description);
      }

      @Override
      public void at(String step, String progress) {
        shown.get().at(step, progress);
      }

      @Override
      public void onStatus(RunStatus status) {
        shown.get().onStatus(status);
      }

      @Override
      public void onCheckProgress(Progress progress) {
        shown.get().onCheckProgress(progress);
      }

      @Override
      public void notice(String message) {
        shown.get().notice(message);
      }

      @Override
      public void onWarning(String message) {
        StatusLine.this.onWarning(message);
      }
    };
  }

  /** Clears the line. */
  public synchronized void clear() {
    if (shownLength > 0) {
      console.print("\r" + " ".repeat(shownLength) + "\r");
      shownLength = 0;
    }
  }

  static String format(RunStatus status, Progress checkProgress, Optional<Duration> plannedTime) {
    Duration elapsed = Duration.ofSeconds(status.elapsedNanos() / 1_000_000_000);
    return Durations.label(elapsed)
        + switch (status.phase()) {
          case LOAD ->
              plannedTime.map(planned -> plannedTimeText(elapsed, planned)).orElse("")
                  + loadText(status, checkProgress);
          case DRAIN -> " · waiting for the last operations to end";
          case HEAL -> " · healing all faults";
          case FINAL_READS ->
              " · reading all data back, and waiting for nodes that lag or do not answer";
          case DONE -> " · final checks";
        };
  }

  private static String plannedTimeText(Duration elapsed, Duration planned) {
    return elapsed.compareTo(planned) > 0
        ? ", extended to finish its faults"
        : " of " + Durations.label(planned);
  }

  private static String loadText(RunStatus status, Progress checkProgress) {
    String faults =
        status.faults().isEmpty()
            ? ""
            : " · fault " + String.join(", ", new LinkedHashSet<>(status.faults()));
    String leader = status.leader().map(name -> " · leader " + name).orElse("");
    return String.format(
        Locale.ROOT,
        " · %,d ok, %,d failed, %,d unknown · %,d ops/s%s%s%s",
        status.counts().ok(),
        status.counts().fail(),
        status.counts().info(),
        status.opsLastSecond(),
        faults,
        leader,
        checkText(checkProgress));
  }

  private static String checkText(Progress checkProgress) {
    if (checkProgress.events() == 0) {
      return "";
    }
    return checkProgress.refuted()
        ? " · violation found"
        : String.format(
            Locale.ROOT,
            " · %d %% checked",
            100 * checkProgress.checkedEvents() / checkProgress.events());
  }

  private boolean isInInitialSilence() {
    return clock.getAsLong() - startNanos < INITIAL_SILENCE_NANOS;
  }

  private synchronized void show(String text) {
    lastShownNanos = clock.getAsLong();
    if (!isTerminal()) {
      console.say(text);
      return;
    }
    String truncated = text.substring(0, Math.min(text.length(), console.columns() - 1));
    String padding = " ".repeat(Math.max(0, shownLength - truncated.length()));
    console.print("\r" + truncated + padding);
    shownLength = truncated.length();
  }

  @Override
  public void onFolder(RunFolder folder) {
    StartedRuns.Entry.ofThisProcess().ifPresent(entry -> entry.note(folder));
  }
}
