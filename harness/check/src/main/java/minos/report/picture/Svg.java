package minos.report.picture;

import java.util.stream.Stream;
import minos.report.html.markup.MarkupWriter;

/** Draws the shapes of charts. Extra attributes are passed as alternating names and values. */
public final class Svg {
  private Svg() {}

  /** Opens a chart of the usual width. */
  public static void open(
      MarkupWriter markup, double height, String description, Object... extraAttributes) {
    String viewBox = "0 0 %d %d".formatted((int) ChartFrame.WIDTH, (int) height);
    markup.open(
        "svg",
        prependTo(extraAttributes, "viewBox", viewBox, "role", "img", "aria-label", description));
  }

  public static void line(
      MarkupWriter markup, double x1, double y1, double x2, double y2, Object... extraAttributes) {
    markup.emptyTag("line", prependTo(extraAttributes, "x1", x1, "y1", y1, "x2", x2, "y2", y2));
  }

  public static void rect(MarkupWriter markup, double x, double y, double width, double height) {
    markup.emptyTag("rect", "x", x, "y", y, "width", width, "height", height);
  }

  public static void text(
      MarkupWriter markup, String text, double x, double y, Object... extraAttributes) {
    markup.textTag("text", text, prependTo(extraAttributes, "x", x, "y", y));
  }

  /** Draws a line across the chart, with its value on the left. */
  public static void gridLine(MarkupWriter markup, double y, String value) {
    line(markup, ChartFrame.LEFT, y, ChartFrame.RIGHT, y);
    double labelRight = ChartFrame.LEFT - 6;
    double labelBaseline = y + 4;
    text(markup, value, labelRight, labelBaseline, "text-anchor", "end");
  }

  private static Object[] prependTo(Object[] extraAttributes, Object... prefix) {
    return Stream.concat(Stream.of(prefix), Stream.of(extraAttributes)).toArray();
  }
}
