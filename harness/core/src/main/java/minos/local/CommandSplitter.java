package minos.local;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits the command of an option into words, as a shell does: at spaces, except inside single or
 * double quotation marks.
 */
public final class CommandSplitter {
  private CommandSplitter() {}

  /**
   * @throws IllegalArgumentException if a quotation mark is never closed
   */
  public static List<String> of(String command) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean begun = false;
    char quote = ' ';
    for (int at = 0; at < command.length(); at++) {
      char each = command.charAt(at);
      if (quote != ' ') {
        quote = append(word, each, quote);
      } else if (each == '"' || each == '\'') {
        quote = each;
        begun = true;
      } else if (Character.isWhitespace(each)) {
        if (begun) {
          words.add(word.toString());
        }
        word.setLength(0);
        begun = false;
      } else {
        word.append(each);
        begun = true;
      }
    }
    if (quote != ' ') {
      throw new IllegalArgumentException("missing closing quotation mark " + quote);
    }
    if (begun) {
      words.add(word.toString());
    }
    return words;
  }

  /**
   * Appends a character inside quotation marks; returns the mark that is still open, or a blank
   * after the closing one.
   */
  private static char append(StringBuilder word, char each, char quote) {
    if (each == quote) {
      return ' ';
    }
    word.append(each);
    return quote;
  }
}
