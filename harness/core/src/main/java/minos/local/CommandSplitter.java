package minos.local;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a command into words, as a shell does: at spaces, except inside single or double quotation
 * marks.
 */
public final class CommandSplitter {
  private CommandSplitter() {}

  /**
   * @throws IllegalArgumentException if a quotation mark is never closed
   */
  public static List<String> of(String command) {
    return of(command, false, "missing closing quotation mark ");
  }

  /**
   * @param hasEscapes whether a backslash outside single quotation marks escapes the next character
   * @param unclosedMessage the error for a quotation mark that is never closed, which follows it
   */
  public static List<String> of(String command, boolean hasEscapes, String unclosedMessage) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = 0;
    for (int at = 0; at < command.length(); at++) {
      char each = command.charAt(at);
      boolean separates = quote == 0 && Character.isWhitespace(each);
      if (hasEscapes && each == '\\' && quote != '\'' && at + 1 < command.length()) {
        word.append(command.charAt(++at));
      } else if (quote == 0 ? each == '"' || each == '\'' : each == quote) {
        quote = quote == 0 ? each : 0;
      } else if (!separates) {
        word.append(each);
      } else if (inWord) {
        words.add(word.toString());
        word.setLength(0);
      }
      inWord = !separates;
    }
    if (quote != 0) {
      throw new IllegalArgumentException(unclosedMessage + quote);
    }
    if (inWord) {
      words.add(word.toString());
    }
    return words;
  }
}
