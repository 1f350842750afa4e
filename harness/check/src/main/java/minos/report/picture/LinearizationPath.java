package minos.report.picture;

import java.util.List;
import java.util.Locale;
import minos.report.html.markup.MarkupWriter;

/** Draws the longest legal order as numbered linearization points. */
final class LinearizationPath {
  private static final double RADIUS = 7;
  private static final double TEXT_BASELINE_OFFSET = 3.5;

  private LinearizationPath() {}

  /**
   * An operation in the order.
   *
   * @param state a description of the object's state after the operation
   * @param from the x coordinate of its start
   * @param to the x coordinate of its end
   */
  record Step(String state, double from, double to, double y) {}

  static void draw(MarkupWriter markup, List<Step> steps) {
    if (steps.isEmpty()) {
      return;
    }
    double[] xs = points(steps);
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < xs.length; i++) {
      String command = i == 0 ? "M" : "L"; // SVG: move to, line to
      path.append(String.format(Locale.ROOT, "%s%.1f %.1f", command, xs[i], steps.get(i).y()));
    }
    markup.open("g", "class", "order").emptyTag("path", "d", path);
    for (int i = 0; i < xs.length; i++) {
      markup.open("g").textTag("title", "step " + (i + 1) + ": state " + steps.get(i).state());
      markup.emptyTag("circle", "cx", xs[i], "cy", steps.get(i).y(), "r", RADIUS);
      double textY = steps.get(i).y() + TEXT_BASELINE_OFFSET;
      markup.textTag("text", i + 1, "x", xs[i], "y", textY, "text-anchor", "middle");
      markup.close();
    }
    markup.close();
  }

  /** Puts each point in the middle of its operation, or as near to it as the order allows. */
  private static double[] points(List<Step> steps) {
    double[] points = new double[steps.size()];
    // Backward pass: a point cannot lie after the end of its own or any later operation.
    double maxX = Double.MAX_VALUE;
    for (int i = points.length - 1; i >= 0; i--) {
      maxX = Math.min(maxX, steps.get(i).to());
      points[i] = maxX;
    }
    // Forward pass: a point cannot lie before its operation's start or the previous point.
    double minX = 0;
    for (int i = 0; i < points.length; i++) {
      Step step = steps.get(i);
      minX = Math.max(minX, step.from());
      double middle = (step.from() + step.to()) / 2;
      points[i] = Math.max(minX, Math.min(points[i], middle));
      minX = points[i];
    }
    return points;
  }
}
