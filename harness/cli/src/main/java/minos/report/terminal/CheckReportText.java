package minos.report.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.Reason;
import minos.history.Columns;
import minos.history.read.event.MissingEventCounts;
import minos.report.Paint;
import minos.report.VerdictReasons;
import minos.report.WordWrap;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.report.picture.RecordedTimes;
import minos.report.run.OperationTimes;
import minos.report.statistics.OperationCounts;
import minos.time.Durations;

/** Formats the results of {@code minos check} for a terminal. */
public final class CheckReportText {
  private static final String INDENT = "  ";

  /** Where the user finds the reasons that are not shown. */
  private static final String FULL_LIST_SOURCE = "--json";

  private CheckReportText() {}

  /**
   * The content of a verdict line.
   *
   * @param name the name of the file or folder
   * @param property the checked property, such as {@code linearizable}
   * @param model the model's name, and how it was chosen
   * @param missingEvents the ignored events in malformed lines
   * @param checkNanos how long the check took
   */
  public record Summary(
      String name,
      String property,
      String model,
      OperationCounts counts,
      MissingEventCounts missingEvents,
      Verdict verdict,
      long checkNanos) {
    /** Describes how the history was checked, and which parts of it were ignored. */
    public String describeCheck() {
      long malformedLines = missingEvents.lineCount();
      String ignoredEvents = missingEvents.describe();
      String noun = malformedLines == 1 ? "line" : "lines";
      return model
          + " · "
          + counts
          + (malformedLines == 0
              ? ""
              : " · %,d malformed %s ignored".formatted(malformedLines, noun))
          + (ignoredEvents.isEmpty() ? "" : " (" + ignoredEvents + ")")
          + " · checked in "
          + Durations.readable(checkNanos);
    }
  }

  /** Formats the verdict as one line. */
  public static String verdictLine(Summary summary, Paint paint) {
    Validity validity = summary.verdict().validity();
    return Paint.harmless(summary.name())
        + ": "
        + paint.verdict(validity, VerdictLine.verdict(validity, summary.property()))
        + " · "
        + summary.describeCheck()
        + "\n";
  }

  /**
   * Formats the reasons for the verdict, and the contradiction if there is one.
   *
   * @param history supplies the times of cited operations; if empty, only the contradiction has
   *     times
   * @param explain whether to explain the contradiction step by step
   * @param columns maximum line width
   */
  public static String details(
      Verdict verdict, Optional<Columns> history, boolean explain, Paint paint, int columns) {
    List<String> lines = new ArrayList<>();
    Optional<Contradiction> shownContradiction = contradictionWithDisplayTimes(verdict, history);
    Function<Reason, String> reasonFormatter =
        reasonFormatter(shownContradiction, history, Reason::toString);
    int width = columns - INDENT.length();
    VerdictReasons.of(verdict, shownContradiction, FULL_LIST_SOURCE, reasonFormatter)
        .forEach(reason -> lines.addAll(WordWrap.wrap(Paint.harmless(reason), width)));
    shownContradiction.ifPresent(contradiction -> {
      lines.addAll(
          ContradictionText.briefTable(contradiction, "--json lists all of them", paint, width));
      if (explain) {
        lines.addAll(ContradictionText.explanation(contradiction, reasonFormatter, width));
      }
    });
    return lines.stream().map(line -> INDENT + line + "\n").collect(Collectors.joining());
  }

  /**
   * Formats the reasons for the verdict as sentences that identify operations by their times.
   *
   * @param fallbackFormatter formats a reason if the recorded times do not distinguish its
   *     operations
   */
  public static List<String> reasons(
      Verdict verdict, Optional<Columns> history, Function<Reason, String> fallbackFormatter) {
    Optional<Contradiction> shownContradiction = contradictionWithDisplayTimes(verdict, history);
    return VerdictReasons.of(
        verdict,
        shownContradiction,
        FULL_LIST_SOURCE,
        reasonFormatter(shownContradiction, history, fallbackFormatter));
  }

  private static Function<Reason, String> reasonFormatter(
      Optional<Contradiction> shownContradiction,
      Optional<Columns> history,
      Function<Reason, String> fallbackFormatter) {
    List<OperationSpan> contradictionSpans =
        shownContradiction.map(Contradiction::operations).orElse(List.of());
    return reason ->
        OperationTimes.ifDistinct(reason, history, contradictionSpans)
            .map(times -> times.format(reason))
            .orElseGet(() -> fallbackFormatter.apply(reason));
  }

  private static Optional<Contradiction> contradictionWithDisplayTimes(
      Verdict verdict, Optional<Columns> history) {
    Optional<Contradiction> recorded = Contradiction.of(verdict);
    if (history.isEmpty()) {
      return recorded;
    }
    RecordedTimes displayTimes = RecordedTimes.forDisplay(history.get());
    return recorded.map(displayTimes::forDisplay);
  }
}
