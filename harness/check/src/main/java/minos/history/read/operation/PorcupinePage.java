package minos.history.read.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.history.JsonValueNormalizer;
import minos.history.format.CsvSyntax;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations in porcupine's HTML visualization. The page embeds JSON with each
 * operation's times and description, grouped by partition: an independently checked part of the
 * history, usually one key.
 */
public final class PorcupinePage {
  /** Matches {@code const data =} if a JSON array or object follows. */
  private static final Pattern DATA = Pattern.compile("const\\s+data\\s*=\\s*(?=[\\[{])");

  /** Matches {@code name(arguments)} or {@code name(arguments) -> result}. */
  private static final Pattern CALL =
      Pattern.compile(
          "(?s)\\s*(?<name>\\w[\\w-]*)\\((?<arguments>.*?)\\)(?:\\s*(?:->|→)\\s*(?<result>.*?))?\\s*");

  /**
   * Matches {@code 'a',} or {@code "a",} or {@code 12,}. Quotes inside strings are not escaped, so
   * a string ends only at a quote before a comma or the end.
   */
  private static final Pattern LIST_ELEMENT =
      Pattern.compile(
          "(?s)\\s*(?:'(?<single>.*?)'|\"(?<double>.*?)\"|(?<unquoted>[^,'\"]*?))\\s*(,|\\z)");

  /** The number of arguments of each operation, not counting the key; 1 if not listed. */
  private static final Map<String, Integer> ARGUMENT_COUNTS =
      Map.of("get", 0, "read", 0, "delete", 0, "dequeue", 0, "pop", 0, "cas", 2);

  private PorcupinePage() {}

  /** The offset of the JSON in a page; empty if the page is not porcupine's. */
  public static OptionalInt dataStart(String page) {
    Matcher data = DATA.matcher(page);
    return data.find() ? OptionalInt.of(data.end()) : OptionalInt.empty();
  }

  /**
   * Converts the data of a page to records with the fields of porcupine's {@code Operation}.
   *
   * @param toStandardName translates the recorder's name of an operation
   * @throws IllegalArgumentException if the data or a description has an unexpected form
   */
  public static List<Map<String, @Nullable Object>> records(
      @Nullable Object data, UnaryOperator<String> toStandardName) {
    // Before porcupine 1.0, the data was just the partition list.
    List<?> partitions = requireList(data instanceof Map<?, ?> map ? map.get("Partitions") : data);
    List<Map<String, @Nullable Object>> records = new ArrayList<>();
    for (int partition = 0; partition < partitions.size(); partition++) {
      for (Object operation : requireList(requireField(partitions.get(partition), "History"))) {
        Map<String, @Nullable Object> record =
            parseDescription(
                String.valueOf(requireField(operation, "Description")),
                /* defaultKey= */ partitions.size() == 1 ? null : partition,
                toStandardName);
        record.put("ClientId", requireField(operation, "ClientId"));
        record.put("Call", requireField(operation, "Start"));
        record.put("Return", requireField(operation, "End"));
        records.add(record);
      }
    }
    return records;
  }

  private static Object requireField(@Nullable Object object, String name) {
    Object value = object instanceof Map<?, ?> map ? map.get(name) : null;
    if (value != null) {
      return value;
    }
    throw new IllegalArgumentException("the data of the page lack the field " + name);
  }

  private static List<?> requireList(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list;
    }
    throw new IllegalArgumentException("the data of the page have no partitions with operations");
  }

  /**
   * Parses a description, such as {@code get('x') -> 'a'}, into porcupine's {@code Input} and
   * {@code Output} fields. The user's model chooses the syntax; those of porcupine's examples and
   * MIT 6.5840 are supported.
   *
   * @param defaultKey used if the description has no key
   * @param toStandardName maps recorded operation names to standard names
   * @throws IllegalArgumentException if the syntax is not supported
   */
  private static Map<String, @Nullable Object> parseDescription(
      String text, @Nullable Object defaultKey, UnaryOperator<String> toStandardName) {
    Matcher call = CALL.matcher(text);
    if (!call.matches()) {
      throw unexpected(text);
    }
    String name = toStandardName.apply(call.group("name")).toLowerCase(Locale.ROOT);
    List<@Nullable Object> arguments = parseList(call.group("arguments"), text);
    String resultText = call.group("result") == null ? "" : call.group("result");
    boolean isTuple = resultText.startsWith("(") && resultText.endsWith(")");
    List<@Nullable Object> results =
        parseList(isTuple ? resultText.substring(1, resultText.length() - 1) : resultText, text);
    Map<String, @Nullable Object> input = new LinkedHashMap<>();
    Map<String, @Nullable Object> output = new LinkedHashMap<>();
    // MIT 6.5840: get(key) -> (value, version, error) and put(key, value, version) -> (error).
    // Both forms have four values in all.
    boolean hasVersion = isTuple && arguments.size() + results.size() == 4;
    if (hasVersion) {
      boolean isPut = name.equals("put") && !arguments.isEmpty();
      input.put("Version", isPut ? parseUnquoted(arguments.removeLast()) : 0L);
      output.put("Err", results.isEmpty() ? null : results.removeLast());
      output.put("Version", results.size() == 2 ? parseUnquoted(results.removeLast()) : 0L);
    }
    int arity = ARGUMENT_COUNTS.getOrDefault(name, 1);
    if (arguments.size() > arity + 1 || results.size() > 1) {
      throw unexpected(text);
    }
    input.put("Op", name);
    boolean hasKey = arguments.size() > arity;
    input.put("Key", hasKey ? arguments.removeFirst() : defaultKey);
    Object firstArgument = arguments.isEmpty() ? null : arguments.getFirst();
    input.put("Value", arguments.size() > 1 ? arguments : firstArgument);
    switch (resultText) {
      case "unknown", "timeout" -> output.put("Unknown", true);
      case "ok", "fail" -> output.put("Ok", resultText.equals("ok"));
      default -> output.put("Value", results.isEmpty() ? null : results.getFirst());
    }
    return new LinkedHashMap<>(Map.of("Input", input, "Output", output));
  }

  private static List<@Nullable Object> parseList(String list, String wholeDescription) {
    List<@Nullable Object> elements = new ArrayList<>();
    Matcher element = LIST_ELEMENT.matcher(list);
    for (int at = 0; at < list.length(); at = element.end()) {
      if (!element.region(at, list.length()).lookingAt()) {
        throw unexpected(wholeDescription);
      }
      String quoted =
          element.group("single") != null ? element.group("single") : element.group("double");
      elements.add(quoted != null ? quoted : parseUnquoted(element.group("unquoted")));
    }
    return elements;
  }

  private static @Nullable Object parseUnquoted(@Nullable Object word) {
    String text = String.valueOf(word);
    return switch (text) {
      case "null", "nil", "<nil>" -> null;
      case "true", "false" -> Boolean.valueOf(text);
      default -> CsvSyntax.isNumber(text) ? JsonValueNormalizer.parseNumber(text) : text;
    };
  }

  private static IllegalArgumentException unexpected(String text) {
    return new IllegalArgumentException(
        ("the page describes an operation as \"%.80s\", expected a form such as get('x') -> 'a' or"
                + " put('x', 'a'); change DescribeOperation of the model, or save the operations as"
                + " JSON")
            .formatted(text));
  }
}
