package minos.history.read.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.history.JsonValueNormalizer;
import minos.history.Op;
import minos.history.read.event.EventFieldsParser;
import minos.history.read.event.EventFieldsParser.MalformedFieldException;
import minos.history.read.text.InputLimits;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Parses JSON objects as ops, and reports everything that is not a valid op. */
public final class JsonOpParser {
  static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(InputLimits.JSON_CONSTRAINTS)
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE) // The caller owns the stream.
          .build();

  private final EventFieldsParser eventParser;
  private long errorColumn = 1;

  public JsonOpParser(EventFieldsParser eventParser) {
    this.eventParser = eventParser;
  }

  /**
   * Parses a line.
   *
   * @throws IllegalArgumentException if the line is JSON, but not an op; the message says what was
   *     expected
   * @throws tools.jackson.core.JacksonException if the line is not JSON
   */
  public Op parse(byte[] bytes, int from, int length) {
    Map<String, @Nullable Object> fields;
    errorColumn = 1;
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), bytes, from, length)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw new IllegalArgumentException("expected one JSON object per line");
      }
      fields = parseObject(json);
      if (json.nextToken() != null) {
        errorColumn = json.currentTokenLocation().getColumnNr();
        throw new IllegalArgumentException(
            "more than one JSON value in a line; write one object per line");
      }
    }
    try {
      return eventParser.toOp(fields);
    } catch (MalformedFieldException e) {
      errorColumn = columnOf(e.field, bytes, from, length);
      throw e;
    }
  }

  /** The column of the last error, from 1. Points to the invalid field if that is known. */
  public long errorColumn() {
    return errorColumn;
  }

  /** Describes a JSON error, without Jackson's advice for programmers. */
  public static String describeError(JacksonException e) {
    String firstLine = String.valueOf(e.getOriginalMessage()).lines().findFirst().orElse("");
    String advicePattern = "(: enable | \\(start marker at ).*";
    return InputLimits.exceededMessage(e)
        .orElseGet(() -> TextExcerpt.of(firstLine.replaceFirst(advicePattern, "")));
  }

  private static long columnOf(String field, byte[] bytes, int from, int length) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), bytes, from, length)) {
      json.nextToken();
      for (String name = json.nextName(); name != null; name = json.nextName()) {
        json.nextToken();
        if (name.equals(field)) {
          return json.currentTokenLocation().getColumnNr();
        }
        json.skipChildren();
      }
    }
    return 1;
  }

  /** Parses the fields of an object; its opening bracket is the current token. */
  Map<String, @Nullable Object> parseObject(JsonParser json) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      json.nextToken();
      int sizeBefore = fields.size();
      fields.put(name, parseValue(json));
      boolean isDuplicate = fields.size() == sizeBefore;
      if (isDuplicate) {
        errorColumn = json.currentTokenLocation().getColumnNr();
        throw new IllegalArgumentException("field \"" + name + "\" occurs twice");
      }
    }
    return fields;
  }

  /**
   * Parses any JSON value.
   *
   * @throws tools.jackson.core.JacksonException unless the string is exactly one JSON value
   */
  public static @Nullable Object parseValue(String text) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      json.nextToken();
      Object value = parseValue(json);
      if (json.nextToken() != null) {
        throw new StreamReadException(json, "more than one value");
      }
      return value;
    }
  }

  static @Nullable Object parseValue(JsonParser json) {
    return switch (json.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_STRING -> json.getString();
      case VALUE_NUMBER_INT -> json.getNumberValue();
      case VALUE_NUMBER_FLOAT -> JsonValueNormalizer.parseNumber(json.getString());
      case START_ARRAY -> {
        List<@Nullable Object> list = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
          list.add(parseValue(json));
        }
        yield list;
      }
      case START_OBJECT -> {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
          json.nextToken();
          map.put(name, parseValue(json));
        }
        yield map;
      }
      default -> throw new IllegalStateException("no value starts with " + json.currentToken());
    };
  }
}
