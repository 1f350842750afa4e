package minos.report.html.chart;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import minos.fault.FaultExposure;
import minos.report.FaultPeriod;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.ChartFrame;
import minos.report.picture.TimeAxis;
import minos.report.run.SampleReports;
import minos.report.run.Timeline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The frame of a chart over time")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ChartFrameTest {
  private static final Pattern LABEL = Pattern.compile("<text x=\"([\\d.]+)\"[^>]*>([^<]+)</text>");
  private static final Pattern AT_THE_TOP =
      Pattern.compile("<text x=\"([\\d.]+)\" y=\"10\">([^<]+)</text>");

  @Test
  void keeps_the_labels_of_faults_apart_that_overlap() {
    MarkupWriter markup = new MarkupWriter();
    markup.open("svg");

    ChartFrame.drawBands(markup, TimeAxis.linear(0, 120_000_000_000L), faults(), 2, 100);

    assertApart(LABEL.matcher(markup.close().document()), 6);
  }

  @Test
  void keeps_them_apart_in_the_chart_that_can_be_zoomed() {
    Timeline sample = SampleReports.busy(10).timeline();
    List<FaultPeriod> atOnce =
        faults().stream()
            .map(it ->
                new FaultPeriod(it.kind(), it.label(), 0, 0, it.to(), it.proof(), it.exposure()))
            .toList();
    MarkupWriter markup = new MarkupWriter();

    new ZoomChart(
            new Timeline(
                sample.spans(), Optional.empty(), atOnce, List.of(), 10, OptionalLong.empty()),
            markup)
        .draw();

    assertApart(AT_THE_TOP.matcher(markup.document()), 3);
  }

  private static List<FaultPeriod> faults() {
    return LongStream.range(0, 12)
        .mapToObj(i -> {
          String kind = i % 2 == 0 ? "members-demote-minority" : "partition-leader";
          long from = i * 10_000_000_000L;
          return new FaultPeriod(
              kind,
              kind + " n1",
              from,
              from,
              from + 22_000_000_000L,
              new FaultPeriod.Proof(true, true, true, List.of()),
              FaultExposure.FULL);
        })
        .toList();
  }

  /** Measured in Chromium with DejaVu Sans, in which a letter at 10 px is 6 px wide. */
  private static void assertApart(Matcher label, int atLeast) {
    double free = 0;
    int labels = 0;
    while (label.find()) {
      double left = Double.parseDouble(label.group(1));
      assertTrue(left >= free, label.group(2) + " at " + left + " overlaps the label before it");
      free = left + label.group(2).length() * 6.0;
      labels++;
    }
    assertTrue(labels >= atLeast, labels + " labels");
  }
}
