package minos.cli.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import minos.check.Validity;
import minos.cli.Console;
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

  private final List<Validity> verdicts = new ArrayList<>();

  /** The number of runs that tracked whether the flaw (a planted bug) took effect. */
  private int runsTrackingFlaw;

  private int runsWhereFlawTookEffect;

  /**
   * Creates a printer.
   *
   * @param property the property of a valid history, such as {@code linearizable}
   */
  RepeatedRunsPrinter(Console console, String property) {
    this.console = console;
    this.property = property;
  }

  void print(RepeatedRuns.Result result, boolean isRepeatable) {
    verdicts.add(result.validity());
    result
        .info()
        .flawDeviations()
        .ifPresent(timesFlawTookEffect -> {
          runsTrackingFlaw++;
          runsWhereFlawTookEffect += timesFlawTookEffect > 0 ? 1 : 0;
        });

    console.say(
        String.format(
            Locale.ROOT,
            "seed %-8d %-16s %,7d ops  %s",
            result.info().test().seed(),
            result
                .report()
                .map(VerdictLine::verdict)
                .orElseGet(() -> VerdictLine.verdict(result.validity(), property)),
            result.ops(),
            Durations.readable(result.elapsedNanos())));
    result
        .report()
        .ifPresent(
            report -> console.print(TerminalReport.brief(report, console.columns(), isRepeatable)));
  }

  /**
   * Prints the last line.
   *
   * @param requestedRuns the number of runs that were requested
   * @param nanos real time of all runs
   * @param threads the number of parallel runs
   */
  void printSummary(int requestedRuns, long nanos, int threads) {
    int finishedRuns = verdicts.size();
    console.say(
        String.format(
            Locale.ROOT,
            "%s: %,d valid, %,d invalid, %,d unknown; %s, %s runs per minute, %d at a time",
            finishedRuns == requestedRuns
                ? requestedRuns + " runs"
                : "stopped after " + finishedRuns + " of " + requestedRuns + " runs",
            Collections.frequency(verdicts, Validity.VALID),
            Collections.frequency(verdicts, Validity.INVALID),
            Collections.frequency(verdicts, Validity.UNKNOWN),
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

  /** The worst result of all runs; at best unknown if some runs are missing. */
  Validity worstValidity(int requestedRuns) {
    Validity combined = verdicts.stream().reduce(Validity.VALID, Validity::and);
    return verdicts.size() == requestedRuns ? combined : combined.and(Validity.UNKNOWN);
  }
}
