package minos.report.html.chart;

import java.util.List;
import java.util.stream.Collectors;
import minos.report.Contradiction;
import minos.report.OperationSpan;
import minos.report.run.RunReport;

/** Draws the smallest contradiction as an SVG file, for bug reports and other pages. */
public final class ContradictionImage {
  private static final int OPERATIONS_MAX = 40;

  private ContradictionImage() {}

  public static String of(RunReport run, Contradiction found) {
    List<OperationSpan> spans = found.excerpt(OPERATIONS_MAX);
    return new ContradictionChart(
            spans,
            spans.stream().map(OperationSpan::index).collect(Collectors.toSet()),
            found.details().order().get(),
            found.refused().orElse(-1),
            run.faultPeriods())
        .file();
  }
}
