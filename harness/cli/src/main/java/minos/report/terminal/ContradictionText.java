package minos.report.terminal;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.history.Op;
import minos.report.Paint;
import minos.report.WordWrap;
import minos.report.picture.ChartFrame;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.text.TextTable;

/**
 * Formats the smallest contradiction for a terminal and for {@code counterexample.txt}. {@link
 * Paint#harmless} escapes control characters in text from the store.
 */
final class ContradictionText {
  private static final List<String> HEADINGS =
      List.of("from", "to", "process", "node", "op", "result");
  private static final String INDENT = "  ";
  private static final String STEP_BULLET = "  - ";
  private static final int ROWS_MAX = 24;
  private static final int REQUEST_LOG_CHARS_MAX = 160;

  private ContradictionText() {}

  /**
   * Formats a table of the non-linearizable operation and its neighbours.
   *
   * @param fullListHint a hint on where to find the omitted operations
   */
  static List<String> briefTable(
      Contradiction contradiction, String fullListHint, Paint paint, int columns) {
    List<OperationSpan> shown = contradiction.excerpt(ROWS_MAX);
    List<String> lines = table(contradiction, shown, paint);
    int omittedBefore = contradiction.operations().indexOf(shown.getFirst());
    int omittedAfter = contradiction.operations().size() - shown.size() - omittedBefore;
    if (omittedBefore + omittedAfter > 0) {
      lines.addAll(
          WordWrap.wrap(
              "not shown: %,d operations before these, %,d after; %s"
                  .formatted(omittedBefore, omittedAfter, fullListHint),
              columns));
    }
    for (OperationSpan span : shown) {
      if (span.index() == contradiction.illegalIndex() && !span.requestLog().isEmpty()) {
        lines.add("request and answer of the operation that fits no order");
        for (String entry : span.requestLog()) {
          String line = ChartFrame.truncate(entry.replaceAll("\\s+", " "), REQUEST_LOG_CHARS_MAX);
          lines.addAll(WordWrap.hanging(INDENT, Paint.harmless(line), columns));
        }
      }
    }
    return lines;
  }

  /**
   * Formats the raw requests and responses, preceded by a blank line; empty if none were recorded.
   */
  static List<String> requestsAndResponses(Contradiction contradiction) {
    List<String> lines = new ArrayList<>();
    for (OperationSpan span : contradiction.operations()) {
      if (!span.requestLog().isEmpty()) {
        lines.add(INDENT + Paint.harmless(span.heading()));
        span.requestLog().stream()
            .flatMap(String::lines)
            .forEach(line -> lines.add(INDENT + INDENT + Paint.harmless(line)));
      }
    }
    if (!lines.isEmpty()) {
      lines.addAll(0, List.of("", "requests and answers"));
    }
    return lines;
  }

  /** A table of some or all of the operations. */
  static List<String> table(Contradiction contradiction, List<OperationSpan> shown, Paint paint) {
    List<String> lines = new ArrayList<>();
    boolean isExcerpt = shown.size() < contradiction.operations().size();
    String title = isExcerpt ? "part of the smallest contradiction" : "the smallest contradiction";
    lines.add(title + (contradiction.key() == null ? "" : ", key " + contradiction.key()));
    List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
    // If all times would print the same, show the indices of the events instead, from which the
    // reader can still see what was concurrent.
    boolean showsTimes =
        !formatSeconds(contradiction.startNanos()).equals(formatSeconds(contradiction.endNanos()));
    shown.forEach(span -> rows.add(row(span, showsTimes)));
    List<String> table = TextTable.formatRows(rows);
    lines.add(paint.quiet(INDENT + table.getFirst()));
    for (int i = 0; i < shown.size(); i++) {
      String line = INDENT + table.get(i + 1); // row 0 holds the headings
      boolean isIllegal = contradiction.illegalIndex() == shown.get(i).index();
      lines.add(isIllegal ? paint.refused(line + "   <- fits no order") : line);
    }
    return lines;
  }

  /**
   * Explains step by step why no order is legal.
   *
   * @param reasonFormatter formats a reason
   */
  static List<String> explanation(
      Contradiction contradiction, Function<Reason, String> reasonFormatter, int columns) {
    List<String> lines = new ArrayList<>(List.of("why no order is legal"));
    for (Reason sentence : Reasons.fromSentences(contradiction.details().explanation().get())) {
      lines.addAll(
          WordWrap.hanging(STEP_BULLET, Paint.harmless(reasonFormatter.apply(sentence)), columns));
    }
    return lines;
  }

  private static String formatEnd(OperationSpan span, boolean showsTimes) {
    Op completion = span.completion();
    if (completion == null || completion.type() == Op.Type.INFO) {
      return "open";
    }
    return showsTimes ? formatSeconds(completion.time()) : "op " + completion.index();
  }

  private static List<String> row(OperationSpan span, boolean showsTimes) {
    return List.of(
        showsTimes ? formatSeconds(span.startTime()) : "op " + span.index(),
        formatEnd(span, showsTimes),
        Integer.toString(span.process()),
        Paint.harmless(span.route()),
        Paint.harmless(span.callText()),
        Paint.harmless(span.resultText()));
  }
}
