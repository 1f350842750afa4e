package minos.report.html.trace;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import minos.report.FaultPeriod;
import minos.report.html.markup.MarkupWriter;
import minos.report.html.trace.TraceExcerpt.Cut;
import minos.report.html.trace.TraceExcerpt.Message;
import minos.report.picture.ChartFrame;
import minos.report.picture.ContradictionChart;
import minos.report.picture.OperationSpan;
import minos.report.picture.Svg;
import minos.report.run.NodeStates;
import minos.time.Durations;
import minos.trace.RunTrace;
import minos.trace.TracedNodeEvent;

/**
 * Draws part of a run as a space-time diagram: a lane for each client and node, time downwards,
 * messages as arrows with their names.
 */
final class SpaceTimeDiagram {
  private static final double LEFT_MARGIN = 62;

  /** The width to the right of the last lane, for the events of the last node. */
  private static final double RIGHT_MARGIN = 64;

  private static final double VERTICAL_MARGIN = 22;
  private static final double HEADINGS_HEIGHT = 26;
  private static final double BAR_WIDTH = 9;

  private static final double CHARACTER_WIDTH = 5.3;

  /**
   * The arrow of a lost message covers only this fraction of the distance, so that it stops short
   * of the lane.
   */
  private static final double LOST_ARROW_FRACTION = 0.9;

  private final TraceExcerpt excerpt;
  private final TraceFocus focus;
  private final List<String> messageTypes;
  private final MarkupWriter markup;
  private final TraceLanes lanes;
  private final List<FaultPeriod> faults;
  private final List<NodeStates> states;
  private final TraceLayout timeAxis;

  /**
   * Lays out the diagram.
   *
   * @param excerpt the part of the trace to draw
   * @param focus the operations to highlight
   * @param messageTypes the message types, which get the CSS classes t0, t1 and so on
   */
  SpaceTimeDiagram(
      RunTrace trace,
      TraceExcerpt excerpt,
      TraceFocus focus,
      List<String> messageTypes,
      MarkupWriter markup) {
    this.excerpt = excerpt;
    this.focus = focus;
    this.messageTypes = messageTypes;
    this.markup = markup;
    lanes = TraceLanes.of(excerpt, LEFT_MARGIN);
    faults = trace.faults().stream().map(fault -> FaultPeriod.of(fault, trace.endNanos())).toList();
    states =
        NodeStates.of(
                trace.nodes(),
                trace.faults(),
                trace.nodeEvents(),
                OperationSpan.of(trace.fullHistory()),
                trace.endNanos())
            .stream()
            .filter(it -> excerpt.nodes().contains(it.node()))
            .toList();
    timeAxis =
        new TraceLayout(
            TraceLayout.marks(excerpt, lanes, faults), excerpt.period().cuts(), VERTICAL_MARGIN);
  }

  void draw() {
    double width = lanes.right() + RIGHT_MARGIN;
    double height = timeAxis.bottom() + VERTICAL_MARGIN;
    markup.open("div", "class", "space", "tabindex", 0);
    openSvg("heads", width, HEADINGS_HEIGHT);
    for (String name : lanes.names()) {
      Svg.text(
          markup, lanes.heading(name), lanes.x(name), 17, "text-anchor", lanes.textAnchor(name));
    }
    markup.close();
    openSvg("diagram", width, height);
    defineArrowHead();
    drawGrid(width);
    states.forEach(this::drawStates);
    excerpt.period().cuts().forEach(cut -> drawOmittedPeriod(cut, width));
    excerpt.messages().forEach(this::drawMessageArrows);
    boolean hasClientMessages =
        excerpt.messages().stream().anyMatch(message -> TraceLanes.isClient(message.sent().from()));
    if (!hasClientMessages) {
      excerpt.operations().forEach(this::drawRequestArrows);
    }
    excerpt.operations().forEach(this::drawOperation);
    excerpt.messages().forEach(this::drawMessageLabel);
    drawNodeEvents();
    faults.forEach(fault -> drawFault(fault, width));
    markup.close().close();
  }

  private void openSvg(String cssClass, double width, double height) {
    String size = "width:%dpx;height:%dpx".formatted((long) width, (long) height);
    String box = "0 0 %d %d".formatted((long) width, (long) height);
    markup.open(
        "svg", "class", cssClass, "viewBox", box, "preserveAspectRatio", "xMinYMin", "style", size);
  }

  private void defineArrowHead() {
    Object[] marker = {
      "id", "arrow", "markerWidth", 7, "markerHeight", 6, "refX", 7, "refY", 3, "orient", "auto"
    };
    markup.open("defs").open("marker", marker);
    markup.emptyTag("path", "d", "M0,0 L7,3 L0,6 z").close().close();
  }

