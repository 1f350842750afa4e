package minos.report.picture;

import java.util.ArrayList;
import java.util.List;
import minos.report.html.markup.MarkupWriter;

/** Draws what all timeline charts share: fault bands and the time axis. */
public final class ChartFrame {
  // The width of a chart, and the x coordinates of the ends of its time axis.
  public static final double WIDTH = 1120;
  public static final double LEFT = 84;
  public static final double RIGHT = 1098;

  /** The width of a character in fault labels, in a wide font such as DejaVu Sans. */
  public static final double CHARACTER_WIDTH = 6.2;

  public static final double STRIP_HEIGHT = 4;
  public static final int STRIPS_MAX = 4;

  /** The height of the row of labels above the strips. */
  private static final int LABEL_ROW_HEIGHT = 12;

  private static final int LABEL_BASELINE = 10;
  private static final int LABEL_PADDING = 3;
  private static final int LABEL_GAP = 6;

  /** The label of a narrow band may begin up to this far from the band's left edge. */
  private static final int LABEL_REACH = 60;

  /** The label of a narrow band may have this many characters, even if they stick out. */
  private static final int NARROW_LABEL_CHARS = 10;

  private static final int LABEL_CHARS_MIN = 5;

  private ChartFrame() {}

  /**
   * Assigns each fault the row in which it is drawn as a thin strip, so that overlapping faults do
   * not merge into one grey block. Returns an empty list if at most two faults overlap at any time;
   * all faults then get full-height bands.
   */
  public static List<Integer> stripRows(List<? extends Band> faults) {
    List<Long> rowEnds = new ArrayList<>();
    List<Integer> rows = new ArrayList<>();
    for (Band fault : faults) {
      int row = 0;
      while (row < rowEnds.size() && rowEnds.get(row) > fault.from()) {
        row++;
      }
      if (row == rowEnds.size()) {
        rowEnds.add(fault.to());
      } else {
        rowEnds.set(row, fault.to());
      }
      rows.add(Math.min(row, STRIPS_MAX - 1));
    }
    return rowEnds.size() > 2 ? rows : List.of();
  }

  /** The CSS class of a fault's band, given the result of {@link #stripRows}. */
  public static String cssClass(Band fault, List<Integer> rows) {
    if (!fault.proven()) {
      return "band unproven";
    }
    return rows.isEmpty() ? "band" : "band strip";
  }

  /** The period of a fault, in nanoseconds. */
  public interface Band {
    String label();

    long from();

    long to();

    /** Whether there is evidence that the fault took effect. */
    boolean proven();
  }

  /** Draws fault bands, with a label at the top where one fits. */
  public static void drawBands(
      MarkupWriter markup, TimeAxis axis, List<? extends Band> faults, double top, double bottom) {
    double lastLabelEnd = LEFT;
    List<Integer> rows = stripRows(faults);
    boolean drawsStrips = !rows.isEmpty();
    for (int i = 0; i < faults.size(); i++) {
      Band fault = faults.get(i);
      if (!axis.shows(fault.from(), fault.to())) {
        continue;
      }
      double left = axis.x(fault.from());
      double width = Math.max(1, axis.x(fault.to()) - left);
      markup.open("g", "class", cssClass(fault, rows));
      markup.textTag("title", fault.label());
      double y = drawsStrips ? top + LABEL_ROW_HEIGHT + rows.get(i) * STRIP_HEIGHT : top;
      double height = drawsStrips ? STRIP_HEIGHT - 1 : bottom - top;
      Svg.rect(markup, left, y, width, height);
      double textLeft = Math.max(left + LABEL_PADDING, lastLabelEnd);
      int charsToEdge = (int) ((axis.right() - textLeft) / CHARACTER_WIDTH);
      boolean isNearItsBand = textLeft < left + Math.max(width, LABEL_REACH);
      if (isNearItsBand && charsToEdge >= LABEL_CHARS_MIN) {
        int charsInBand = (int) (width / CHARACTER_WIDTH);
        int maxChars = Math.min(charsToEdge, Math.max(NARROW_LABEL_CHARS, charsInBand));
        String label = BarLabel.ofFault(fault.label(), maxChars);
        if (!label.isEmpty()) {
          markup.textTag("text", label, "x", textLeft, "y", top + LABEL_BASELINE);
          lastLabelEnd = textLeft + label.length() * CHARACTER_WIDTH + LABEL_GAP;
        }
      }
      markup.close();
    }
  }

  /** Draws ticks in seconds, and marks axis breaks. */
  public static void drawAxis(MarkupWriter markup, TimeAxis axis, double top, double bottom) {
    markup.open("g", "class", "axis");
    for (long tick : axis.ticks()) {
      double x = axis.x(tick);
      markup.emptyTag("line", "x1", x, "x2", x, "y1", top, "y2", bottom);
      markup.textTag("text", axis.label(tick), "x", x, "y", bottom + 14, "text-anchor", "middle");
    }
    for (TimeAxis.Segment segment : axis.segments()) {
      if (segment.isCut()) {
        String gap = axis.label(segment.to() - segment.from());
        double middle = (segment.left() + segment.right()) / 2;
        markup.emptyTag(
            "rect",
            "class",
            "cut",
            "x",
            segment.left(),
            "y",
            top,
            "width",
            segment.right() - segment.left(),
            "height",
            bottom - top);
        markup.textTag(
            "text", "… " + gap, "x", middle, "y", top + LABEL_BASELINE, "text-anchor", "middle");
      }
    }
    markup.close();
  }

  /** Defines the clip path {@code plot}, which hides everything left and right of the axis. */
  public static void defineClipPath(MarkupWriter markup, double bottom) {
    markup.open("defs").open("clipPath", "id", "plot");
    markup.emptyTag("rect", "x", LEFT, "y", 0, "width", RIGHT - LEFT, "height", bottom);
    markup.close().close();
  }

  public static String truncate(String text, int length) {
    return text.length() <= length ? text : text.substring(0, Math.max(1, length - 1)) + "…";
  }
}
