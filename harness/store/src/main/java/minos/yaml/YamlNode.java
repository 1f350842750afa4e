package minos.yaml;

import java.util.List;
import java.util.Map;

/** A node of a YAML document, with its line. */
public sealed interface YamlNode {
  int line();

  /** A string, number, boolean or empty value, as written. An unquoted empty value is null. */
  record Scalar(int line, String text, boolean isNull) implements YamlNode {
    public Scalar(int line, String text) {
      this(line, text, /* isNull= */ false);
    }
  }

  record Sequence(int line, List<YamlNode> elements) implements YamlNode {}

  /**
   * A YAML mapping.
   *
   * @param entries the entries in the order of the file, each with its line
   */
  record Mapping(int line, Map<String, Entry> entries) implements YamlNode {}

  /** A value, and the line of its key. */
  record Entry(int line, YamlNode value) {}

  /** The text of a scalar; empty for other nodes. */
  default String text() {
    return "";
  }

  /** The kind of node, for error messages. */
  default String kind() {
    return switch (this) {
      case Scalar scalar -> "'" + scalar.text() + "'";
      case Sequence sequence -> "a list";
      case Mapping mapping -> "a mapping";
    };
  }
}
