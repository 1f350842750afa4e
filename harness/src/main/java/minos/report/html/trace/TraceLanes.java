package minos.report.html.trace;

import java.util.ArrayList;
import java.util.List;

/**
 * The lanes of a space-time diagram, clients first.
 *
 * @param names {@code client-3}, {@code n1}
 * @param left where the first lane begins
 * @param width of each lane
 */
record TraceLanes(List<String> names, double left, double width) {
  private static final double ALL_MAX = 970;
  private static final double WIDTH_MIN = 104;

  /** Wider lanes would leave only clients on the screen of a phone. */
  private static final double WIDTH_MAX = 140;

  /**
   * The distance of a client's bars from the right edge of its lane; labels stand to the left of
   * the bars.
   */
  private static final double CLIENT_BAR = 16;

  static TraceLanes of(TraceExcerpt part, double left) {
    List<String> names = new ArrayList<>();
    part.clients().forEach(client -> names.add(TraceExcerpt.CLIENT + client));
    names.addAll(part.nodes());
    return new TraceLanes(names, left, Math.clamp(ALL_MAX / names.size(), WIDTH_MIN, WIDTH_MAX));
  }

  static boolean isClient(String name) {
    return name.startsWith(TraceExcerpt.CLIENT);
  }

  /** Clients are called processes, as in the sentences of the report. */
  String heading(String name) {
    return isClient(name) ? "process " + name.substring(TraceExcerpt.CLIENT.length()) : name;
  }

  /** How the heading is aligned with the line of the lane. */
  String anchor(String name) {
    return isClient(name) ? "end" : "middle";
  }

  int place(String name) {
    return names.indexOf(name);
  }

  /** The horizontal position of a lane's line. */
  double x(String name) {
    return isClient(name)
        ? left + width * (place(name) + 1) - CLIENT_BAR
        : left + width * (place(name) + 0.5);
  }

  /** The space between two lanes in which the name of an arriving message stands. */
  int column(String from, String to) {
    return place(to) + (x(from) <= x(to) ? 0 : 1);
  }

  double right() {
    return left + width * names.size();
  }
}
