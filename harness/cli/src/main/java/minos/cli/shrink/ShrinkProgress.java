package minos.cli.shrink;

import java.util.Locale;
import minos.cli.Console;
import minos.cli.StatusLine;
import minos.hunt.BugDetector;
import minos.outcome.Finding;
import minos.report.Paint;
import minos.run.series.TestRunner;
import minos.scenario.RunShrinker;
import minos.scenario.ScheduleSizeText;
import minos.shrink.FailedRun;
import minos.shrink.FailureReproducer.Reproduction;
import minos.shrink.RunSchedule;
import minos.shrink.ScheduleExecution.Ending;
import minos.time.Durations;

/**
 * Prints a line for each shrinking trial: whether it failed, the size of its schedule, and the
 * reduction that was tried.
 */
final class ShrinkProgress implements RunShrinker.Listener {
  private static final int REASON_LENGTH_MAX = 100;
  private static final long SILENCE_MAX_NANOS = 15_000_000_000L;

  private final Console console;
  private final TestRunner runner;
  private final StatusLine status;
  private long nanosLeftAtLastLine = Long.MAX_VALUE;

  ShrinkProgress(Console console, TestRunner runner) {
    this.console = console;
    this.runner = runner;
    this.status = new StatusLine(console, runner::elapsedNanos);
  }

  StatusLine status() {
    return status;
  }

  @Override
  public void onExactStart(Reproduction reproduction) {
    if (reproduction.reproducer().detector() != BugDetector.HISTORY) {
      printLine(
          "clients saw no violation; looking for the smallest run in which this happens: "
              + Paint.harmless(reproduction.summary()));
    }
    printLine(ScheduleSizeText.of(reproduction.schedule()));
    reproduction.reproducer().bug().ifPresent(it -> printGoal(it.finding()));
  }

  private void printGoal(Finding finding) {
    printLine(
        finding.isSeenByClients()
            ? "each smaller run must still show a contradiction"
            : "each smaller run must still show the " + Paint.harmless(finding.title()));
  }

  @Override
  public void onReduction(String reduction, RunSchedule before, RunSchedule after, long trials) {
    printLine("%8s  %-13s  %s".formatted(elapsed(), reduction, ScheduleSizeText.of(after)));
  }

  @Override
  public void onTimedStart(FailedRun<?> recorded, Finding finding) {
    printLine(ScheduleSizeText.of(recorded.schedule()));
    int contradictionSize = recorded.contradiction().size();
    printLine(
        "%slooking for at most %s"
            .formatted(
                contradictionSize < 2
                    ? ""
                    : "%d operations contradict each other; ".formatted(contradictionSize),
                Durations.readable(runner.budgetNanos())));
    printGoal(finding);
  }

  @Override
  public void onRunEnded(String reduction, RunSchedule schedule, Ending<?> ending) {
    String result =
        switch (ending) {
          case Ending.Failed<?> failed -> "FAILED";
          case Ending.Passed<?> passed -> "passed";
          case Ending.Aborted<?> aborted -> "no result";
        };
    String note = reduction;
    if (ending instanceof Ending.Aborted<?>(String why, boolean wasCancelled)) {
      if (wasCancelled) {
        return;
      }
      note = Paint.harmless(why.substring(0, Math.min(why.length(), REASON_LENGTH_MAX)));
    }
    // A failed run stops at its failure, so it executed only part of its schedule.
    RunSchedule executed =
        ending instanceof Ending.Failed<?>(FailedRun<?> run) ? run.schedule() : schedule;
    printLine(
        "%8s  %-9s  %-52s  %s".formatted(elapsed(), result, ScheduleSizeText.of(executed), note));
  }

  @Override
  public void onWaiting(int activeRuns) {
    String waitingText =
        "%s under way, %s left"
            .formatted(
                ScheduleSizeText.pluralize(activeRuns, "run"),
                Durations.readable(runner.remainingNanos()));
    boolean canOverwriteLines = console.live();
    if (canOverwriteLines) {
      status.at(waitingText, /* progress= */ "");
    } else if (nanosSinceLastLine() >= SILENCE_MAX_NANOS) {
      printLine("%8s  %s".formatted(elapsed(), waitingText));
    }
  }

  /**
   * Prints the size of the smallest failing run.
   *
   * @param isComplete whether all smaller candidates were tried
   */
  void printSummary(RunSchedule smallest, long runs, boolean isComplete) {
    printLine(
        String.format(
            Locale.ROOT,
            "smallest failing run after %s and %,d runs: %s%s",
            elapsed(),
            runs,
            ScheduleSizeText.of(smallest),
            isComplete ? "" : "; a larger --budget may find a smaller one"));
  }

  void printLine(String line) {
    status.clear();
    console.say(line);
    nanosLeftAtLastLine = runner.remainingNanos();
  }

  private long nanosSinceLastLine() {
    return nanosLeftAtLastLine - runner.remainingNanos();
  }

  private String elapsed() {
    return Durations.readable(runner.elapsedNanos());
  }
}
