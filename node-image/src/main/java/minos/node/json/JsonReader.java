package minos.node.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses JSON (RFC 8259) strictly: no comments, trailing commas, duplicate keys or text after the
 * value. Errors include line and column.
 */
public final class JsonReader {
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(32).build())
          .build();

  /** The parts of Jackson's messages that only help a programmer, such as names of its settings. */
  private static final String ADVICE =
      ": enable .*|, from `[^`]*`| \\([^(]*(\\[Source: |Feature ').*";

  /** A value, and the line on which it begins. */
  public record Located(int line, Object value) {}

  /** A number or null, exactly as written. */
  public record Literal(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  private JsonReader() {}

  /**
   * Parses one JSON value.
   *
   * @param inputName the name of the input, for error messages
   * @return a map, list, string, boolean or {@link Literal}; it and all nested values are wrapped
   *     in {@link Located}
   * @throws IllegalArgumentException with the message {@code name:line:column: problem}
   */
  public static Located read(String inputName, String text) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      try {
        if (json.nextToken() == null) {
          throw new StreamReadException(json, "expected a value");
        }
        Located value = readValue(json);
        if (json.nextToken() != null) {
          throw new StreamReadException(json, "expected the end", json.currentTokenLocation());
        }
        return value;
      } catch (JacksonException e) {
        TokenStreamLocation at =
            Objects.requireNonNullElse(e.getLocation(), json.currentTokenLocation());
        String problem = e.getOriginalMessage().replaceAll(ADVICE, "");
        throw new IllegalArgumentException(
            "%s:%d:%d: %s".formatted(inputName, at.getLineNr(), at.getColumnNr(), problem), e);
      }
    }
  }

  /** Reads the value that begins with the current token. */
  private static Located readValue(JsonParser json) {
    int line = json.currentTokenLocation().getLineNr();
    Object value =
        switch (json.currentToken()) {
          case START_OBJECT -> readObject(json);
          case START_ARRAY -> readArray(json);
          case VALUE_STRING -> json.getString();
          case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
          default -> new Literal(json.getString());
        };
    return new Located(line, value);
  }

  private static Map<String, Located> readObject(JsonParser json) {
    Map<String, Located> members = new LinkedHashMap<>();
    for (String key = json.nextName(); key != null; key = json.nextName()) {
      json.nextToken();
      members.put(key, readValue(json));
    }
    return members;
  }

  private static List<Located> readArray(JsonParser json) {
    List<Located> elements = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      elements.add(readValue(json));
    }
    return elements;
  }
}
