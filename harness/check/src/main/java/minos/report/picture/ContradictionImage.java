package minos.report.picture;

import java.util.List;
import java.util.stream.Collectors;

/** Draws the smallest contradiction as an SVG file, for bug reports and other pages. */
public final class ContradictionImage {
  private static final int OPERATIONS_MAX = 40;

  private ContradictionImage() {}

  public static String of(Contradiction found, List<? extends ChartFrame.Band> faults) {
    List<OperationSpan> spans = found.excerpt(OPERATIONS_MAX);
    return new ContradictionChart(
            spans,
            spans.stream().map(OperationSpan::index).collect(Collectors.toSet()),
            found.details().order().get(),
            found.refused().orElse(-1),
            faults)
        .file();
  }
}
