package minos.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.outcome.Cause;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.ChartFrame;
import minos.report.picture.Svg;

/**
 * Draws the way of a write over the lanes of the nodes. The steps are in time order but evenly
 * spaced, since microseconds and seconds matter alike.
 */
final class CauseSection {
  static final String CSS =
      """
      .way text{font-size:12px;stroke:var(--paper);stroke-width:3px;paint-order:stroke}
      .way .when{fill:var(--soft);font-size:11px}
      .way circle{fill:var(--paper);stroke:var(--ok);stroke-width:2}.way .link{stroke:var(--ok);opacity:.45}
      .way .written circle{fill:var(--ok)}.way .synced circle{fill:var(--good);stroke:var(--good)}
      .way .acknowledged circle{fill:var(--ink);stroke:var(--ink)}.way .promise{stroke:var(--ink);stroke-dasharray:2 4}
      .way .elected circle{fill:var(--info);stroke:var(--info)}
      .way :is(.discarded,.went-down,.answered) circle{stroke:var(--bad)}.way .answered circle{fill:var(--bad)}
      """;

  private static final double LANE_HEIGHT = 66;
  private static final double RADIUS = 6;
  private static final double LINE_HEIGHT = 13;

  /** The room right of the lanes, for what a node was never seen to do. */
  private static final double UNSEEN_WIDTH = 110;

  private final MarkupWriter markup;
  private final Cause cause;
  private final List<String> lanes;
  private final List<List<Cause.Step>> columns = new ArrayList<>();

  CauseSection(MarkupWriter markup, Cause cause) {
    this.markup = markup;
    this.cause = cause;
    this.lanes =
        Stream.concat(cause.nodes().stream(), cause.steps().stream().map(Cause.Step::node))
            .distinct()
            .toList();
    for (Cause.Step step : cause.steps()) {
      if (columns.isEmpty()
          || !columns.getLast().stream().allMatch(it -> mayShareColumn(it, step))) {
        columns.add(new ArrayList<>());
      }
      columns.getLast().add(step);
    }
  }

  private static boolean mayShareColumn(Cause.Step earlier, Cause.Step later) {
    boolean areAlike =
        earlier.station() == later.station()
            || (earlier.station().isAtEachNode() && later.station().isAtEachNode());
    return areAlike
        && !earlier.node().equals(later.node())
        && !earlier.node().equals(later.detail());
  }

  void write(String label) {
    markup.textTag("h2", label + ": " + cause.heading()).open("div", "class", "scroll");
    Svg.open(markup, lanes.size() * LANE_HEIGHT, cause.sentence(), "class", "way");
    lanes.forEach(this::drawLane);
    cause.steps().forEach(this::drawLines);
    cause.steps().forEach(this::drawStep);
    markup.close().close().open("ul");
    cause.eventLines().forEach(line -> markup.textTag("li", line));
    markup.close();
    Cause.Kind kind = cause.kind();
    if (kind != Cause.Kind.UNEXPLAINED) {
      Html.note(
          markup, "Minos saw that %s. Look at: %s.".formatted(kind.definition(), kind.hint()));
    }
    if (!cause.blindSpot().isEmpty()) {
      Html.note(markup, cause.blindSpot());
    }
  }

  private void drawLane(String node) {
    double y = y(node);
    Svg.text(markup, node, 0, y + RADIUS / 2, "font-weight", 600);
    Svg.line(markup, ChartFrame.LEFT, y, ChartFrame.WIDTH - UNSEEN_WIDTH, y, "class", "node");
    cause.unseen().stream()
        .filter(it -> it.node().equals(node))
        .findFirst()
        .ifPresent(it ->
            Svg.text(
                markup,
                "not seen " + Cause.label(it.station()),
                ChartFrame.WIDTH,
                y + RADIUS / 2,
                "text-anchor",
                "end",
                "class",
                "when"));
  }

  /** Draws the message that brought the write, or the moment from which clients count on it. */
  private void drawLines(Cause.Step step) {
    double x = x(step);
    if (step.station() == Cause.Station.RECEIVED && lanes.contains(step.detail())) {
      Svg.line(markup, x - columnWidth() / 2, y(step.detail()), x, y(step.node()), "class", "link");
    } else if (step.station() == Cause.Station.ACKNOWLEDGED
        || step.station() == Cause.Station.RETURNED) {
      Svg.line(markup, x, 0, x, lanes.size() * LANE_HEIGHT, "class", "promise");
    }
  }

  private void drawStep(Cause.Step step) {
    double x = x(step);
    double y = y(step.node());
    markup.open("g", "class", Cause.label(step.station()), "text-anchor", "middle");
    markup.textTag("title", step.detail()).emptyTag("circle", "cx", x, "cy", y, "r", RADIUS);
    Svg.text(markup, caption(step), x, y - 2 * RADIUS);
    Svg.text(markup, Cause.seconds(step.nanos()), x, y + RADIUS + LINE_HEIGHT, "class", "when");
    if (step.station() == Cause.Station.WRITTEN || step.station() == Cause.Station.SYNCED) {
      String file =
          ChartFrame.truncate(
              step.detail().substring(step.detail().lastIndexOf('/') + 1),
              (int) (columnWidth() / ChartFrame.CHARACTER_WIDTH));
      Svg.text(markup, file, x, y + RADIUS + 2 * LINE_HEIGHT, "class", "when");
    }
    markup.close();
  }

  private static String caption(Cause.Step step) {
    return switch (step.station()) {
      case RECEIVED -> "from " + step.detail();
      // The first word is the verb: the write may also have been refused.
      case ACKNOWLEDGED -> step.detail().substring(0, step.detail().indexOf(' '));
      case ELECTED -> "leads";
      case ANSWERED -> "wrong answer";
      case WRITTEN, SYNCED, RETURNED, WRITTEN_AGAIN, SKIPPED, DISCARDED, WENT_DOWN ->
          Cause.label(step.station()).replace('-', ' ');
    };
  }

  private double columnWidth() {
    return (ChartFrame.WIDTH - UNSEEN_WIDTH - ChartFrame.LEFT) / columns.size();
  }

  private double x(Cause.Step step) {
    long column = columns.stream().takeWhile(it -> !it.contains(step)).count();
    return ChartFrame.LEFT + (column + 0.5) * columnWidth();
  }

  private double y(String node) {
    return lanes.indexOf(node) * LANE_HEIGHT + 2 * LINE_HEIGHT;
  }
}
