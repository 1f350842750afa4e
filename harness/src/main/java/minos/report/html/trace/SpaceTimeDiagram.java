package minos.report.html.trace;

import static minos.report.picture.OperationSpan.seconds;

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
  private static final double LEFT = 62;

  /** The width to the right of the last lane, for the events of the last node. */
  private static final double RIGHT = 64;

  private static final double TOP = 22;
  private static final double BAR = 9;

  private static final double CHARACTER_WIDTH = 5.3;

  /** The arrow of a lost message ends after this share of its way, so that it reaches no lane. */
  private static final double WAY_OF_LOST = 0.9;

  private final TraceExcerpt part;
  private final TraceFocus focus;
  private final List<String> types;
  private final MarkupWriter markup;
  private final TraceLanes lanes;
  private final List<FaultPeriod> faults;
  private final List<NodeStates> states;
  private final TraceLayout axis;

  /**
   * @param types of messages; the i-th has the style class {@code t<i>}
   */
  SpaceTimeDiagram(
      RunTrace trace,
      TraceExcerpt part,
      TraceFocus focus,
      List<String> types,
      MarkupWriter markup) {
    this.part = part;
    this.focus = focus;
    this.types = types;
    this.markup = markup;
    lanes = TraceLanes.of(part, LEFT);
    faults = trace.faults().stream().map(fault -> FaultPeriod.of(fault, trace.end())).toList();
    states =
        NodeStates.of(
                trace.nodes(),
                trace.faults(),
                trace.nodeEvents(),
                OperationSpan.of(trace.fullHistory()),
                trace.end())
            .stream()
            .filter(one -> part.nodes().contains(one.node()))
            .toList();
    axis = new TraceLayout(TraceLayout.marks(part, lanes, faults), part.period().cuts(), TOP);
  }

  void draw() {
    double width = lanes.right() + RIGHT;
    double height = axis.end() + TOP;
    markup.open("div", "class", "space", "tabindex", 0);
    svg("heads", width, 26);
    for (String name : lanes.names()) {
      Svg.text(markup, lanes.heading(name), lanes.x(name), 17, "text-anchor", lanes.anchor(name));
    }
    markup.close();
    svg("diagram", width, height);
    arrowHead();
    grid(width);
    states.forEach(this::states);
    part.period().cuts().forEach(cut -> cut(cut, width));
    part.messages().forEach(this::lines);
    if (part.messages().stream().noneMatch(message -> TraceLanes.isClient(message.sent().from()))) {
      part.operations().forEach(this::answered);
    }
    part.operations().forEach(this::operation);
    part.messages().forEach(this::name);
    notes();
    faults.forEach(fault -> fault(fault, width));
    markup.close().close();
  }

  private void svg(String look, double width, double height) {
    String size = "width:%dpx;height:%dpx".formatted((long) width, (long) height);
    String box = "0 0 %d %d".formatted((long) width, (long) height);
    markup.open(
        "svg", "class", look, "viewBox", box, "preserveAspectRatio", "xMinYMin", "style", size);
  }

  private void arrowHead() {
    Object[] marker = {
      "id", "arrow", "markerWidth", 7, "markerHeight", 6, "refX", 7, "refY", 3, "orient", "auto"
    };
    markup.open("defs").open("marker", marker);
    markup.empty("path", "d", "M0,0 L7,3 L0,6 z").close().close();
  }

  private void grid(double width) {
    markup.open("g", "class", "axis");
    for (long nanos : axis.ticks()) {
      double y = axis.y(nanos);
      markup.leaf("text", seconds(nanos), "x", 4, "y", y + 4);
      markup.empty("line", "x1", LEFT - 8, "x2", width, "y1", y, "y2", y);
    }
    markup.close();
    for (String name : lanes.names()) {
      double x = lanes.x(name);
      markup.empty("line", "x1", x, "x2", x, "y1", 0, "y2", axis.end() + 8, "class", "lane");
    }
  }

  private void states(NodeStates node) {
    for (NodeStates.StatePeriod period : node.periods()) {
      if (period.from() <= part.period().to() && period.to() >= part.period().from()) {
        double top = axis.y(period.from());
        markup.open("g", "class", "node " + period.state().name().toLowerCase(Locale.ROOT));
        markup.leaf("title", period.words());
        Svg.rect(
            markup,
            lanes.x(node.node()) - BAR / 2,
            top,
            BAR,
            Math.max(2, axis.y(period.to()) - top));
        markup.close();
      }
    }
  }

  private void cut(Cut cut, double width) {
    double top = axis.y(cut.from()) + 14;
    double bottom = axis.y(cut.to()) - 10;
    markup.open("g", "class", "gap");
    markup.empty("rect", "x", 0, "y", top, "width", width, "height", Math.max(2, bottom - top));
    String words =
        "%s cut out, with %,d %s"
            .formatted(
                Durations.readable(cut.to() - cut.from()),
                cut.messages(),
                cut.messages() == 1 ? "message" : "messages");
    markup.leaf("text", words, "x", LEFT, "y", (top + bottom) / 2 + 4).close();
  }

  private void lines(Message message) {
    double x1 = lanes.x(message.sent().from());
    double y1 = axis.y(message.sent().nanos());
    double x2 = lanes.x(message.sent().to());
    double near = x2 + Math.signum(x1 - x2) * BAR / 2;
    open(message);
    for (long received : message.received()) {
      double y2 = axis.y(received);
      markup.empty("line", "x1", x1, "y1", y1, "x2", near, "y2", y2, "marker-end", "url(#arrow)");
    }
    message
        .lost()
        .ifPresent(lost -> {
          double end = x1 + WAY_OF_LOST * (x2 - x1);
          double y2 = axis.y(lost.nanos());
          markup.empty("line", "x1", x1, "y1", y1, "x2", end, "y2", y2);
          markup.leaf("text", "✕", "x", end, "y", y2 + 4, "text-anchor", "middle");
        });
    markup.leaf("title", message.inWords()).close();
  }

  /** Draws arrows between an operation and the node that answered it, if that node is known. */
  private void answered(OperationSpan span) {
    if (lanes.names().contains(span.node())) {
      String client = TraceExcerpt.CLIENT + span.process();
      markup.open("g", "class", "asked").leaf("title", ContradictionChart.title(span));
      if (part.shows(span.from())) {
        arrow(client, span.node(), axis.y(span.from()));
      }
      if (part.shows(span.waitedUntil())) {
        arrow(span.node(), client, axis.y(span.waitedUntil()));
      }
      markup.close();
    }
  }

  private void arrow(String from, String to, double y) {
    double end = lanes.x(to) + Math.signum(lanes.x(from) - lanes.x(to)) * BAR / 2;
    Svg.line(markup, lanes.x(from), y, end, y, "marker-end", "url(#arrow)");
  }

  private void open(Message message) {
    String look = "m t" + types.indexOf(message.type());
    markup.open("g", "class", message.lost().isPresent() ? look + " lost" : look);
  }

  /** Writes the name of a message at the end of its arrow. */
  private void name(Message message) {
    List<Long> ends = new ArrayList<>(message.received());
    message.lost().ifPresent(lost -> ends.add(lost.nanos()));
    for (long end : ends) {
      if (part.shows(end)) {
        double start = lanes.x(message.sent().from());
        double x = lanes.x(message.sent().to());
        boolean fromLeft = start <= x;
        x = message.lost().isPresent() ? start + WAY_OF_LOST * (x - start) : x;
        open(message);
        String name = shortened(message.type(), 30);
        x += fromLeft ? -12 : 12;
        Svg.text(
            markup,
            name,
            x,
            axis.y(end) - 2,
            "text-anchor",
            fromLeft ? "end" : "start",
            "class",
            "name");
        markup.leaf("title", message.inWords()).close();
      }
    }
  }

  private void operation(OperationSpan span) {
    String client = TraceExcerpt.CLIENT + span.process();
    double top = axis.y(span.from());
    double bottom = axis.y(span.waitedUntil());
    String outcome = "op " + span.outcome().name().toLowerCase(Locale.ROOT);
    String look =
        focus.refused().contains(span.index())
            ? outcome + " refused"
            : focus.core().isEmpty() || focus.isCore(span) ? outcome : outcome + " dim";
    markup.open("g", "class", look);
    markup.leaf("title", ContradictionChart.title(span));
    double x = lanes.x(client);
    Svg.rect(markup, x - BAR / 2, top, BAR, Math.max(4, bottom - top));
    String label = shortened(ContradictionChart.label(span), 26);
    Svg.text(markup, label, x - BAR, Math.max(top, TOP) + 9, "text-anchor", "end", "class", "over");
    markup.close();
  }

  /** Writes the events of all nodes; events of one node at the same instant share a line. */
  private void notes() {
    Map<String, List<TracedNodeEvent>> together = new LinkedHashMap<>();
    for (TracedNodeEvent note : part.notes()) {
      together
          .computeIfAbsent(note.node() + " " + note.nanos(), none -> new ArrayList<>())
          .add(note);
    }
    together.values().forEach(this::notes);
  }

  private void notes(List<TracedNodeEvent> notes) {
    TracedNodeEvent first = notes.getFirst();
    boolean key = notes.stream().anyMatch(note -> note.beginsLeadership() || note.endsLeadership());
    double x = lanes.x(first.node());
    double y = axis.y(first.nanos()) + TraceLayout.below(namesBeside(first));
    String words = notes.stream().map(TracedNodeEvent::inWords).collect(Collectors.joining("; "));
    markup.open("g", "class", key ? "event key" : "event");
    markup.leaf(
        "title", notes.stream().map(TracedNodeEvent::line).collect(Collectors.joining("\n")));
    markup.empty("circle", "cx", x, "cy", axis.y(first.nanos()), "r", 2.5);
    Svg.text(markup, shortened(words, 20), x + BAR, y + 3);
    markup.close();
  }

  /** Shortens a label to the width of a lane, less a margin. */
  private String shortened(String label, double margin) {
    return ChartFrame.shortened(label, (int) ((lanes.width() - margin) / CHARACTER_WIDTH));
  }

  /** The number of messages whose names stand where the event of a node is to be written. */
  private int namesBeside(TracedNodeEvent note) {
    return (int)
        part.messages().stream()
            .filter(message ->
                lanes.column(message.sent().from(), message.sent().to())
                    == lanes.place(note.node()) + 1)
            .flatMap(message -> message.received().stream())
            .filter(received -> received == note.nanos())
            .count();
  }

  private void fault(FaultPeriod fault, double width) {
    if (part.shows(fault.from())) {
      edge(fault.label(), axis.y(fault.from()), width);
    }
    if (fault.proof().healed() && part.shows(fault.to())) {
      edge("end of " + fault.label(), axis.y(fault.to()), width);
    }
  }

  private void edge(String words, double y, double width) {
    markup.open("g", "class", "edge");
    markup.empty("line", "x1", LEFT, "x2", width, "y1", y, "y2", y);
    markup.leaf("text", words, "x", LEFT + 4, "y", y - 2).close();
  }
}
