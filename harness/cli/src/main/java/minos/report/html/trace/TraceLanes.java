package minos.report.html.trace;

import java.util.ArrayList;
import java.util.List;

/**
 * The lanes of a space-time diagram, clients first.
 *
 * @param names the lane names, such as {@code client-3} or {@code n1}
 * @param left the left edge of the first lane
 * @param width the width of each lane
 */
record TraceLanes(List<String> names, double left, double width) {
  private static final double PREFERRED_TOTAL_WIDTH = 970;
  private static final double WIDTH_MIN = 104;

  /** With wider lanes, a phone screen would show only the clients. */
  private static final double WIDTH_MAX = 140;

  /**
   * The distance of a client's bars (one for each operation) from the right edge of its lane;
   * labels are to the left of the bars.
   */
  private static final double CLIENT_BAR_INSET = 16;

  static TraceLanes of(TraceExcerpt excerpt, double left) {
    List<String> names = new ArrayList<>();
    excerpt.clients().forEach(client -> names.add(TraceExcerpt.CLIENT_PREFIX + client));
    names.addAll(excerpt.nodes());
    return new TraceLanes(
        names, left, Math.clamp(PREFERRED_TOTAL_WIDTH / names.size(), WIDTH_MIN, WIDTH_MAX));
  }

  static boolean isClient(String name) {
    return name.startsWith(TraceExcerpt.CLIENT_PREFIX);
  }

  /** Labels clients "process N", to match the report's text. */
  String heading(String name) {
    return isClient(name) ? "process " + name.substring(TraceExcerpt.CLIENT_PREFIX.length()) : name;
  }

  /** The SVG {@code text-anchor} of the lane's heading. */
  String textAnchor(String name) {
    return isClient(name) ? "end" : "middle";
  }

  int indexOf(String name) {
    return names.indexOf(name);
  }

  /** The horizontal position of a lane's line. */
  double x(String name) {
    return isClient(name)
        ? left + width * (indexOf(name) + 1) - CLIENT_BAR_INSET
        : left + width * (indexOf(name) + 0.5);
  }

  /** Labels are written in columns: column i is the space to the left of lane i. */
  int columnLeftOf(String name) {
    return indexOf(name);
  }

  int columnRightOf(String name) {
    return indexOf(name) + 1;
  }

  /** The column for a message's label: next to the receiver's lane, on the sender's side. */
  int labelColumn(String from, String to) {
    return x(from) <= x(to) ? columnLeftOf(to) : columnRightOf(to);
  }

  double right() {
    return left + width * names.size();
  }
}
