package minos.store.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Quotes values so that a shell reads them literally. */
final class ShellQuoting {
  private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w./:=,@%+-]+");
  private static final Pattern SHELL_PROGRAM = Pattern.compile("(.*/)?(ba|da|a|k|z)?sh");
  private static final char NO_QUOTE = ' ';

  private ShellQuoting() {}

  /** Whether the next argument is a script, as after {@code sh -c} or {@code bash -e -c}. */
  static boolean expectsScript(List<String> argv) {
    boolean endsWithDashC = !argv.isEmpty() && argv.getLast().matches("-[a-z]*c[a-z]*");
    // The word before the options, such as "-eo pipefail -c", must name a shell.
    return endsWithDashC
        && argv.reversed().stream()
            .dropWhile(word -> word.startsWith("-") || word.equals("pipefail"))
            .limit(1)
            .anyMatch(SHELL_PROGRAM.asMatchPredicate());
  }

  /**
   * Quotes a value for its position in a script: {@code a b} becomes {@code 'a b'}, unless it is
   * already inside quotes.
   *
   * @param before the script up to the value
   */
  static String quote(String value, String before) {
    if (NEEDS_NO_QUOTES.matcher(value).matches()) {
      return value;
    }
    String escapedForSingleQuotes = value.replace("'", "'\\''");
    return switch (unclosedQuote(before)) {
      case '\'' -> escapedForSingleQuotes;
      case '"' -> value.replaceAll("[\"\\\\$`]", "\\\\$0"); // a backslash before each of " \ $ `
      default -> "'" + escapedForSingleQuotes + "'";
    };
  }

  /**
   * The unclosed quote character at the end of a script. {@code $( )} starts a new quoting context.
   */
  private static char unclosedQuote(String script) {
    Deque<Character> enclosingQuotes = new ArrayDeque<>();
    char quote = NO_QUOTE;
    for (int i = 0; i < script.length(); i++) {
      char character = script.charAt(i);
      boolean isUnquoted = quote == NO_QUOTE;
      boolean followsDollarInDoubleQuotes = quote == '"' && script.startsWith("$", i - 1);
      if (!isUnquoted && character == quote) {
        quote = NO_QUOTE;
      } else if (character == '\\' && quote != '\'') {
        i++; // Skip the escaped character.
      } else if (character == '(' && (isUnquoted || followsDollarInDoubleQuotes)) {
        enclosingQuotes.push(quote);
        quote = NO_QUOTE;
      } else if (isUnquoted && character == ')' && !enclosingQuotes.isEmpty()) {
        quote = enclosingQuotes.pop();
      } else if (isUnquoted && (character == '"' || character == '\'')) {
        quote = character;
      }
    }
    return quote;
  }
}
