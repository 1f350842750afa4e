package minos.local;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes texts so that a shell takes them as they are. */
public final class ShellText {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

  private ShellText() {}

  /** Uses no backslashes, which {@link CommandSplitter} does not know. */
  public static String word(String text) {
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\"'\"'") + "'";
  }

  public static String words(List<String> words) {
    return words.stream().map(ShellText::word).collect(Collectors.joining(" "));
  }
}
