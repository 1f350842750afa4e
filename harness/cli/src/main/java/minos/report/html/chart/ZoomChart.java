package minos.report.html.chart;

import static minos.report.picture.ChartFrame.CHARACTER_WIDTH;
import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.report.FaultPeriod;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.BarLabel;
import minos.report.picture.ChartFrame;
import minos.report.picture.Contradiction;
import minos.report.picture.ContradictionChart;
import minos.report.picture.LabelSpace;
import minos.report.picture.OperationSpan;
import minos.report.picture.Svg;
import minos.report.picture.TimeAxis;
import minos.report.run.NodeStates;
import minos.report.run.Timeline;

/**
 * Draws node states, faults and each client's operations on one object. Also embeds nearby
 * off-screen data, so that the page's script can zoom and scroll. Embedded times are in
 * microseconds.
 */
public final class ZoomChart {
  /**
   * The maximum number of operations in the page; those nearest to the visible window are kept.
   * Each takes about 250 bytes.
   */
  private static final int OPS_MAX = 2_000;

  private static final int LANES_MAX = 40;
  private static final double LABEL_HEIGHT = 18;
  private static final double NODE_HEIGHT = 13;
  private static final double LANE_HEIGHT = 22;
  private static final double AXIS_LABELS_HEIGHT = 22;
  private static final double LABEL_PADDING = 4;
  private static final double SIDE_LABEL_GAP = 6;
  private static final int FAULT_LABEL_Y = 10;
  private static final int BAR_OVERHANG = 4;
  private static final int BAR_WIDTH_MIN = 2;

  private static final int SIDE_LABEL_CHARS = 24;
  private static final int LANE_NAME_CHARS = 13;
  private static final long NANOS_PER_MICRO = 1_000;

  /** A button: its action in the page's script, its label and its hotkey. */
  private record Button(String action, String label, String hotkey) {}

  private static final List<Button> BUTTONS =
      List.of(
          new Button("out", "−", "-"),
          new Button("in", "+", "+"),
          new Button("left", "◀", "←"),
          new Button("right", "▶", "→"),
          new Button("home", "reset", "0"),
          new Button("whole", "whole run", "Home"),
          new Button("previous", "previous", "p"),
          new Button("next", "next", "n"));

  /** The drawing order of operations. Earlier layers get label space first. */
  private enum Layer {
    BACKGROUND,
    ILLEGAL_OPERATION,
    REST_OF_CONTRADICTION
  }

  private final Timeline timeline;
  private final MarkupWriter markup;
  private final TimeAxis axis;
  private final Map<Integer, Integer> laneByClient = new HashMap<>();

  /**
   * The process number that labels each client's lane. Of a client's processes, it is one in the
   * contradiction, or else the one nearest to the visible window.
   */
  private final Map<Integer, Integer> processByClient = new HashMap<>();

  private final LabelSpace labelSpace = new LabelSpace();
  private final List<OperationSpan> drawnSpans;
  private final int operationsOnKey;

  /** The row of each fault's strip; empty if the faults are drawn as full-height bands. */
  private final List<Integer> faultRows;

  private final double nodesTop;
  private final double lanesTop;
  private final double bottom;

  /**
   * Where the last fault label ends. Faults overlap, so the next label starts no earlier than this.
   */
  private double faultLabelsEnd;

  public ZoomChart(Timeline timeline, MarkupWriter markup) {
    this.timeline = timeline;
    this.markup = markup;
    ZoomWindow window = ZoomWindow.of(timeline);
    axis = TimeAxis.linear(window.fromNanos(), window.toNanos());
    List<OperationSpan> spans = timeline.spansOf(window.keyToShow(timeline));
    operationsOnKey = spans.size();
    List<OperationSpan> nearbySpans = nearestSpans(spans, window);
    TreeSet<Integer> clients =
        nearbySpans.stream()
            .map(this::client)
            .distinct()
            .limit(LANES_MAX)
            .collect(Collectors.toCollection(TreeSet::new));
    clients.forEach(client -> laneByClient.put(client, laneByClient.size()));
    nearbySpans.forEach(span -> processByClient.putIfAbsent(client(span), span.process()));
    drawnSpans =
        nearbySpans.stream()
            .filter(span -> clients.contains(client(span)))
            .sorted(Comparator.comparing(this::layer).thenComparingLong(OperationSpan::startTime))
            .toList();
    faultRows = ChartFrame.stripRows(timeline.faultPeriods());
    nodesTop =
        LABEL_HEIGHT + (faultRows.isEmpty() ? 0 : ChartFrame.STRIPS_MAX * ChartFrame.STRIP_HEIGHT);
    lanesTop = nodesTop + timeline.nodes().size() * NODE_HEIGHT + 8;
    bottom = lanesTop + laneByClient.size() * LANE_HEIGHT;
  }

