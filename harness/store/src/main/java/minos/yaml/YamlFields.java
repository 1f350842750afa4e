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
 * @param unknownKeyMessage builds the message for an unknown key, from that key and the known keys
 */
public record YamlFields(
    String file,
    YamlNode.Mapping mapping,
    BiFunction<String, Collection<String>, String> unknownKeyMessage) {

  public static YamlFields of(
      String file,
      YamlNode node,
      String subject,
      BiFunction<String, Collection<String>, String> unknownKeyMessage) {
    if (node instanceof YamlNode.Mapping mapping) {
      return new YamlFields(file, mapping, unknownKeyMessage);
    }
    throw new MalformedYamlException(
        file,
        node.line(),
        subject + " is " + node.kind() + "; expected keys and values, as in '{key: value}'");
  }

  /** Rejects unknown keys. */
  public void requireKnownKeys(Collection<String> known) {
    for (Map.Entry<String, YamlNode.Entry> entry : mapping.entries().entrySet()) {
      if (!known.contains(entry.getKey())) {
        throw new MalformedYamlException(
            file, entry.getValue().line(), unknownKeyMessage.apply(entry.getKey(), known));
      }
    }
  }

  public void requireKnownKeys(String... known) {
    requireKnownKeys(List.of(known));
  }

  /** The keys, in the order of the file. */
  public Set<String> keys() {
    return mapping.entries().keySet();
  }

  public boolean has(String key) {
    return mapping.entries().containsKey(key);
  }

  public boolean hasMapping(String key) {
    return node(key).orElse(null) instanceof YamlNode.Mapping;
  }

  public Optional<YamlNode> node(String key) {
    return Optional.ofNullable(mapping.entries().get(key)).map(YamlNode.Entry::value);
  }

  public int line(String key) {
    YamlNode.Entry entry = mapping.entries().get(key);
    return entry == null ? mapping.line() : entry.line();
  }

  /** The value of a key; empty if the key is missing. */
  public Optional<String> string(String key) {
    Optional<YamlNode> node = node(key);
    if (node.isPresent() && node.get().text().isEmpty()) {
      throw error(key, "is " + describe(node.get()) + "; expected one value");
    }
    return node.map(YamlNode::text);
  }

  /**
   * The value of a key, which must match a regular expression.
   *
   * @param advice tells the user what to write if the value does not match
   */
  public Optional<String> stringMatching(String key, String regex, String advice) {
    Optional<String> text = string(key);
    if (text.isPresent() && !text.get().matches(regex)) {
      throw error(key, "is '" + text.get() + "'; " + advice);
    }
    return text;
  }

  /** The value of a key; if the key is missing, throws an error that suggests the example. */
  public String requiredString(String key, String example) {
    return string(key)
        .orElseThrow(
            () -> error("'%s' is missing; add it, such as '%1$s: %2$s'".formatted(key, example)));
  }

  public boolean flag(String key) {
    return Boolean.parseBoolean(
        stringMatching(key, "true|false", "expected true or false").orElse("false"));
  }

  /** The value of a key, or its list of values, as strings; empty if the key is missing. */
  public List<String> strings(String key) {
    List<String> strings = new ArrayList<>();
    for (YamlNode element : elements(key)) {
      if (element.text().isEmpty()) {
        throw new MalformedYamlException(
            file,
            element.line(),
            "'"
                + key
                + "' holds "
                + describe(element)
                + "; expected one value, or a list of values");
      }
      strings.add(element.text());
    }
    if (strings.isEmpty() && has(key)) {
      throw error(key, "is an empty list; remove it, or add a value");
    }
    return strings;
  }

  /** Like {@link #stringMatching}, for each of the {@link #strings} of a key. */
  public List<String> stringsMatching(String key, String regex, String advice) {
    List<String> strings = strings(key);
    for (String text : strings) {
      if (!text.matches(regex)) {
        throw error(key, "has '" + text + "'; " + advice);
      }
    }
    return strings;
  }

  public Pattern compileRegex(String key, String regex, int flags) {
    try {
      return Pattern.compile(regex, flags);
    } catch (PatternSyntaxException e) {
      throw error(
          key, "is not a regular expression: " + e.getDescription() + " in '" + regex + "'");
    }
  }

  /** The mapping under a key, or its list of mappings; empty if the key is missing. */
  public List<YamlFields> sections(String key) {
    return elements(key).stream().map(each -> section(key, each)).toList();
  }

  /** The mapping under a key, or the first mapping of its list. The key must exist. */
  public YamlFields firstSection(String key) {
    // For an empty list, section() throws the error that a mapping is expected.
    return sections(key).stream().findFirst().orElseGet(() -> section(key));
  }

  /** The mapping under a key, which must exist. */
  public YamlFields section(String key) {
    return section(key, node(key).orElseThrow());
  }

  /** Wraps a mapping that is nested anywhere under a key. */
  public YamlFields section(String key, YamlNode node) {
    return of(file, node, "'" + key + "'", unknownKeyMessage);
  }

  /** The elements of the list under a key, or its only value; empty if the key is missing. */
  public List<YamlNode> elements(String key) {
    return node(key)
        .map(node -> node instanceof YamlNode.Sequence list ? list.elements() : List.of(node))
        .orElse(List.of());
  }

  /** The file and the line of a key, for messages. */
  public String location(String key) {
    return file + ":" + line(key);
  }

  /** The file and the line of the whole mapping. */
  public String location() {
    return file + ":" + mapping.line();
  }

  public MalformedYamlException error(String problem) {
    return new MalformedYamlException(file, mapping.line(), problem);
  }

  /** Creates an error whose message is the quoted key, followed by {@code problem}. */
  public MalformedYamlException error(String key, String problem) {
    return new MalformedYamlException(file, line(key), "'" + key + "' " + problem);
  }

  private static String describe(YamlNode node) {
    return node instanceof YamlNode.Scalar && node.text().isEmpty() ? "empty" : node.kind();
  }
}
