package minos.report.html.trace;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import minos.history.Op;
import minos.report.FaultPeriod;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.OperationSpan;
import minos.results.logs.NodeLogs;
import minos.trace.RunTrace;
import minos.trace.TracedNodeEvent;

/**
 * A chronological table of client operations, faults and node events. Each node's column shows its
 * log lines and leadership changes.
 */
final class TimelineTable {
  private static final int OPERATIONS_MAX = 60;
  private static final int CLIENT_COLUMN = 0;
  private static final int ALL_COLUMNS = -1;

  /**
   * A row of the table.
   *
   * @param column {@link #CLIENT_COLUMN}, {@link #ALL_COLUMNS}, or a node's column, from 1
   */
  private record Row(long nanos, int column, String text, String cssClass) {}

  private final RunTrace trace;
  private final TraceFocus focus;
  private final List<NodeLogs.Line> log;
  private final List<Row> rows = new ArrayList<>();

  /**
   * Creates the table.
   *
   * @param log the log lines of all nodes, ordered by time
   */
  TimelineTable(RunTrace trace, TraceFocus focus, List<NodeLogs.Line> log) {
    this.trace = trace;
    this.focus = focus;
    this.log = log;
  }

  void write(MarkupWriter markup) {
    log.forEach(line -> addNodeRow(line.nanos(), line.node(), line.text(), /* cssClass= */ "says"));
    addOperationRows();
    long firstNanos = rows.stream().mapToLong(Row::nanos).min().orElse(focus.fromNanos());
    long lastNanos = rows.stream().mapToLong(Row::nanos).max().orElse(focus.toNanos());
    for (TracedNodeEvent event : trace.nodeEvents()) {
      boolean changesLeadership = event.beginsLeadership() || event.endsLeadership();
      if (changesLeadership && event.nanos() >= firstNanos && event.nanos() <= lastNanos) {
        addNodeRow(event.nanos(), event.node(), event.describe(), /* cssClass= */ "leads");
      }
    }
    trace.faults().stream()
        .map(fault -> FaultPeriod.of(fault, trace.endNanos()))
        .filter(fault -> fault.overlaps(firstNanos, lastNanos))
        .forEach(fault -> addFaultRows(fault, firstNanos, lastNanos));
    rows.sort(Comparator.comparingLong(Row::nanos)); // rows of equal time keep their order
    writeTable(markup);
  }

  private void addNodeRow(long nanos, String node, String text, String cssClass) {
    rows.add(new Row(nanos, trace.nodes().indexOf(node) + 1, text, cssClass));
  }

  /**
   * Adds the operations that prove the violation or, if there are none, the first unsuccessful
   * operations.
   */
  private void addOperationRows() {
    List<OperationSpan> spans =
        focus.contradiction().isEmpty()
            ? OperationSpan.of(trace.fullHistory()).stream()
                .filter(span ->
                    span.startTime() >= focus.fromNanos() && span.startTime() <= focus.toNanos())
                .filter(span -> span.outcome() != Op.Type.OK)
                .limit(OPERATIONS_MAX)
                .toList()
            : focus.contradiction();
    for (OperationSpan span : spans) {
      String client = "process " + span.process() + ": ";
      String cssClass = focus.illegalIndices().contains(span.index()) ? "client refused" : "client";
      rows.add(new Row(span.startTime(), CLIENT_COLUMN, client + span.callText() + " …", cssClass));
      boolean hasCompletion = span.waitEndNanos() != Long.MAX_VALUE;
      if (hasCompletion) {
        String completion = client + span.callText() + " → " + span.resultText();
        String node = span.node().isEmpty() ? "" : " (" + span.route() + ")";
        rows.add(new Row(span.waitEndNanos(), CLIENT_COLUMN, completion + node, cssClass));
      }
    }
  }

  private void addFaultRows(FaultPeriod fault, long firstNanos, long lastNanos) {
    String since = fault.from() < firstNanos ? " since " + formatSeconds(fault.from()) : "";
    rows.add(
        new Row(Math.max(firstNanos, fault.from()), ALL_COLUMNS, fault.label() + since, "fault"));
    if (fault.to() <= lastNanos) {
      rows.add(new Row(fault.to(), ALL_COLUMNS, "end of " + fault.label(), "fault"));
    }
  }

  private void writeTable(MarkupWriter markup) {
    int columns = trace.nodes().size() + 1;
    markup.open("div", "class", "space", "tabindex", 0).open("table", "class", "timeline");
    markup.open("thead").open("tr").textTag("th", "time").textTag("th", "clients");
    trace.nodes().forEach(node -> markup.textTag("th", node));
    markup.close().close().open("tbody");
    for (Row row : rows) {
      markup.open("tr", "class", row.cssClass());
      markup.textTag("td", formatSeconds(row.nanos()), "class", "number");
      if (row.column() == ALL_COLUMNS) {
        markup.textTag("td", row.text(), "colspan", columns);
      } else {
        // Pad up to the row's column. Its text then spans all columns to the right.
        for (int column = 0; column < row.column(); column++) {
          markup.textTag("td", "");
        }
        String node = row.column() == CLIENT_COLUMN ? "" : trace.nodes().get(row.column() - 1);
        markup.textTag("td", row.text(), "colspan", columns - row.column(), "data-node", node);
      }
      markup.close();
    }
    markup.close().close().close(); // tbody, table and div
  }
}
