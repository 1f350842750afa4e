package minos.store.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlNode;

/**
 * Expands variables such as {@code ${PORT:-6379}} and YAML merge keys ({@code <<}), as Compose
 * does.
 *
 * @param file the file name for error messages
 */
record ComposeVariables(String file, Map<String, String> values) {
  /**
   * Matches {@code $$}, {@code $NAME} and {@code ${NAME}}. If an operator such as {@code :-}
   * follows the name, the match ends with that operator, since the operand may nest variables.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\$(?:(?<dollar>\\$)" // $$
              + "|(?<bare>[A-Za-z_]\\w*)" // $NAME
              + "|\\{(?<braced>\\w+)(?:\\}|(?<operator>:?[-?+])))"); // ${NAME} or ${NAME:-

  private static final String MERGE = "<<";

  YamlNode resolve(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar(int line, String text, boolean isNull) ->
          new YamlNode.Scalar(line, interpolate(text, line), isNull);
      case YamlNode.Sequence(int line, List<YamlNode> elements) ->
          new YamlNode.Sequence(line, elements.stream().map(this::resolve).toList());
      case YamlNode.Mapping mapping -> new YamlNode.Mapping(mapping.line(), mergedEntries(mapping));
    };
  }

  /** Returns a mapping's entries; its own keys override merged keys. */
  private Map<String, YamlNode.Entry> mergedEntries(YamlNode.Mapping mapping) {
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>(mapping.entries());
    YamlNode.Entry merged = entries.remove(MERGE);
    entries.replaceAll((key, entry) -> new YamlNode.Entry(entry.line(), resolve(entry.value())));
    if (merged != null) {
      List<YamlNode> mergeSources =
          merged.value() instanceof YamlNode.Sequence sequence
              ? sequence.elements()
              : List.of(merged.value());
      for (YamlNode mergeSource : mergeSources) {
        if (resolve(mergeSource) instanceof YamlNode.Mapping sourceMapping) {
          sourceMapping.entries().forEach(entries::putIfAbsent);
        }
      }
    }
    return entries;
  }

  /**
   * Replaces the variables in a string.
   *
   * @param line the line of the string, for error messages
   */
  String interpolate(String text, int line) {
    Matcher variable = VARIABLE.matcher(text);
    StringBuilder filled = new StringBuilder();
    int position = 0;
    while (variable.find(position)) {
      boolean hasOperator = variable.group("operator") != null;
      int end = hasOperator ? closingBrace(text, variable.end()) : variable.end();
      if (end < 0) {
        break;
      }
      filled.append(text, position, variable.start());
      filled.append(value(variable, text.substring(variable.end(), end), line));
      position = hasOperator ? end + 1 : end;
    }
    return filled.append(text, position, text.length()).toString();
  }

  /**
   * The index of the first unmatched closing brace at or after {@code from}; -1 if there is none.
   */
  private static int closingBrace(String text, int from) {
    int depth = 1;
    for (int index = from; index < text.length(); index++) {
      if (text.charAt(index) == '{') {
        depth++;
      } else if (text.charAt(index) == '}') {
        depth--;
      }
      if (depth == 0) {
        return index;
      }
    }
    return -1;
  }

  private String value(Matcher variable, String operand, int line) {
    if (variable.group("dollar") != null) {
      return "$";
    }
    String name =
        variable.group("bare") != null ? variable.group("bare") : variable.group("braced");
    String value = values.getOrDefault(name, "");
    String operator = variable.group("operator");
    if (operator == null) {
      return value;
    }
    String operandValue = interpolate(operand, line);
    // With a colon, as in ":-", an empty value counts as unset.
    boolean isSet = operator.startsWith(":") ? !value.isEmpty() : values.containsKey(name);
    return switch (operator.charAt(operator.length() - 1)) {
      case '-' -> isSet ? value : operandValue;
      case '+' -> isSet ? operandValue : "";
      default -> { // '?': the variable is required.
        if (!isSet) {
          throw new MalformedYamlException(
              file, line, "needs the environment variable " + name + ": " + operandValue);
        }
        yield value;
      }
    };
  }
}
