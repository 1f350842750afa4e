package minos.store.request;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.host.ServerFile;

/**
 * A template for a per-server file. Shell variables such as <code>${home}</code> are left alone,
 * and <code>{{name}}</code> becomes <code>{name}</code>.
 *
 * @param target a path in the data folder, or an absolute path in a container
 * @param texts one for each server of a role; the remaining servers have the last
 */
public record FileTemplate(String target, List<String> texts) {
  /**
   * Matches an escaped <code>{{name}}</code>, or a placeholder such as <code>{members|;}</code>.
   */
  private static final Pattern BRACES =
      Pattern.compile(
          "\\{(?<literal>\\{[a-z][\\w.|+;/-]*\\})\\}" // {{name}}
              + "|(?<!\\$)\\{[a-z][\\w.|+;/-]*(?:\\| )?\\}"); // {name} or {name| }, but not ${name}

  /** The placeholders in a line, each as a separate template. */
  public static List<TextTemplate> placeholders(String line) {
    return BRACES
        .matcher(line)
        .results()
        .filter(match -> match.group("literal") == null)
        .map(match -> new TextTemplate(match.group()))
        .toList();
  }

  /** A template that gives exactly this text. */
  public static String escape(String text) {
    return BRACES.matcher(text).replaceAll(match -> "{$0}");
  }

  public String fill(Map<String, String> values) {
    int numberInRole = Integer.parseInt(values.getOrDefault(Placeholders.INDEX, "1"));
    return BRACES
        .matcher(texts.get(Math.min(numberInRole, texts.size()) - 1))
        .replaceAll(match ->
            Matcher.quoteReplacement(
                match.group("literal") != null
                    ? match.group("literal")
                    : new TextTemplate(match.group()).fill(values)));
  }

  /**
   * Creates the file for a server with this data folder; a script with a shebang line is made
   * executable.
   */
  public ServerFile file(Path dataFolder, PlaceholderValues values) {
    return new ServerFile(
        dataFolder.resolve(target),
        () -> fill(values.asStrings()).getBytes(StandardCharsets.UTF_8),
        /* isExecutable= */ texts.getFirst().startsWith("#!"));
  }
}
