package minos.report.terminal;

import static minos.report.picture.OperationSpan.seconds;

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

/** Formats the smallest contradiction for a terminal and for {@code counterexample.txt}. */
final class ContradictionText {
  private static final List<String> HEADINGS =
      List.of("from", "to", "process", "node", "op", "result");
  private static final String INDENT = "  ";
  private static final String STEP = "  - ";
  private static final int ROWS_MAX = 24;
  private static final int BRIEF_LENGTH = 160;

  private ContradictionText() {}

  /**
   * A table of the operations around the one that fits no order.
   *
   * @param rest tells the reader where to find the others
   */
  static List<String> brief(Contradiction found, String rest, Paint paint, int columns) {
    List<OperationSpan> shown = found.excerpt(ROWS_MAX);
    List<String> lines = table(found, shown, paint);
    int before = found.core().indexOf(shown.getFirst());
    int after = found.core().size() - shown.size() - before;
    if (before + after > 0) {
      lines.addAll(
          WordWrap.of(
              "not shown: %,d operations before these, %,d after; %s"
                  .formatted(before, after, rest),
              columns));
    }
    for (OperationSpan span : shown) {
      if (span.index() == found.refused() && !span.exchange().isEmpty()) {
        lines.add("request and answer of the operation that fits no order");
        for (String entry : span.exchange()) {
          String line = ChartFrame.shortened(entry.replaceAll("\\s+", " "), BRIEF_LENGTH);
          lines.addAll(WordWrap.hanging(INDENT, Paint.harmless(line), columns));
        }
      }
    }
    return lines;
  }

  /**
   * The requests and answers of all operations, after an empty line; empty if none was recorded.
   */
  static List<String> exchanges(Contradiction found) {
    List<String> lines = new ArrayList<>();
    for (OperationSpan span : found.core()) {
      if (!span.exchange().isEmpty()) {
        lines.add(INDENT + Paint.harmless(span.heading()));
        span.exchange().stream()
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
  static List<String> table(Contradiction found, List<OperationSpan> shown, Paint paint) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (shown.size() < found.core().size()
                ? "part of the smallest contradiction"
                : "the smallest contradiction")
            + (found.key() == null ? "" : ", key " + found.key()));
    List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
    // Without times, the indices of the events show what was concurrent.
    boolean timed = !seconds(found.from()).equals(seconds(found.seenNanos()));
    shown.forEach(span -> rows.add(row(span, timed)));
    List<String> table = TextTable.lines(rows);
    lines.add(paint.quiet(INDENT + table.getFirst()));
    for (int i = 0; i < shown.size(); i++) {
      String line = INDENT + table.get(i + 1);
      boolean refused = found.refused() == shown.get(i).index();
      lines.add(refused ? paint.refused(line + "   <- fits no order") : line);
    }
    return lines;
  }

  /**
   * Explains step by step why no order is legal.
   *
   * @param timed puts a reason into words
   */
  static List<String> explained(Contradiction found, Function<Reason, String> timed, int columns) {
    List<String> lines = new ArrayList<>(List.of("why no order is legal"));
    for (Reason sentence : Reasons.in(found.details().explanation().get())) {
      lines.addAll(WordWrap.hanging(STEP, Paint.harmless(timed.apply(sentence)), columns));
    }
    return lines;
  }

  private static String end(OperationSpan span, boolean timed) {
    Op ended = span.ended();
    if (ended == null || ended.type() == Op.Type.INFO) {
      return "open";
    }
    return timed ? seconds(ended.time()) : "op " + ended.index();
  }

  private static List<String> row(OperationSpan span, boolean timed) {
    return List.of(
        timed ? seconds(span.from()) : "op " + span.index(),
        end(span, timed),
        Integer.toString(span.process()),
        Paint.harmless(span.node()),
        Paint.harmless(span.call()),
        Paint.harmless(span.result()));
  }
}