  private void drawGrid(double width) {
    markup.open("g", "class", "axis");
    for (long nanos : timeAxis.ticks()) {
      double y = timeAxis.y(nanos);
      markup.textTag("text", formatSeconds(nanos), "x", 4, "y", y + 4);
      markup.emptyTag("line", "x1", LEFT_MARGIN - 8, "x2", width, "y1", y, "y2", y);
    }
    markup.close();
    for (String name : lanes.names()) {
      double x = lanes.x(name);
      markup.emptyTag(
          "line", "x1", x, "x2", x, "y1", 0, "y2", timeAxis.bottom() + 8, "class", "lane");
    }
  }

  private void drawStates(NodeStates node) {
    for (NodeStates.StatePeriod period : node.periods()) {
      if (period.fromNanos() <= excerpt.period().toNanos()
          && period.toNanos() >= excerpt.period().fromNanos()) {
        double top = timeAxis.y(period.fromNanos());
        markup.open("g", "class", "node " + period.state().name().toLowerCase(Locale.ROOT));
        markup.textTag("title", period.description());
        Svg.rect(
            markup,
            lanes.x(node.node()) - BAR_WIDTH / 2,
            top,
            BAR_WIDTH,
            Math.max(2, timeAxis.y(period.toNanos()) - top));
        markup.close();
      }
    }
  }

  private void drawOmittedPeriod(Cut cut, double width) {
    double top = timeAxis.y(cut.fromNanos()) + 14;
    double bottom = timeAxis.y(cut.toNanos()) - 10;
    markup.open("g", "class", "gap");
    markup.emptyTag("rect", "x", 0, "y", top, "width", width, "height", Math.max(2, bottom - top));
    String label =
        "%s cut out, with %,d %s"
            .formatted(
                Durations.readable(cut.toNanos() - cut.fromNanos()),
                cut.omittedMessageCount(),
                cut.omittedMessageCount() == 1 ? "message" : "messages");
    markup.textTag("text", label, "x", LEFT_MARGIN, "y", (top + bottom) / 2 + 4).close();
  }

  private void drawMessageArrows(Message message) {
    double x1 = lanes.x(message.sent().from());
    double y1 = timeAxis.y(message.sent().nanos());
    double x2 = lanes.x(message.sent().to());
    double tipX = arrowTipX(x1, x2);
    openMessageGroup(message);
    for (long receivedNanos : message.receiveTimes()) {
      double y2 = timeAxis.y(receivedNanos);
      markup.emptyTag(
          "line", "x1", x1, "y1", y1, "x2", tipX, "y2", y2, "marker-end", "url(#arrow)");
    }
    message
        .lost()
        .ifPresent(lost -> {
          double crossX = x1 + LOST_ARROW_FRACTION * (x2 - x1);
          double y2 = timeAxis.y(lost.nanos());
          markup.emptyTag("line", "x1", x1, "y1", y1, "x2", crossX, "y2", y2);
          markup.textTag("text", "✕", "x", crossX, "y", y2 + 4, "text-anchor", "middle");
        });
    markup.textTag("title", message.describe()).close();
  }

  /** Draws arrows between an operation and the node that answered it, if that node is known. */
  private void drawRequestArrows(OperationSpan span) {
    if (lanes.names().contains(span.node())) {
      String client = TraceExcerpt.CLIENT_PREFIX + span.process();
      markup.open("g", "class", "asked").textTag("title", ContradictionChart.tooltip(span));
      if (excerpt.shows(span.startTime())) {
        drawArrow(client, span.node(), timeAxis.y(span.startTime()));
      }
      if (excerpt.shows(span.waitEndNanos())) {
        drawArrow(span.node(), client, timeAxis.y(span.waitEndNanos()));
      }
      markup.close();
    }
  }

  private void drawArrow(String from, String to, double y) {
    double tipX = arrowTipX(lanes.x(from), lanes.x(to));
    Svg.line(markup, lanes.x(from), y, tipX, y, "marker-end", "url(#arrow)");
  }

  /** An arrow ends at the near edge of the receiver's bar. */
  private static double arrowTipX(double senderX, double receiverX) {
    return receiverX + Math.signum(senderX - receiverX) * BAR_WIDTH / 2;
  }

  private void openMessageGroup(Message message) {
    // Two CSS classes: m for any message, and t0, t1 and so on for its type.
    String cssClass = "m t" + messageTypes.indexOf(message.type());
    markup.open("g", "class", message.lost().isPresent() ? cssClass + " lost" : cssClass);
  }