  /**
   * Selects up to {@link #OPS_MAX} operations: the contradiction's first, then those nearest to the
   * window.
   */
  private List<OperationSpan> nearestSpans(List<OperationSpan> spans, ZoomWindow window) {
    Set<Long> contradictionIndexes =
        timeline.contradiction().stream()
            .flatMap(contradiction -> contradiction.operations().stream())
            .map(OperationSpan::index)
            .collect(Collectors.toSet());
    return spans.stream()
        .sorted(
            Comparator.comparingLong(span ->
                contradictionIndexes.contains(span.index()) ? -1 : window.distanceNanos(span)))
        .limit(OPS_MAX)
        .toList();
  }

  /**
   * The client of an operation. After an unknown outcome, process p continues as p + clientCount.
   * If the client count is unknown, each process counts as a client.
   */
  private int client(OperationSpan span) {
    return timeline.clientCount() == 0 ? span.process() : span.process() % timeline.clientCount();
  }

  private int lane(OperationSpan span) {
    return Objects.requireNonNull(laneByClient.get(client(span)));
  }

  /** Shows one object in detail, with buttons to zoom and scroll. */
  public static void writeSection(MarkupWriter markup, Timeline timeline) {
    markup.textTag(
        "h2",
        "Operations in real time" + Html.keySuffix(ZoomWindow.of(timeline).keyToShow(timeline)));
    if (timeline.spans().isEmpty()) {
      markup.textTag("p", "No operations to draw.");
      return;
    }
    // The page's script unhides the buttons, and fills in the empty elements below.
    markup.open("div", "id", "tools", "hidden", "hidden");
    for (Button button : BUTTONS) {
      String tooltip = button.action() + " (key " + button.hotkey() + ")";
      markup.textTag(
          "button", button.label(), "type", "button", "data-do", button.action(), "title", tooltip);
    }
    markup.textTag("span", "", "id", "range", "class", "note");
    markup.close();
    new ZoomChart(timeline, markup).draw();
    markup.textTag("output", "", "id", "chosen", "aria-live", "polite");
  }

  public void draw() {
    markup.open("div", "class", "scroll");
    List<Object> attributes = new ArrayList<>(List.of("id", "zoom"));
    attributes.addAll(List.of("data-left", ChartFrame.LEFT, "data-right", ChartFrame.RIGHT));
    attributes.addAll(
        List.of(
            "data-top",
            nodesTop,
            "data-bottom",
            bottom,
            "data-end",
            timeline.endNanos() / NANOS_PER_MICRO));
    attributes.addAll(
        List.of(
            "data-from", axis.from() / NANOS_PER_MICRO, "data-to", axis.to() / NANOS_PER_MICRO));
    Svg.open(
        markup,
        bottom + AXIS_LABELS_HEIGHT,
        "Operations by client over time, with faults and node states; the log and the tables have"
            + " the same data",
        attributes.toArray());
    ChartFrame.defineClipPath(markup, bottom);
    ChartFrame.drawAxis(markup, axis, nodesTop, bottom);
    markup.open("g", "clip-path", "url(#plot)");
    IntStream.range(0, timeline.faultPeriods().size()).forEach(this::drawFault);
    drawNodeStates();
    drawnSpans.stream().filter(this::isInContradiction).forEach(this::reserveBarSpace);
    drawnSpans.forEach(this::drawOperation);
    markup.close();
    drawLaneNames();
    markup.close().close();
    Html.note(markup, caption());
  }

