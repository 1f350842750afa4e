package minos.store.request;

import java.util.List;
import java.util.regex.Pattern;
import minos.external.UserProgram;
import minos.history.JsonValueNormalizer;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/**
 * Converts what a store has answered to values for the history. A store may spell the number that
 * it was given in another way, such as {@code 7.0} or {@code "7"}, so numbers count by value.
 */
public final class AnswerValues {
  /** Reads JSON without rounding its numbers. */
  private static final ObjectReader JSON_READER =
      JsonTrees.UNAMBIGUOUS.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  /** The limits keep a match within {@link JsonValueNormalizer#DIGITS_MAX}. */
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?\\d{1,400}(\\.\\d{0,400})?([eE][-+]?0?\\d{1,2})?");

  private AnswerValues() {}

  /** The number that the text spells; any other text unchanged. */
  public static Object ofText(String text) {
    return NUMBER.matcher(text).matches() ? JsonValueNormalizer.parseNumber(text) : text;
  }

  static JsonNode parse(String json) {
    return JSON_READER.readTree(json);
  }

  /** Converts a number, a string that may spell one, or an array of such values. */
  static @Nullable Object ofJson(JsonNode value) {
    if (value.isArray()) {
      return ofArray(value);
    }
    return value.isString() ? ofText(value.stringValue()) : UserProgram.toValue(value);
  }

  static List<@Nullable Object> ofArray(JsonNode array) {
    return array.valueStream().<@Nullable Object>map(AnswerValues::ofJson).toList();
  }
}
