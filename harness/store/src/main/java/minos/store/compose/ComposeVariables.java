package minos.store.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlNode;

/**
 * Replaces variables such as {@code ${PORT:-6379}} by their values, and merges the mappings that
 * {@code <<} refers to, as Compose does.
 *
 * @param file named in errors
 */
record ComposeVariables(String file, Map<String, String> values) {
  /** A whole variable, or its beginning up to the operator; what follows that may be nested. */
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:(\\$)|([A-Za-z_]\\w*)|\\{(\\w+)(?:\\}|(:?[-?+])))");

  private static final String MERGE = "<<";

  YamlNode resolve(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar(int line, String text, boolean isNull) ->
          new YamlNode.Scalar(line, fill(text, line), isNull);
      case YamlNode.Sequence(int line, List<YamlNode> elements) ->
          new YamlNode.Sequence(line, elements.stream().map(this::resolve).toList());
      case YamlNode.Mapping mapping -> new YamlNode.Mapping(mapping.line(), keys(mapping));
    };
  }

  /**
   * Returns the keys of a mapping with their values; its own keys take precedence over merged ones.
   */
  private Map<String, YamlNode.Entry> keys(YamlNode.Mapping mapping) {
    Map<String, YamlNode.Entry> keys = new LinkedHashMap<>(mapping.keys());
    YamlNode.Entry merged = keys.remove(MERGE);
    keys.replaceAll((key, entry) -> new YamlNode.Entry(entry.line(), resolve(entry.value())));
    if (merged != null) {
      List<YamlNode> parts =
          merged.value() instanceof YamlNode.Sequence sequence
              ? sequence.elements()
              : List.of(merged.value());
      for (YamlNode part : parts) {
        if (resolve(part) instanceof YamlNode.Mapping other) {
          other.keys().forEach(keys::putIfAbsent);
        }
      }
    }
    return keys;
  }

  /**
   * @param line of the text, for errors
   */
  String fill(String text, int line) {
    Matcher variable = VARIABLE.matcher(text);
    StringBuilder filled = new StringBuilder();
    int done = 0;
    while (variable.find(done)) {
      boolean hasOperator = variable.group(4) != null;
      int end = hasOperator ? closingBrace(text, variable.end()) : variable.end();
      if (end < 0) {
        break;
      }
      filled.append(text, done, variable.start());
      filled.append(value(variable, text.substring(variable.end(), end), line));
      done = hasOperator ? end + 1 : end;
    }
    return filled.append(text, done, text.length()).toString();
  }

  /** The index of the brace that closes one that is open at {@code from}; -1 if there is none. */
  private static int closingBrace(String text, int from) {
    int open = 1;
    for (int at = from; at < text.length(); at++) {
      if (text.charAt(at) == '{') {
        open++;
      } else if (text.charAt(at) == '}') {
        open--;
      }
      if (open == 0) {
        return at;
      }
    }
    return -1;
  }

  private String value(Matcher variable, String operand, int line) {
    if (variable.group(1) != null) {
      return "$";
    }
    String name = variable.group(2) == null ? variable.group(3) : variable.group(2);
    String value = values.getOrDefault(name, "");
    String operator = variable.group(4);
    if (operator == null) {
      return value;
    }
    String other = fill(operand, line);
    boolean isSet = operator.startsWith(":") ? !value.isEmpty() : values.containsKey(name);
    return switch (operator.charAt(operator.length() - 1)) {
      case '-' -> isSet ? value : other;
      case '+' -> isSet ? other : "";
      default -> {
        if (!isSet) {
          throw new MalformedYamlException(
              file, line, "needs the environment variable " + name + ": " + other);
        }
        yield value;
      }
    };
  }
}
