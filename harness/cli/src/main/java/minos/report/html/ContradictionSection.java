package minos.report.html;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import minos.check.proof.Reasons;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.Contradiction;
import minos.report.picture.ContradictionChart;
import minos.report.picture.OperationSpan;
import minos.report.run.Story;
import minos.report.run.Timeline;

/** Shows the smallest contradiction as a table, a chart and an explanation. */
final class ContradictionSection {
  private static final int ROWS_MAX = 40;

  private ContradictionSection() {}

  /**
   * Writes the section.
   *
   * @param file the name of a file next to the page that has the full contradiction, if any
   */
  static void write(
      MarkupWriter markup, Timeline timeline, Contradiction contradiction, Optional<String> file) {
    markup.textTag("h2", "The smallest contradiction" + Html.keySuffix(contradiction.key()));
    // The longest legal order: maps each operation's index to the object's state after it.
    SequencedMap<Long, String> stateAfterOp = contradiction.details().order().get();
    writeTable(markup, contradiction, stateAfterOp, file);
    writeFaults(markup, timeline, contradiction);
    new ContradictionChart(
            timeline.spansOf(contradiction.key()),
            contradiction.excerpt(ROWS_MAX).stream()
                .map(OperationSpan::index)
                .collect(Collectors.toSet()),
            stateAfterOp,
            contradiction.illegalIndex(),
            timeline.faultPeriods())
        .draw(markup);
    markup.textTag("h3", "Why no order is legal").open("ul");
    Reasons.fromSentences(contradiction.details().explanation().get())
        .forEach(sentence -> markup.textTag("li", timeline.formatWithTimes(sentence)));
    markup.close();
    writeRawRequests(markup, contradiction);
    file.ifPresent(name -> markup.open("p").textTag("a", name, "href", "./" + name).close());
  }

  private static void writeRawRequests(MarkupWriter markup, Contradiction contradiction) {
    List<OperationSpan> spansWithRequests =
        contradiction.excerpt(ROWS_MAX).stream()
            .filter(span -> !span.requestLog().isEmpty())
            .toList();
    if (!spansWithRequests.isEmpty()) {
      markup.textTag("h3", "Requests and answers");
    }
    for (OperationSpan span : spansWithRequests) {
      Html.note(
          markup,
          span.heading()
              + (span.index() == contradiction.illegalIndex() ? " ← fits no order" : ""));
      markup.textTag("pre", String.join("\n", span.requestLog()), "class", "log", "tabindex", 0);
    }
  }

  private static void writeFaults(
      MarkupWriter markup, Timeline timeline, Contradiction contradiction) {
    // With several faults, the section "What happened" lists them instead.
    if (timeline.faultPeriods().isEmpty() || Story.of(timeline, ROWS_MAX).hasSeveralFaults()) {
      return;
    }
    String nearbyFaults = timeline.describeFaultsAround(contradiction);
    markup.textTag("p", Character.toUpperCase(nearbyFaults.charAt(0)) + nearbyFaults.substring(1));
  }

  private static void writeTable(
      MarkupWriter markup,
      Contradiction contradiction,
      SequencedMap<Long, String> stateAfterOp,
      Optional<String> file) {
    markup.open("div", "class", "scroll").open("table", "class", "core");
    List<String> headings =
        List.of("order", "from", "to", "process", "node", "operation", "result", "state after");
    List<String> withoutOrderAndState = headings.subList(1, headings.size() - 1);
    Html.headings(markup, (stateAfterOp.isEmpty() ? withoutOrderAndState : headings).stream());
    contradiction
        .excerpt(ROWS_MAX)
        .forEach(span -> writeRow(markup, contradiction, span, stateAfterOp));
    markup.close().close();
    int omittedCount = contradiction.operations().size() - ROWS_MAX;
    if (omittedCount > 0) {
      Html.note(
          markup,
          omittedCount
              + " more operations come before and after these"
              + file.map(name -> ", see " + name).orElse(""));
    }
  }

  private static void writeRow(
      MarkupWriter markup,
      Contradiction contradiction,
      OperationSpan span,
      SequencedMap<Long, String> stateAfterOp) {
    boolean isIllegal = contradiction.illegalIndex() == span.index();
    int position = List.copyOf(stateAfterOp.keySet()).indexOf(span.index());
    markup.open("tr", "class", isIllegal ? "refused" : "agreed");
    if (!stateAfterOp.isEmpty()) {
      String markIfUnordered = isIllegal ? "✗" : "";
      markup.textTag("td", position >= 0 ? position + 1 : markIfUnordered, "class", "number");
    }
    markup.textTag("td", formatSeconds(span.startTime()), "class", "number");
    String end =
        span.latestEffectNanos() == Long.MAX_VALUE
            ? "open"
            : formatSeconds(span.latestEffectNanos());
    // On narrow screens, a row becomes a sentence, with data-before as each value's prefix.
    markup.textTag("td", end, "class", "number", "data-before", "to");
    markup.textTag("td", span.process(), "class", "number", "data-before", "process");
    markup.textTag("td", span.route(), "data-before", "node");
    markup.textTag("td", span.callText(), "class", "call");
    markup.textTag(
        "td", span.resultText() + (isIllegal ? "  ← fits no order" : ""), "data-before", "→");
    if (!stateAfterOp.isEmpty()) {
      markup.textTag(
          "td", stateAfterOp.getOrDefault(span.index(), ""), "data-before", "state after:");
    }
    markup.close();
  }
}