  private void drawFault(int index) {
    FaultPeriod fault = timeline.faultPeriods().get(index);
    openGroup(ChartFrame.cssClass(fault, faultRows), fault.from(), fault.to(), fault.label());
    markup.textTag("title", fault.label());
    if (faultRows.isEmpty()) {
      drawBar(fault.from(), fault.to(), /* top= */ 0, bottom);
    } else {
      double top = LABEL_HEIGHT - 4 + faultRows.get(index) * ChartFrame.STRIP_HEIGHT;
      drawBar(fault.from(), fault.to(), top, ChartFrame.STRIP_HEIGHT - 1);
    }
    double left = Math.max(axis.x(fault.from()), faultLabelsEnd);
    String label = BarLabel.ofFault(fault.label(), fittingCharacters(left, fault.to()));
    if (isVisible(fault.from(), fault.to()) && !label.isEmpty()) {
      markup.textTag("text", label, "x", left + LABEL_PADDING, "y", FAULT_LABEL_Y);
      faultLabelsEnd = left + LABEL_PADDING + label.length() * CHARACTER_WIDTH;
    }
    markup.close();
  }

  private void drawNodeStates() {
    for (int i = 0; i < timeline.nodes().size(); i++) {
      double top = nodesTop + i * NODE_HEIGHT;
      double middle = top + NODE_HEIGHT / 2 - 0.5;
      Svg.line(markup, ChartFrame.LEFT, middle, ChartFrame.RIGHT, middle, "class", "node");
      for (NodeStates.StatePeriod period : timeline.nodes().get(i).periods()) {
        openGroup(
            "node " + period.state().name().toLowerCase(Locale.ROOT),
            period.fromNanos(),
            period.toNanos(),
            /* label= */ "");
        markup.textTag(
            "title",
            period.description()
                + ", "
                + formatSeconds(period.fromNanos())
                + " to "
                + formatSeconds(period.toNanos()));
        drawBar(period.fromNanos(), period.toNanos(), top + 1, NODE_HEIGHT - 3);
        markup.close();
      }
    }
  }

  private void drawOperation(OperationSpan span) {
    int lane = lane(span);
    double top = lanesTop + lane * LANE_HEIGHT + 2;
    String cssClass = cssClass(span);
    openGroup(cssClass, span.startTime(), span.waitEndNanos(), ContradictionChart.label(span));
    markup.textTag("title", ContradictionChart.tooltip(span));
    drawBar(span.startTime(), span.waitEndNanos(), top, LANE_HEIGHT - 5);
    drawLabel(span, lane, top + LANE_HEIGHT - 9.5);
    markup.close();
  }

  /** In CSS, "core" marks the contradiction, and "refused" its illegal operation. */
  private Layer layer(OperationSpan span) {
    String cssClass = cssClass(span);
    if (cssClass.endsWith(" refused")) {
      return Layer.ILLEGAL_OPERATION;
    }
    return cssClass.endsWith(" core") ? Layer.REST_OF_CONTRADICTION : Layer.BACKGROUND;
  }

  private boolean isInContradiction(OperationSpan span) {
    return layer(span) != Layer.BACKGROUND;
  }

  private void reserveBarSpace(OperationSpan span) {
    if (isVisible(span.startTime(), span.waitEndNanos())) {
      labelSpace.reserve(lane(span), axis.x(span.startTime()), axis.x(span.waitEndNanos()));
    }
  }

  private String cssClass(OperationSpan span) {
    String outcome = "op " + span.outcome().name().toLowerCase(Locale.ROOT);
    if (timeline.contradiction().isEmpty()) {
      return outcome;
    }
    Contradiction contradiction = timeline.contradiction().get();
    if (contradiction.illegalIndex() == span.index()) {
      return outcome + " core refused";
    }
    boolean isInContradiction =
        contradiction.operations().stream().anyMatch(it -> it.index() == span.index());
    return outcome + (isInContradiction ? " core" : " dim");
  }

