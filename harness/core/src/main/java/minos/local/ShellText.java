package minos.local;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes strings so that a shell takes them literally. */
public final class ShellText {
  private static final Pattern SAFE_UNQUOTED = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

  private ShellText() {}

  /**
   * Quotes one argument if necessary. A single quote becomes {@code '"'"'}. That avoids
   * backslashes, which {@link CommandSplitter} does not interpret by default.
   */
  public static String quote(String text) {
    return SAFE_UNQUOTED.matcher(text).matches() ? text : "'" + text.replace("'", "'\"'\"'") + "'";
  }

  public static String quoteAll(List<String> arguments) {
    return arguments.stream().map(ShellText::quote).collect(Collectors.joining(" "));
  }
}
