package minos.report.html;

import java.util.List;
import minos.report.html.chart.ZoomChart;
import minos.report.html.chart.ZoomWindow;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.Timeline;

/** Shows one object in detail, with buttons to zoom and scroll. */
final class ZoomSection {
  /** A button: its action in the page's script, its label and its key. */
  private record Button(String action, String face, String key) {}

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

  private ZoomSection() {}

  static void write(MarkupWriter markup, Timeline timeline) {
    markup.leaf(
        "h2", "Operations in real time" + HtmlReport.ofKey(ZoomWindow.of(timeline).key(timeline)));
    if (timeline.spans().isEmpty()) {
      markup.leaf("p", "No operations to draw.");
      return;
    }
    markup.open("div", "id", "tools", "hidden", "hidden");
    for (Button button : BUTTONS) {
      String words = button.action() + " (key " + button.key() + ")";
      markup.leaf(
          "button", button.face(), "type", "button", "data-do", button.action(), "title", words);
    }
    markup.leaf("span", "", "id", "range", "class", "note").close();
    ZoomChart.draw(timeline, markup);
    markup.leaf("output", "", "id", "chosen", "aria-live", "polite");
  }
}
