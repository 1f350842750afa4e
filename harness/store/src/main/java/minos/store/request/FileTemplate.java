package minos.store.request;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.host.ServerFile;

/**
 * A file that each server gets, with placeholders. Those of shells, such as <code>${home}</code>,
 * remain, and <code>{{name}}</code> becomes <code>{name}</code>.
 *
 * @param target in the data folder, or an absolute path in a container
 */
public record FileTemplate(String target, String text) {
  private static final Pattern BRACES =
      Pattern.compile("\\{(\\{[a-z][\\w.|+;/-]*\\})\\}|(?<!\\$)\\{[a-z][\\w.|+;/-]*(?:\\| )?\\}");

  /** The placeholders of a line, as texts of their own. */
  public static List<TextTemplate> placeholders(String line) {
    return BRACES
        .matcher(line)
        .results()
        .filter(found -> found.group(1) == null)
        .map(found -> new TextTemplate(found.group()))
        .toList();
  }

  public String fill(Map<String, String> values) {
    return BRACES
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) != null
                    ? found.group(1)
                    : new TextTemplate(found.group()).fill(values)));
  }

  /** The file for a server with this data folder; a script can be executed. */
  public ServerFile file(Path data, PlaceholderValues values) {
    return new ServerFile(
        data.resolve(target),
        () -> fill(values.texts()).getBytes(StandardCharsets.UTF_8),
        text.startsWith("#!"));
  }
}
