package minos.report.html.markup;

/** The fill patterns of all charts, which distinguish outcomes and states without colour. */
public final class FillPatterns {
  private FillPatterns() {}

  /** Defines the patterns for all charts of a page. */
  public static void writeForPage(MarkupWriter markup) {
    markup.open("svg", "width", 0, "height", 0, "aria-hidden", "true", "class", "fills");
    writeDefs(markup);
    markup.close();
  }

  /** Defines the patterns within one SVG image. */
  public static void writeDefs(MarkupWriter markup) {
    markup.open("defs");
    pattern(markup, "unknown", "M0 6L6 0M0 0L6 6", /* colour= */ "info"); // crosshatched
    pattern(markup, "failed", "M-1 7L7 -1", /* colour= */ "fail"); // hatched
    pattern(markup, "down", "M0 6L6 0", /* colour= */ "bad"); // hatched
    markup.close();
  }

  private static void pattern(MarkupWriter markup, String id, String path, String colour) {
    markup.open("pattern", "id", id, "width", 6, "height", 6, "patternUnits", "userSpaceOnUse");
    markup.emptyTag("rect", "width", 6, "height", 6, "style", "fill:var(--paper);stroke:none");
    String stroke = "stroke:var(--" + colour + ");stroke-width:1.6";
    markup.emptyTag("path", "d", path, "style", stroke).close();
  }
}
