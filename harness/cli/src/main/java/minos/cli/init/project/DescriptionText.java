package minos.cli.init.project;

import java.nio.file.Path;
import java.util.List;
import minos.json.JsonTrees;
import minos.store.description.StoreDescription;

/** The lines of a store description that {@code minos init} writes. */
public final class DescriptionText {
  /** The prefix of a comment with a question that only the user can answer. */
  public static final String OPEN_QUESTION_PREFIX = StoreDescription.OPEN_QUESTION_PREFIX;

  private static final int COMMENT_COLUMN = 40;

  private final StringBuilder text = new StringBuilder();

  /** Creates an empty fragment, without the file header. */
  public DescriptionText() {}

  /**
   * Creates a description with its header and name.
   *
   * @param folder the project's folder, which gives the store its name
   */
  public DescriptionText(Path folder) {
    String name = String.valueOf(folder.getFileName()).replaceAll("[^\\p{L}\\p{N} ._-]", "-");
    line("# How Minos starts the servers of this store, and how it reads and writes there.");
    line("# Test it: minos try. Every key: docs/reference/store-descriptions.md of Minos.");
    // Keeps at most 60 characters, from the first letter or digit on.
    String trimmed = name.replaceFirst("^[^\\p{L}\\p{N}]*(.{0,60}).*", "$1");
    line("name: " + quoted(trimmed.isEmpty() ? "store" : trimmed));
  }

  public void line(String line) {
    text.append(line).append('\n');
  }

  public void line(String line, String comment) {
    line(line + " ".repeat(Math.max(1, COMMENT_COLUMN - line.length())) + "# " + comment);
  }

  /** Adds a line that has only a question for the user. */
  public void question(String indent, String question) {
    line(indent + "# " + OPEN_QUESTION_PREFIX + question);
  }

  /** Adds the body and the headers of a request, unless they are empty. */
  public void bodyAndHeaders(String indent, String body, List<String> headers) {
    if (!body.isEmpty()) {
      line(indent + "body: " + quoted(body));
    }
    if (!headers.isEmpty()) {
      line(indent + "headers: " + JsonTrees.toTree(headers));
    }
  }

  /** Quotes a value unless it is safe as a plain YAML scalar. */
  public static String quoted(String value) {
    if (isPlainYamlScalar(value)) {
      return value;
    }
    return value.contains("\n")
        ? JsonTrees.toTree(value).toString()
        : "'" + value.replace("'", "''") + "'";
  }

  private static boolean isPlainYamlScalar(String value) {
    // Starts with a letter, "." or "/"; does not end with " " or ":"; has no ": " or " #".
    return value.matches("(?!null$|.*(: | #))[\\p{L}./].*[^ :]");
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
