package minos.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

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
      BiFunction<String, Collection<String>, String> unknown) {
    if (node instanceof YamlNode.Mapping mapping) {
      return new YamlFields(file, mapping, unknown);
    }
    throw new MalformedYamlException(
        file,
        node.line(),
        what + " is " + node.kind() + "; expected keys and values, as in '{key: value}'");
  }

  /** Rejects unknown keys. */
  public void requireKnownKeys(Collection<String> known) {
    for (Map.Entry<String, YamlNode.Entry> key : mapping.keys().entrySet()) {
      if (!known.contains(key.getKey())) {
        throw new MalformedYamlException(
            file, key.getValue().line(), unknown.apply(key.getKey(), known));
      }
    }
  }

  public void requireKnownKeys(String... known) {
    requireKnownKeys(List.of(known));
  }

  /** In the order of the file. */
  public Set<String> keys() {
    return mapping.keys().keySet();
  }

  public boolean has(String key) {
    return mapping.keys().containsKey(key);
  }

  public boolean hasMapping(String key) {
    return node(key).orElse(null) instanceof YamlNode.Mapping;
  }

  public Optional<YamlNode> node(String key) {
    return Optional.ofNullable(mapping.keys().get(key)).map(YamlNode.Entry::value);
  }

  public int line(String key) {
    YamlNode.Entry entry = mapping.keys().get(key);
    return entry == null ? mapping.line() : entry.line();
  }

  /** The value of a key; empty if the key is missing. */
  public Optional<String> text(String key) {
    Optional<YamlNode> node = node(key);
    if (node.isPresent() && node.get().text().isEmpty()) {
      throw error(key, "is " + describe(node.get()) + "; expected one value");
    }
    return node.map(YamlNode::text);
  }

  /**
   * The value of a key, which must match a regular expression.
   *
   * @param advice what to write instead of a value that does not
   */
  public Optional<String> matching(String key, String regex, String advice) {
    Optional<String> text = text(key);
    if (text.isPresent() && !text.get().matches(regex)) {
      throw error(key, "is '" + text.get() + "'; " + advice);
    }
    return text;
  }

  public String required(String key, String example) {
    return text(key)
        .orElseThrow(
            () -> error("'%s' is missing; add it, such as '%1$s: %2$s'".formatted(key, example)));
  }

  public boolean flag(String key) {
    return Boolean.parseBoolean(matching(key, "true|false", "expected true or false").orElse(""));
  }

  /** The value of a key, or its list of values, as texts; empty if the key is missing. */
  public List<String> texts(String key) {
    List<String> texts = new ArrayList<>();
    for (YamlNode each : elements(key)) {
      if (each.text().isEmpty()) {
        throw new MalformedYamlException(
            file,
            each.line(),
            "'" + key + "' holds " + describe(each) + "; expected one value, or a list of values");
      }
      texts.add(each.text());
    }
    if (texts.isEmpty() && has(key)) {
      throw error(key, "is an empty list; remove it, or add a value");
    }
    return texts;
  }

  /** Like {@link #matching}, for each of the {@link #texts} of a key. */
  public List<String> allMatching(String key, String regex, String advice) {
    List<String> texts = texts(key);
    for (String text : texts) {
      if (!text.matches(regex)) {
        throw error(key, "has '" + text + "'; " + advice);
      }
    }
    return texts;
  }

  public Pattern pattern(String key, String text, int flags) {
    try {
      return Pattern.compile(text, flags);
    } catch (PatternSyntaxException e) {
      throw error(key, "is not a regular expression: " + e.getDescription() + " in '" + text + "'");
    }
  }

  /** The mapping under a key, or its list of mappings; empty if the key is missing. */
  public List<YamlFields> parts(String key) {
    return elements(key).stream().map(each -> part(key, each)).toList();
  }

  /** The mapping under a key that is there, or the first of its list. */
  public YamlFields firstPart(String key) {
    return parts(key).stream().findFirst().orElseGet(() -> part(key));
  }

  /** The mapping under a key that is there. */
  public YamlFields part(String key) {
    return part(key, node(key).orElseThrow());
  }

  /** A mapping that stands somewhere below a key. */
  public YamlFields part(String key, YamlNode node) {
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

  /** The file and the line of the whole mapping. */
  public String place() {
    return file + ":" + mapping.line();
  }

  public MalformedYamlException error(String what) {
    return new MalformedYamlException(file, mapping.line(), what);
  }

  public MalformedYamlException error(String key, String what) {
    return new MalformedYamlException(file, line(key), "'" + key + "' " + what);
  }

  private static String describe(YamlNode node) {
    return node instanceof YamlNode.Scalar && node.text().isEmpty() ? "empty" : node.kind();
  }
}
