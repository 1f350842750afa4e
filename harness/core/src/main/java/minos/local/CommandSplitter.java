package minos.local;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a command into words, as a shell does: at spaces, except inside single or double quotation
 * marks.
 */
public final class CommandSplitter {
  private static final char NO_QUOTE = 0;

  private CommandSplitter() {}

  /**
   * Splits a command without backslash escapes.
   *
   * @throws IllegalArgumentException if a quotation mark is never closed
   */
  public static List<String> split(String command) {
    return split(command, /* hasEscapes= */ false, "missing closing quotation mark ");
  }

  /**
   * Splits a command.
   *
   * @param hasEscapes whether a backslash outside single quotation marks escapes the next character
   * @param unclosedMessage the error message for an unclosed quotation mark; the mark is appended
   *     to it
   */
  public static List<String> split(String command, boolean hasEscapes, String unclosedMessage) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char openQuote = NO_QUOTE;
    for (int at = 0; at < command.length(); at++) {
      char character = command.charAt(at);
      boolean isQuoted = openQuote != NO_QUOTE;
      boolean isSeparator = !isQuoted && Character.isWhitespace(character);
      boolean isEscape = hasEscapes && character == '\\' && openQuote != '\'';
      if (isEscape && at + 1 < command.length()) {
        word.append(command.charAt(++at));
      } else if (!isQuoted && (character == '"' || character == '\'')) {
        openQuote = character;
      } else if (isQuoted && character == openQuote) {
        openQuote = NO_QUOTE;
      } else if (!isSeparator) {
        word.append(character);
      } else if (inWord) {
        words.add(word.toString());
        word.setLength(0);
      }
      inWord = !isSeparator;
    }
    if (openQuote != NO_QUOTE) {
      throw new IllegalArgumentException(unclosedMessage + openQuote);
    }
    if (inWord) {
      words.add(word.toString());
    }
    return words;
  }
}
