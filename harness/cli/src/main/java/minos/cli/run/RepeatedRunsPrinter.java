package minos.cli.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.check.Validity;
import minos.cli.Console;
import minos.quarantine.Quarantine;
import minos.report.Paint;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.report.terminal.VerdictLine;
import minos.time.Durations;

/**
 * Prints the results of repeated runs: one line for each, the reasons for failures, and a summary.
 */
final class RepeatedRunsPrinter {
  private static final double NANOS_PER_MINUTE = 60e9;

  private final Console console;
  private final String property;
  private final boolean isRepeatable;

  private final List<Validity> verdicts = new ArrayList<>();

  /** The number of runs that tracked whether the flaw (a planted bug) took effect. */
  private int runsTrackingFlaw;

  private int runsWhereFlawTookEffect;
  private int acceptedRuns;

  /**
   * Creates a printer.
   *
   * @param property the property of a valid history, such as {@code linearizable}
   */
  RepeatedRunsPrinter(Console console, String property, boolean isRepeatable) {
    this.isRepeatable = isRepeatable;
    this.console = console;
    this.property = property;
  }

  void print(RunReport run, long nanos, Optional<Quarantine> acceptedBy) {
    Validity validity = run.outcome().validity();
    run.info()
        .flawDeviations()
        .ifPresent(timesFlawTookEffect -> {
          runsTrackingFlaw++;
          runsWhereFlawTookEffect += timesFlawTookEffect > 0 ? 1 : 0;
        });
    console.say(
        String.format(
            Locale.ROOT,
            "seed %-8d %-16s %,7d ops  %s%s",
            run.test().seed(),
            validity == Validity.VALID
                ? VerdictLine.verdict(validity, property)
                : VerdictLine.verdict(run),
            run.finished().history().operations().size(),
            Durations.readable(nanos),
            acceptedBy.map(entry -> "  " + Paint.harmless(entry.description())).orElse("")));
    if (acceptedBy.isPresent()) {
      acceptedRuns++;
      return;
    }
    verdicts.add(validity);
    if (validity != Validity.VALID) {
      console.print(TerminalReport.brief(run, console.columns(), isRepeatable));
    }
  }

  /**
   * Prints the last line.
   *
   * @param requestedRuns the number of runs that were requested
   * @param nanos real time of all runs
   * @param threads the number of parallel runs
   */
  void printSummary(int requestedRuns, long nanos, int threads) {
    int finishedRuns = verdicts.size() + acceptedRuns;
    console.say(
        String.format(
            Locale.ROOT,
            "%s: %,d valid, %,d invalid, %,d unknown%s; %s, %s runs per minute, %d at a time",
            finishedRuns == requestedRuns
                ? requestedRuns + " runs"
                : "stopped after " + finishedRuns + " of " + requestedRuns + " runs",
            Collections.frequency(verdicts, Validity.VALID),
            Collections.frequency(verdicts, Validity.INVALID),
            Collections.frequency(verdicts, Validity.UNKNOWN),
            acceptedRuns == 0 ? "" : ", " + acceptedRuns + " quarantined",
            Durations.readable(nanos),
            formatRate(finishedRuns * NANOS_PER_MINUTE / Math.max(1, nanos)),
            threads));
    if (runsTrackingFlaw > 0) {
      console.say(
          "the planted flaw was reached in %d of %d runs"
              .formatted(runsWhereFlawTookEffect, runsTrackingFlaw));
    }
  }

  /** Shows one decimal for rates below 10, since runs in containers take minutes. */
  private static String formatRate(double rate) {
    return String.format(Locale.ROOT, rate < 10 ? "%.1f" : "%,.0f", rate);
  }
}
