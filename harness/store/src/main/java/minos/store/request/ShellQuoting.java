package minos.store.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Puts values into shell scripts so that the shell takes them as they are. */
final class ShellQuoting {
  private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w./:=,@%+-]+");
  private static final Pattern SHELL = Pattern.compile("(.*/)?(ba|da|a|k|z)?sh");
  private static final char NO_QUOTE = ' ';

  private ShellQuoting() {}

  /** Whether the word after these is a script, as after {@code sh -c} or {@code bash -e -c}. */
  static boolean isNextWordScript(List<String> words) {
    return !words.isEmpty()
        && words.getLast().matches("-[a-z]*c[a-z]*")
        && words.reversed().stream()
            .dropWhile(word -> word.startsWith("-") || word.equals("pipefail"))
            .limit(1)
            .anyMatch(SHELL.asMatchPredicate());
  }

  /**
   * Quotes a value for its place: {@code a b} becomes {@code 'a b'} after {@code ls }, but stays as
   * it is after {@code ls "}.
   *
   * @param before the script up to the value
   */
  static String quote(String value, String before) {
    if (NEEDS_NO_QUOTES.matcher(value).matches()) {
      return value;
    }
    String inSingle = value.replace("'", "'\\''");
    return switch (openQuote(before)) {
      case '\'' -> inSingle;
      case '"' -> value.replaceAll("[\"\\\\$`]", "\\\\$0");
      default -> "'" + inSingle + "'";
    };
  }

  /**
   * The quotation mark that is open at the end of a script; quoting begins anew inside {@code $(
   * )}.
   */
  private static char openQuote(String script) {
    Deque<Character> enclosingQuotes = new ArrayDeque<>();
    char quote = NO_QUOTE;
    for (int at = 0; at < script.length(); at++) {
      char character = script.charAt(at);
      if (character == quote && quote != NO_QUOTE) {
        quote = NO_QUOTE;
      } else if (character == '\\' && quote != '\'') {
        at++;
      } else if (character == '('
          && (quote == NO_QUOTE || (quote == '"' && script.startsWith("$", at - 1)))) {
        enclosingQuotes.push(quote);
        quote = NO_QUOTE;
      } else if (quote == NO_QUOTE && character == ')' && !enclosingQuotes.isEmpty()) {
        quote = enclosingQuotes.pop();
      } else if (quote == NO_QUOTE && (character == '"' || character == '\'')) {
        quote = character;
      }
    }
    return quote;
  }
}
