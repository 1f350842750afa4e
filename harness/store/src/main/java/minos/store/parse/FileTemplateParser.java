package minos.store.parse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.store.request.FileTemplate;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;
import minos.text.TextFiles;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses {@code templates} in a store description. Each entry maps a file to create for the server
 * (the target) to a source file or inline content, or to a list with one for each server.
 */
record FileTemplateParser(DescriptionContext context, List<String> knownPlaceholders) {
  static final String KEY = "templates";

  private static final long BYTES_MAX = 1 << 20;

  /**
   * Parses the templates of a role.
   *
   * @param hasImage whether the servers may run in containers, which allows absolute paths
   */
  List<FileTemplate> parse(YamlFields role, boolean hasImage) {
    List<FileTemplate> templates = new ArrayList<>();
    for (YamlFields section : role.sections(KEY)) {
      for (String target : section.keys()) {
        boolean isPlainPath = target.matches("/?[\\w.@-]+(/[\\w.@-]+)*");
        boolean hasDotSegment = target.matches("(.*/)?\\.\\.?(/.*)?");
        boolean isAbsoluteWithoutContainer = target.startsWith("/") && !hasImage;
        if (!isPlainPath || hasDotSegment || isAbsoluteWithoutContainer) {
          throw section.error(
              target,
              "is not the name of a file in {data}, such as store.conf; only containers can have"
                  + " files elsewhere");
        }
        List<String> unused = section.strings(target); // throws unless there are texts
        templates.add(
            new FileTemplate(
                target,
                section.elements(target).stream()
                    .map(it -> loadContent(section, target, it))
                    .toList()));
      }
    }
    return templates;
  }

  private String loadContent(YamlFields section, String target, YamlNode node) {
    String source = node.text();
    boolean isMultiline = source.contains("\n");
    boolean isSingleWord = source.matches("[\\w./@~-]+");
    boolean namesFile = !isMultiline && (isSingleWord || Files.exists(context.resolveFile(source)));
    if (!namesFile) {
      // A multiline YAML block begins on the line after its "|".
      int firstLine = node.line() + (isMultiline ? 1 : 0);
      return fillAndValidate(section.file(), firstLine, source + "\n");
    }
    Path file = context.resolveFile(source);
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw section.error(target, "is made from '" + source + "', which has more than 1 MB");
      }
      return fillAndValidate(file.toString(), /* firstLine= */ 1, TextFiles.read(file));

    } catch (IOException e) {
      throw section.error(
          target,
          "is made from '"
              + source
              + "', which cannot be read as text in UTF-8; a single word always names a file");
    }
  }

  /** Fills in the variables, and checks all other placeholders. */
  private String fillAndValidate(String file, int firstLine, String text) {
    List<String> lines = new ArrayList<>();
    for (String rawLine : text.split("\r?\n", -1)) {
      int lineNumber = firstLine + lines.size();
      String line = context.variables().substitute(file, lineNumber, rawLine);
      for (TextTemplate placeholder : FileTemplate.placeholders(line)) {
        Optional<String> mistake = Placeholders.findError(placeholder, knownPlaceholders);
        if (mistake.isPresent()) {
          throw new MalformedYamlException(
              file,
              lineNumber,
              "the template %s; for literal braces, write {%s}"
                  .formatted(mistake.get(), placeholder.text()));
        }
      }
      lines.add(line);
    }
    return String.join("\n", lines);
  }
}
