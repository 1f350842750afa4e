package minos.app.init.project;

import java.nio.file.Path;
import java.util.List;
import minos.json.JsonTrees;
import minos.store.description.StoreDescription;

/** The lines of a store description that {@code minos init} writes. */
public final class DescriptionText {
  /** Begins a comment with a question that only the user can answer. */
  public static final String OPEN = StoreDescription.OPEN;

  private static final int COMMENT_COLUMN = 40;

  private final StringBuilder text = new StringBuilder();

  /** Begins a part of a file. */
  public DescriptionText() {}

  /**
   * @param folder of the project, which gives the store its name
   */
  public DescriptionText(Path folder) {
    String name = String.valueOf(folder.getFileName()).replaceAll("[^\\p{L}\\p{N} ._-]", "-");
    line("# How Minos starts the servers of this store, and how it reads and writes there.");
    line("# Test it: minos try. Every key: docs/reference/store-descriptions.md of Minos.");
    line(
        "name: "
            + quoted(
                name.replaceFirst("^[^\\p{L}\\p{N}]*(.{0,60}).*", "$1")
                    .replaceFirst("^$", "store")));
  }

  public void line(String line) {
    text.append(line).append('\n');
  }

  public void line(String line, String comment) {
    line(line + " ".repeat(Math.max(1, COMMENT_COLUMN - line.length())) + "# " + comment);
  }

  /** Adds those of a request, as far as it has any. */
  public void bodyAndHeaders(String indent, String body, List<String> headers) {
    if (!body.isEmpty()) {
      line(indent + "body: " + quoted(body));
    }
    if (!headers.isEmpty()) {
      line(indent + "headers: " + JsonTrees.tree(headers));
    }
  }

  /** Returns a value as YAML needs it. */
  public static String quoted(String value) {
    if (value.matches("(?!null$|.*(: | #))[\\p{L}./].*[^ :]")) {
      return value;
    }
    return value.contains("\n")
        ? JsonTrees.tree(value).toString()
        : "'" + value.replace("'", "''") + "'";
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