  /** Writes the name of a message at the end of its arrow. */
  private void drawMessageLabel(Message message) {
    List<Long> arrowEndTimes = new ArrayList<>(message.receiveTimes());
    message.lost().ifPresent(lost -> arrowEndTimes.add(lost.nanos()));
    for (long endNanos : arrowEndTimes) {
      if (excerpt.shows(endNanos)) {
        double senderX = lanes.x(message.sent().from());
        double receiverX = lanes.x(message.sent().to());
        boolean fromLeft = senderX <= receiverX;
        double arrowEndX =
            message.lost().isPresent()
                ? senderX + LOST_ARROW_FRACTION * (receiverX - senderX)
                : receiverX;
        double x = fromLeft ? arrowEndX - 12 : arrowEndX + 12;
        openMessageGroup(message);
        String name = shortened(message.type(), /* margin= */ 30);
        Svg.text(
            markup,
            name,
            x,
            timeAxis.y(endNanos) - 2,
            "text-anchor",
            fromLeft ? "end" : "start",
            "class",
            "name");
        markup.textTag("title", message.describe()).close();
      }
    }
  }

  private void drawOperation(OperationSpan span) {
    String client = TraceExcerpt.CLIENT_PREFIX + span.process();
    double top = timeAxis.y(span.startTime());
    double bottom = timeAxis.y(span.waitEndNanos());
    markup.open("g", "class", cssClass(span));
    markup.textTag("title", ContradictionChart.tooltip(span));
    double x = lanes.x(client);
    Svg.rect(markup, x - BAR_WIDTH / 2, top, BAR_WIDTH, Math.max(4, bottom - top));
    String label = shortened(ContradictionChart.label(span), /* margin= */ 26);
    Svg.text(
        markup,
        label,
        x - BAR_WIDTH,
        Math.max(top, VERTICAL_MARGIN) + 9,
        "text-anchor",
        "end",
        "class",
        "over");
    markup.close();
  }

  private String cssClass(OperationSpan span) {
    String outcome = "op " + span.outcome().name().toLowerCase(Locale.ROOT);
    if (focus.illegalIndices().contains(span.index())) {
      return outcome + " refused";
    }
    boolean isBackground = !focus.contradiction().isEmpty() && !focus.isInContradiction(span);
    return isBackground ? outcome + " dim" : outcome;
  }

  /** Writes the events of all nodes; events of one node at the same instant share a line. */
  private void drawNodeEvents() {
    Map<String, List<TracedNodeEvent>> byNodeAndTime = new LinkedHashMap<>();
    for (TracedNodeEvent event : excerpt.nodeEvents()) {
      byNodeAndTime
          .computeIfAbsent(event.node() + " " + event.nanos(), none -> new ArrayList<>())
          .add(event);
    }
    byNodeAndTime.values().forEach(this::drawNodeEvents);
  }

  private void drawNodeEvents(List<TracedNodeEvent> events) {
    TracedNodeEvent first = events.getFirst();
    boolean changesLeadership =
        events.stream().anyMatch(event -> event.beginsLeadership() || event.endsLeadership());
    double x = lanes.x(first.node());
    double y = timeAxis.y(first.nanos()) + TraceLayout.labelOffset(countCollidingLabels(first));
    String label = events.stream().map(TracedNodeEvent::describe).collect(Collectors.joining("; "));
    markup.open("g", "class", changesLeadership ? "event key" : "event");
    markup.textTag(
        "title", events.stream().map(TracedNodeEvent::line).collect(Collectors.joining("\n")));
    markup.emptyTag("circle", "cx", x, "cy", timeAxis.y(first.nanos()), "r", 2.5);
    Svg.text(markup, shortened(label, /* margin= */ 20), x + BAR_WIDTH, y + 3);
    markup.close();
  }

  /** Truncates a label to the lane width minus a margin. */
  private String shortened(String label, double margin) {
    return ChartFrame.truncate(label, (int) ((lanes.width() - margin) / CHARACTER_WIDTH));
  }

  /** The number of message labels at the position where a node's event will be written. */
  private int countCollidingLabels(TracedNodeEvent event) {
    return (int)
        excerpt.messages().stream()
            .filter(message ->
                lanes.labelColumn(message.sent().from(), message.sent().to())
                    == lanes.columnRightOf(event.node()))
            .flatMap(message -> message.receiveTimes().stream())
            .filter(received -> received == event.nanos())
            .count();
  }

  private void drawFault(FaultPeriod fault, double width) {
    if (excerpt.shows(fault.from())) {
      drawFaultBoundary(fault.label(), timeAxis.y(fault.from()), width);
    }
    if (fault.proof().healed() && excerpt.shows(fault.to())) {
      drawFaultBoundary("end of " + fault.label(), timeAxis.y(fault.to()), width);
    }
  }

  private void drawFaultBoundary(String label, double y, double width) {
    markup.open("g", "class", "edge");
    markup.emptyTag("line", "x1", LEFT_MARGIN, "x2", width, "y1", y, "y2", y);
    markup.textTag("text", label, "x", LEFT_MARGIN + 4, "y", y - 2).close();
  }
}
