package minos.report.html.chart;

import java.util.Optional;
import java.util.stream.Stream;
import minos.report.html.markup.FillPatterns;
import minos.report.html.markup.MarkupWriter;
import minos.report.html.markup.StyleSheet;
import org.jspecify.annotations.Nullable;

/** Writes the parts that pages have in common. */
public final class Html {
  private Html() {}

  /** Writes the head of a page, and opens its body. */
  public static MarkupWriter openPage(String title, PageScript script, String moreStyle) {
    MarkupWriter markup =
        MarkupWriter.page(title, StyleSheet.CSS + moreStyle, Optional.of(script.securityPolicy()));
    FillPatterns.writeForPage(markup);
    return markup;
  }

  /** Closes the body and the page that {@link #openPage} opened, and returns the document. */
  public static String closePage(MarkupWriter markup) {
    return markup.close().close().document();
  }

  public static void note(MarkupWriter markup, String text) {
    markup.textTag("p", text, "class", "note");
  }

  /** Writes the first row of a table. */
  public static void headings(MarkupWriter markup, Stream<String> headings) {
    markup.open("tr");
    headings.forEach(heading -> markup.textTag("th", heading));
    markup.close();
  }

  /** Ends the heading of a section about one object. */
  public static String keySuffix(@Nullable Object key) {
    return key == null ? "" : " · key " + key;
  }
}
