package minos.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts records to and from JSON by their components. Enums are stored in lower case, durations
 * in milliseconds, and an empty Optional not at all. A missing list, map, number or flag is empty,
 * 0 or false; other components are required. Unknown fields are ignored.
 *
 * <p>The first use takes 0.3 s, so {@code minos check} does without this class.
 */
public final class JsonRecords {
  private static final JsonSetter.Value EMPTY_IF_MISSING =
      JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY, Nulls.FAIL);

  private static final ObjectMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .changeDefaultVisibility(it -> it.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
          .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
          // Durations are whole milliseconds.
          .disable(DateTimeFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)
          .disable(DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
          .disable(MapperFeature.USE_GETTERS_AS_SETTERS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          .withConfigOverride(List.class, it -> it.setNullHandling(EMPTY_IF_MISSING))
          .withConfigOverride(Map.class, it -> it.setNullHandling(EMPTY_IF_MISSING))
          .withConfigOverride(
              Optional.class,
              it ->
                  it.setIncludeAsProperty(
                      JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_EMPTY)))
          .build();

  private JsonRecords() {}

  public static JsonNode toTree(Object value) {
    return MAPPER.valueToTree(value);
  }

  /**
   * Reads a record.
   *
   * @throws IllegalArgumentException with one line that names the wrong field
   */
  public static <T> T read(JsonNode node, Class<T> type) {
    try {
      return Optional.ofNullable(MAPPER.treeToValue(node, type))
          .orElseThrow(() -> new IllegalArgumentException("expected an object"));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(describe(e), e);
    }
  }

  private static String describe(JacksonException failure) {
    if (failure.getCause() instanceof IllegalArgumentException refusal) {
      return String.valueOf(refusal.getMessage());
    }
    String field =
        failure.getPath().stream()
            .map(it -> it.getIndex() < 0 ? it.getPropertyName() : "" + it.getIndex())
            .filter(it -> !it.startsWith("@")) // what Jackson calls an unwrapped record
            .collect(Collectors.joining("."));
    return field.isEmpty() ? "expected an object" : "'" + field + "' is missing or malformed";
  }
}
