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

  private CheckReportText() {}

  /**
   * The facts that one line of output shows.
   *
   * @param name of the file or folder
   * @param property that a valid history has: {@code linearizable}
   * @param model it was checked against, and where that choice came from
   * @param omissions what the malformed lines held that were ignored
   */
  public record Summary(
      String name,
      String property,
      String model,
      OperationCounts counts,
      MissingEventCounts omissions,
      Verdict verdict,
      long nanos) {
    /** How the history was checked, and what of it was left out. */
    public String circumstances() {
      long skipped = omissions.lines();
      String omitted = omissions.words();
      return model
          + " · "
          + counts
          + (skipped == 0
              ? ""
              : " · %,d malformed %s ignored".formatted(skipped, skipped == 1 ? "line" : "lines"))
          + (omitted.isEmpty() ? "" : " (" + omitted + ")")
          + " · checked in "
          + Durations.readable(nanos);
    }
  }

  /** Formats the verdict as one line. */
  public static String line(Summary summary, Paint paint) {
    Validity validity = summary.verdict().validity();
    return Paint.harmless(summary.name())
        + ": "
        + paint.verdict(validity, VerdictLine.verdict(validity, summary.property()))
        + " · "
        + summary.circumstances()
        + "\n";
  }

  /**
   * The reasons for the verdict, and the contradiction if there is one.
   *
   * @param history that was checked, whose times name its operations; without it, only the
   *     operations of the contradiction have times
   * @param explain whether to explain the contradiction step by step
   * @param columns maximum line width
   */
  public static String details(
      Verdict verdict, Optional<Columns> history, boolean explain, Paint paint, int columns) {
    List<String> lines = new ArrayList<>();
    Optional<Contradiction> shown = contradiction(verdict, history);
    Function<Reason, String> words = words(shown, history, Reason::toString);
    int width = columns - INDENT.length();
    VerdictReasons.of(verdict, shown, "--json", words)
        .forEach(reason -> lines.addAll(WordWrap.of(Paint.harmless(reason), width)));
    shown.ifPresent(found -> {
      lines.addAll(ContradictionText.brief(found, "--json lists all of them", paint, width));
      if (explain) {
        lines.addAll(ContradictionText.explained(found, words, width));
      }
    });
    return lines.stream().map(line -> INDENT + line + "\n").collect(Collectors.joining());
  }

  /**
   * The reasons for the verdict in whole sentences, which name operations by their times.
   *
   * @param otherwise puts a reason into words if the recorded times do not distinguish its
   *     operations
   */
  public static List<String> reasons(
      Verdict verdict, Optional<Columns> history, Function<Reason, String> otherwise) {
    Optional<Contradiction> shown = contradiction(verdict, history);
    return VerdictReasons.of(verdict, shown, "--json", words(shown, history, otherwise));
  }

  private static Function<Reason, String> words(
      Optional<Contradiction> shown,
      Optional<Columns> history,
      Function<Reason, String> otherwise) {
    List<OperationSpan> core = shown.map(Contradiction::core).orElse(List.of());
    return reason ->
        OperationTimes.ifDistinct(reason, history, core)
            .map(times -> times.text(reason))
            .orElseGet(() -> otherwise.apply(reason));
  }

  private static Optional<Contradiction> contradiction(Verdict verdict, Optional<Columns> history) {
    Optional<Contradiction> recorded = Contradiction.of(verdict);
    return history.isEmpty() ? recorded : recorded.map(RecordedTimes.of(history.get())::of);
  }
}
