package minos.report.html;

import minos.report.html.chart.OverviewChart;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.Timeline;

/** Shows latencies, outcomes and faults over the whole timeline. */
final class OverviewSection {
  private OverviewSection() {}

  static void write(MarkupWriter markup, Timeline timeline) {
    if (timeline.spans().isEmpty()) {
      return;
    }
    markup.leaf("h2", "The whole run");
    markup.open("div", "class", "scroll");
    OverviewChart.draw(timeline, markup);
    markup.close();
    markup.leaf(
        "p",
        "Top: latency of each operation by start time; ● ok, ✗ unknown, ╱ fail. Bottom: completed"
            + " operations; solid ok, crossed unknown, striped fail."
            + (timeline.faultPeriods().isEmpty()
                ? ""
                : " Grey: proven faults; dashed outline: unproven faults.")
            + " The frame marks the part that \"Operations in real time\" shows; drag in either"
            + " chart to move it, or use the arrow keys, + and -, 0, n and p.",
        "class",
        "note");
  }
}
