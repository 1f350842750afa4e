package minos.report.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import minos.check.Validity;
import minos.json.JsonTrees;
import minos.report.Paint;
import minos.report.statistics.FaultImpact;
import minos.results.runs.RunSummary;
import minos.text.TextTable;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;

/** Formats runs as a table for a terminal. */
public final class RunTable {
  private static final List<String> HEADINGS =
      List.of("verdict", "in", "seed", "flaws", "ops", "avail", "p99", "recovery", "path", "why");
  private static final int REASON_WIDTH_MIN = 12;

  private RunTable() {}

  /**
   * Formats a heading and one line per run; empty if there are no runs.
   *
   * @param columns the line width; only the reason column is truncated to fit, and errors of
   *     unreadable runs stay whole
   */
  public static List<String> formatLines(List<RunSummary> runs, Paint paint, int columns) {
    if (runs.isEmpty()) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(HEADINGS);
    runs.forEach(run -> rows.add(row(run)));
    List<String> lines = new ArrayList<>(TextTable.formatRows(rows));
    lines.set(0, paint.quiet(lines.getFirst()));
    for (int i = 0; i < runs.size(); i++) {
      int rowIndex = i + 1; // row 0 has the headings
      String line = truncateReason(lines.get(rowIndex), rows.get(rowIndex), columns);
      lines.set(rowIndex, colourVerdict(line, runs.get(i), paint));
    }
    return List.copyOf(lines);
  }

  /** The summary as one line of JSON. */
  public static String json(RunSummary run) {
    return JsonTrees.toTree(run).toString();
  }

  /** Formats a duration; empty if unknown. */
  public static String formatNanos(@Nullable Long nanos) {
    return nanos == null ? "" : Durations.readable(nanos);
  }

  /** Formats a percentage; empty if unknown. */
  public static String formatPercent(@Nullable Double share) {
    return share == null ? "" : FaultImpact.percent(OptionalDouble.of(share));
  }

  private static List<String> row(RunSummary run) {
    return List.of(
        run.verdict(),
        run.world(),
        run.isReadable() ? Long.toString(run.seed()) : "",
        run.flaws(),
        run.ops() == 0 ? "" : String.format(Locale.ROOT, "%,d", run.ops()),
        formatPercent(run.availability()),
        formatNanos(run.p99Nanos()),
        formatNanos(run.recoveryNanos()),
        run.path(),
        Paint.harmless(run.shortReason()).strip());
  }

  private static String truncateReason(String line, List<String> row, int columns) {
    String verdict = row.getFirst();
    String reason = row.getLast();
    boolean keepsWholeLine = verdict.equals(RunSummary.UNREADABLE) || reason.isEmpty();
    int reasonStart = line.length() - reason.length();
    int lineWidthMax = Math.max(columns, reasonStart + REASON_WIDTH_MIN);
    return keepsWholeLine || line.length() <= lineWidthMax
        ? line
        : line.substring(0, lineWidthMax - 1) + "…";
  }

  private static String colourVerdict(String line, RunSummary run, Paint paint) {
    String verdict = run.verdict();
    for (Validity validity : Validity.values()) {
      if (verdict.equals(validity.name().toLowerCase(Locale.ROOT))) {
        return paint.verdict(validity, verdict) + line.substring(verdict.length());
      }
    }
    return line;
  }
}
