package minos.report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Wraps text between words. */
public final class WordWrap {
  /** Below this width, overflowing is more readable than wrapping. */
  private static final int COLUMNS_MIN = 30;

  /** Matches any space except one between a number and a time unit, as in {@code 5 ms}. */
  private static final Pattern BREAK = Pattern.compile("(?<!\\d) | (?!(?:us|ms|s|min|h)\\b)");

  private WordWrap() {}

  /**
   * Wraps text after a label, with a hanging indent.
   *
   * @param columns the maximum line width, including the label
   */
  public static List<String> hanging(String label, String text, int columns) {
    List<String> lines = new ArrayList<>();
    for (String line : wrap(text, columns - label.length())) {
      lines.add((lines.isEmpty() ? label : " ".repeat(label.length())) + line);
    }
    return lines;
  }

  /**
   * Wraps text, but never between a number and its unit.
   *
   * @return at least one line; only single words may exceed {@code columns}
   */
  public static List<String> wrap(String text, int columns) {
    int width = Math.max(COLUMNS_MIN, columns);
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : BREAK.split(text, -1)) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
