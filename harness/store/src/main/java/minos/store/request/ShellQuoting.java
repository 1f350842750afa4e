package minos.store.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Puts values into shell scripts so that the shell takes them as they are. */
final class ShellQuoting {
  private static final Pattern PLAIN = Pattern.compile("[\\w./:=,@%+-]+");
  private static final Pattern SHELL = Pattern.compile("(.*/)?(ba|da|a|k|z)?sh");
  private static final char NONE = ' ';

  private ShellQuoting() {}

  /** Whether the word after these is a script, as after {@code sh -c} or {@code bash -e -c}. */
  static boolean precedeScript(List<String> words) {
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
    if (PLAIN.matcher(value).matches()) {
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
    Deque<Character> outer = new ArrayDeque<>();
    char quote = NONE;
    for (int at = 0; at < script.length(); at++) {
      char each = script.charAt(at);
      if (each == quote && quote != NONE) {
        quote = NONE;
      } else if (each == '\\' && quote != '\'') {
        at++;
      } else if (each == '('
          && (quote == NONE || (quote == '"' && script.startsWith("$", at - 1)))) {
        outer.push(quote);
        quote = NONE;
      } else if (quote == NONE && each == ')' && !outer.isEmpty()) {
        quote = outer.pop();
      } else if (quote == NONE && (each == '"' || each == '\'')) {
        quote = each;
      }
    }
    return quote;
  }
}
