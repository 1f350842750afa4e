package minos.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads the values of a YAML mapping by key; every error names the line.
 *
 * @param unknown makes the message for an unknown key from the key and the known ones
 */
public record YamlFields(
    String file, YamlNode.Mapping mapping, BiFunction<String, Collection<String>, String> unknown) {

  public static YamlFields of(
      String file,
      YamlNode node,
      String what,
      BiFunction<String, Collection<String>, String> unknown)
      throws MalformedYamlException {
    if (node instanceof YamlNode.Mapping mapping) {
      return new YamlFields(file, mapping, unknown);
    }
    throw new MalformedYamlException(
        file,
        node.line(),
        what + " is " + node.kind() + "; expected keys and values, such as 'seed: 1'");
  }

  /** Rejects unknown keys. */
  public void requireKnownKeys(Collection<String> known) throws MalformedYamlException {
    for (Map.Entry<String, YamlNode.Entry> key : mapping.keys().entrySet()) {
      if (!known.contains(key.getKey())) {
        throw new MalformedYamlException(
            file, key.getValue().line(), unknown.apply(key.getKey(), known));
      }
    }
  }

  public Optional<YamlNode> node(String key) {
    return Optional.ofNullable(mapping.keys().get(key)).map(YamlNode.Entry::value);
  }

  public int line(String key) {
    YamlNode.Entry entry = mapping.keys().get(key);
    return entry == null ? mapping.line() : entry.line();
  }

  /** The value of a key; empty if the key is missing. */
  public Optional<String> text(String key) throws MalformedYamlException {
    Optional<YamlNode> node = node(key);
    if (node.isEmpty()) {
      return Optional.empty();
    }
    if (node.get() instanceof YamlNode.Scalar scalar && !scalar.text().isEmpty()) {
      return Optional.of(scalar.text());
    }
    throw error(key, "is " + describe(node.get()) + "; expected one value");
  }

  public String required(String key, String example) throws MalformedYamlException {
    Optional<String> text = text(key);
    if (text.isEmpty()) {
      throw new MalformedYamlException(
          file,
          mapping.line(),
          "'" + key + "' is missing; add it, such as '" + key + ": " + example + "'");
    }
    return text.get();
  }

  public boolean flag(String key) throws MalformedYamlException {
    Optional<String> text = text(key);
    if (text.isPresent() && !List.of("true", "false").contains(text.get())) {
      throw error(key, "is '" + text.get() + "'; expected true or false");
    }
    return text.map(Boolean::parseBoolean).orElse(false);
  }

  /** The value of a key, or its list of values, as texts; empty if the key is missing. */
  public List<String> texts(String key) throws MalformedYamlException {
    List<String> texts = new ArrayList<>();
    for (YamlNode each : elements(key)) {
      if (!(each instanceof YamlNode.Scalar scalar) || scalar.text().isEmpty()) {
        throw new MalformedYamlException(
            file,
            each.line(),
            "'" + key + "' holds " + describe(each) + "; expected one value, or a list of values");
      }
      texts.add(scalar.text());
    }
    if (texts.isEmpty() && node(key).isPresent()) {
      throw error(key, "is an empty list; remove it, or add a value");
    }
    return texts;
  }

  /** The mapping under a key, or its list of mappings; empty if the key is missing. */
  public List<YamlFields> parts(String key) throws MalformedYamlException {
    List<YamlFields> parts = new ArrayList<>();
    for (YamlNode each : elements(key)) {
      parts.add(part(key, each));
    }
    return parts;
  }

  /** A mapping that stands somewhere below a key. */
  public YamlFields part(String key, YamlNode node) throws MalformedYamlException {
    return of(file, node, "'" + key + "'", unknown);
  }

  /** The elements of the list under a key, or its only value; empty if the key is missing. */
  public List<YamlNode> elements(String key) {
    return node(key)
        .map(node -> node instanceof YamlNode.Sequence list ? list.elements() : List.of(node))
        .orElse(List.of());
  }

  /** The file and the line of a key, for messages. */
  public String place(String key) {
    return file + ":" + line(key);
  }

  public MalformedYamlException error(String key, String what) {
    return new MalformedYamlException(file, line(key), "'" + key + "' " + what);
  }

  private static String describe(YamlNode node) {
    return node instanceof YamlNode.Scalar scalar && scalar.text().isEmpty()
        ? "empty"
        : node.kind();
  }
}