  /**
   * Opens a group that the page's script can move: {@code data-a} is its start, {@code data-b} its
   * end (omitted if it has none), and {@code data-l} its label.
   */
  private void openGroup(String cssClass, long from, long to, String label) {
    List<Object> attributes =
        new ArrayList<>(List.of("class", cssClass, "data-a", from / NANOS_PER_MICRO));
    if (to != Long.MAX_VALUE) {
      attributes.addAll(List.of("data-b", Math.max(from, to) / NANOS_PER_MICRO));
    }
    if (!label.isEmpty()) {
      attributes.addAll(List.of("data-l", label));
    }
    if (!isVisible(from, to)) {
      attributes.addAll(List.of("style", "display:none"));
    }
    markup.open("g", attributes.toArray());
  }

  private boolean isVisible(long from, long to) {
    return from <= axis.to() && to >= axis.from();
  }

  private void drawBar(long from, long to, double top, double height) {
    double left = from < axis.from() ? ChartFrame.LEFT - BAR_OVERHANG : axis.x(from);
    double right = to > axis.to() ? ChartFrame.RIGHT + BAR_OVERHANG : axis.x(to);
    if (isVisible(from, to)) {
      Svg.rect(markup, left, top, Math.max(BAR_WIDTH_MIN, right - left), height);
    } else {
      markup.emptyTag("rect", "y", top, "height", height); // the script sets x and width
    }
  }

  /**
   * Draws the label inside the bar if it fits; otherwise beside the bar, but only for the
   * contradiction's operations.
   */
  private void drawLabel(OperationSpan span, int lane, double y) {
    if (!isVisible(span.startTime(), span.waitEndNanos())) {
      return;
    }
    String label = ContradictionChart.label(span);
    String innerLabel =
        BarLabel.ofOperation(
            label, fittingCharacters(axis.x(span.startTime()), span.waitEndNanos()));
    double left = axis.x(span.startTime());
    if (!innerLabel.isEmpty()) {
      markup.textTag("text", innerLabel, "x", left + LABEL_PADDING, "y", y);
    } else if (isInContradiction(span)) {
      String sideLabel = BarLabel.ofOperation(label, SIDE_LABEL_CHARS);
      double width = sideLabel.length() * CHARACTER_WIDTH;
      double right = axis.x(span.waitEndNanos()) + SIDE_LABEL_GAP;
      boolean overflowsRight = right + width > ChartFrame.RIGHT;
      double x = overflowsRight ? left - SIDE_LABEL_GAP - width : right;
      if (labelSpace.tryReserve(lane, x, x + width)) {
        markup.textTag("text", sideLabel, "x", x, "y", y, "class", "over");
      }
    }
  }

  /** How many characters fit into the visible part of a bar. */
  private int fittingCharacters(double leftX, long endNanos) {
    return (int) ((axis.x(endNanos) - leftX - 2 * LABEL_PADDING) / CHARACTER_WIDTH);
  }

  private void drawLaneNames() {
    for (int i = 0; i < timeline.nodes().size(); i++) {
      drawName(timeline.nodes().get(i).node(), nodesTop + i * NODE_HEIGHT + NODE_HEIGHT / 2 + 3.5);
    }
    laneByClient.forEach((client, lane) ->
        drawName(
            "process " + processByClient.get(client),
            lanesTop + lane * LANE_HEIGHT + LANE_HEIGHT / 2 + 4));
  }

  private void drawName(String text, double y) {
    markup.textTag("text", ChartFrame.truncate(text, LANE_NAME_CHARS), "x", 4, "y", y);
  }

  private String caption() {
    String drawnOps =
        drawnSpans.size() < operationsOnKey
            ? "This page holds the nearest %,d of %,d operations on this object; the history has all"
                .formatted(drawnSpans.size(), operationsOnKey)
            : "This page holds all %,d operations on this object".formatted(operationsOnKey);
    return drawnOps
        + ". Filled: ok. Hatched (?): unknown, drawn"
        + " while the client waited; it may take effect later. Dashed outline (✗): fail."
        + (timeline.nodes().isEmpty()
            ? ""
            : " Nodes: solid while leader, hatched while down, dotted while paused, framed while"
                + " cut off.")
        + (timeline.clientCount() == 0
            ? ""
            : " After an unknown outcome, a new process continues in the same lane.");
  }
}
