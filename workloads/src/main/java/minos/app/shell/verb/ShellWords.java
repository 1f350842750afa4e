package minos.app.shell.verb;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a line into words, and quotes words so that they can be split again.
 *
 * <p>Words are separated by spaces. {@code "..."} and {@code '...'} quote, and {@code \} escapes
 * the next character.
 */
public final class ShellWords {
  private ShellWords() {}

  /**
   * @throws IllegalArgumentException with a one-line message, if a quote is not closed
   */
  public static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '\\' && quote != '\'' && i + 1 < line.length()) {
        i++;
        word.append(line.charAt(i));
        inWord = true;
      } else if (quote != 0) {
        if (c == quote) {
          quote = 0;
        } else {
          word.append(c);
        }
      } else if (c == '"' || c == '\'') {
        quote = c;
        inWord = true;
      } else if (Character.isWhitespace(c)) {
        if (inWord) {
          words.add(word.toString());
          word.setLength(0);
          inWord = false;
        }
      } else {
        word.append(c);
        inWord = true;
      }
    }
    if (quote != 0) {
      throw new IllegalArgumentException("missing closing " + quote);
    }
    if (inWord) {
      words.add(word.toString());
    }
    return words;
  }

  /**
   * Parses a whole number.
   *
   * @throws IllegalArgumentException with a one-line message
   */
  static long number(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(quoted(word) + " is not a whole number", e);
    }
  }

  /** Parses a positive number; throws the same exception as {@link #number}. */
  static int count(String word) {
    long count = number(word);
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(count + " is not a valid count; use 1 or more");
    }
    return (int) count;
  }

  /** Returns the text in quotation marks, with codes for control characters. */
  public static String quoted(String text) {
    StringBuilder shown = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        shown.append('\\').append(c);
      } else if (Character.isISOControl(c)) {
        shown.append(String.format("\\u%04x", (int) c));
      } else {
        shown.append(c);
      }
    }
    return shown.append('"').toString();
  }

  /** Returns the text as a user would type it, with quotation marks only if necessary. */
  public static String quotedIfNeeded(String text) {
    boolean plain = !text.isEmpty();
    for (int i = 0; i < text.length() && plain; i++) {
      char c = text.charAt(i);
      plain = Character.isLetterOrDigit(c) || "_-.:/@+=,".indexOf(c) >= 0;
    }
    return plain ? text : quoted(text);
  }
}
