package minos.report.html;

import java.util.List;
import minos.report.html.chart.Html;
import minos.report.html.chart.OverviewChart;
import minos.report.html.chart.ZoomChart;
import minos.report.html.chart.ZoomWindow;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.Timeline;

/** Shows the charts of a timeline. */
final class ChartSections {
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

  private ChartSections() {}

  /** Shows latencies, outcomes and faults over the whole timeline. */
  static void writeOverview(MarkupWriter markup, Timeline timeline) {
    if (timeline.spans().isEmpty()) {
      return;
    }
    markup.textTag("h2", "The whole run");
    markup.open("div", "class", "scroll");
    OverviewChart.draw(timeline, markup);
    markup.close();
    Html.note(
        markup,
        "Top: latency of each operation by start time; ● ok, ✗ unknown, ╱ fail. Bottom: completed"
            + " operations; solid ok, crossed unknown, striped fail."
            + (timeline.faultPeriods().isEmpty()
                ? ""
                : " Grey: proven faults; dashed outline: unproven faults.")
            + " The frame marks the part that \"Operations in real time\" shows; drag in either"
            + " chart to move it, or use the arrow keys, + and -, 0, n and p.");
  }

  /** Shows one object in detail, with buttons to zoom and scroll. */
  static void writeZoom(MarkupWriter markup, Timeline timeline) {
    markup.textTag(
        "h2",
        "Operations in real time"
            + HtmlReport.keySuffix(ZoomWindow.of(timeline).keyToShow(timeline)));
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
}
