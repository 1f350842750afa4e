package minos.store.compose;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.text.TextFiles;

/** Reads a file of environment variables, {@code NAME=value}, as Compose does. */
final class EnvironmentFile {
  private static final String NAME = "^[ \\t]*(?:export[ \\t]+)?(?<name>[^\\s=:#]+)[ \\t]*";
  private static final String SEPARATOR = "[=:][ \\t]*";
  private static final String DOUBLE_QUOTED = "\"(?<double>(?:[^\"\\\\]|\\\\[\\s\\S])*+)\"";
  private static final String SINGLE_QUOTED = "'(?<single>(?:[^'\\\\]|\\\\[\\s\\S])*+)'";
  private static final String VALUE =
      "(?:" + DOUBLE_QUOTED + "|" + SINGLE_QUOTED + ")?(?<plain>.*)";

  /**
   * Matches {@code NAME}, {@code NAME=value} or {@code export NAME="value"}. A quoted value may
   * span lines. The groups {@code double} and {@code single} hold a value in such quotes, and
   * {@code plain} the rest of the line.
   */
  private static final Pattern ENTRY =
      Pattern.compile(NAME + "(?:" + SEPARATOR + VALUE + ")?$", Pattern.MULTILINE);

  private static final Pattern BACKSLASH_ESCAPE = Pattern.compile("\\\\([nrt\"\\\\$])");

  private EnvironmentFile() {}

  /**
   * Adds the variables of a file. Their values may refer to variables that are already in the map.
   *
   * @param hostVariables further variables that values may refer to; these take precedence
   */
  static void readInto(Map<String, String> variables, Path file, Map<String, String> hostVariables)
      throws IOException {
    String text = TextFiles.read(file).replace("\r\n", "\n");
    Matcher entry = ENTRY.matcher(text);
    while (entry.find()) {
      Map<String, String> scope = new HashMap<>(variables);
      scope.putAll(hostVariables);
      String name = entry.group("name");
      int line = (int) text.substring(0, entry.end("name")).lines().count();
      boolean isBareName = entry.group("plain") == null;
      String value =
          isBareName
              ? scope.get(name)
              : value(entry, new ComposeVariables(file.toString(), scope), line);
      if (value != null) {
        variables.put(name, value);
      }
    }
  }

  /** Adds the variables of a {@code format: raw} file verbatim. */
  static void readRawInto(Map<String, String> variables, Path file) throws IOException {
    for (String line : TextFiles.read(file).lines().toList()) {
      String[] parts = line.stripLeading().split("=", 2);
      if (parts.length == 2 && !parts[0].startsWith("#")) {
        variables.put(parts[0], parts[1]);
      }
    }
  }

  private static String value(Matcher entry, ComposeVariables scope, int line) {
    if (entry.group("single") != null) {
      return entry.group("single").replace("\\'", "'");
    }
    if (entry.group("double") != null) {
      String text =
          BACKSLASH_ESCAPE
              .matcher(entry.group("double"))
              .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))));
      return scope.interpolate(text, line);
    }
    String withoutComment = entry.group("plain").replaceFirst("\\s+#.*$", "").strip();
    return scope.interpolate(withoutComment, line);
  }

  private static String unescaped(String character) {
    return switch (character) {
      case "n" -> "\n";
      case "r" -> "\r";
      case "t" -> "\t";
      case "$" -> "$$"; // Stays escaped: interpolation turns it into "$" afterwards.
      default -> character;
    };
  }
}
