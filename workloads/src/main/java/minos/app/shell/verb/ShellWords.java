package minos.app.shell.verb;

import java.util.List;
import minos.local.CommandSplitter;
import minos.node.json.JsonFormatter;

/**
 * Splits and quotes shell command lines.
 *
 * <p>Spaces separate words. {@code "..."} and {@code '...'} quote, and {@code \} escapes the next
 * character.
 */
public final class ShellWords {
  private ShellWords() {}

  /**
   * Splits a line into words.
   *
   * @throws IllegalArgumentException with a one-line message, if a quote is not closed
   */
  public static List<String> split(String line) {
    return CommandSplitter.split(
        line, /* hasEscapes= */ true, /* unclosedMessage= */ "missing closing ");
  }

  /**
   * Parses a whole number.
   *
   * @throws IllegalArgumentException with a one-line message
   */
  static long parseNumber(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(quoted(word) + " is not a whole number", e);
    }
  }

  /** Parses a positive number; throws the same exception as {@link #parseNumber}. */
  static int parseCount(String word) {
    long count = parseNumber(word);
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(count + " is not a valid count; use 1 or more");
    }
    return (int) count;
  }

  /** Returns the string in quotation marks, with control characters escaped. */
  public static String quoted(String text) {
    return JsonFormatter.quote(text);
  }

  /** Returns the text as a user would type it, with quotation marks only if necessary. */
  public static String quotedIfNeeded(String text) {
    return text.matches("[\\p{L}\\p{Nd}_.:/@+=,-]+") ? text : quoted(text);
  }
}
