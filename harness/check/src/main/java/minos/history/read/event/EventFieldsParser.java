package minos.history.read.event;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.history.IndependentTuples;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;

/**
 * Converts a JSON object or a CSV row to an op, even if the recorder uses other names for the
 * fields.
 */
public final class EventFieldsParser {
  /** How many combinations of fields to remember; files have few. */
  private static final int COMBINATIONS_MAX = 1000;

  /** The bound below which a double represents every whole number exactly. */
  private static final double EXACT_INTEGER_LIMIT = 1L << 53;

  private final FieldNames names;
  private final EventNumbering numbering;

  /**
   * Whether some event has a key, whatever its field is called; {@link #hasValues} counts only
   * fields named {@code value}.
   */
  public boolean hasKeys;

  public boolean hasValues;
  private final Map<Set<String>, Map<String, String>> mappingCache = new HashMap<>();
  private final Map<String, Integer> processes = new HashMap<>();

  /** The parts of an event that were recognized by a similar field name, each with that name. */
  private final Map<String, String> usedAliases = new TreeMap<>();

  private boolean usedResultField;

  private boolean hasNamelessTransactions;

  /** Thrown if a field of an event has an invalid value. */
  public static final class FieldMalformed extends IllegalArgumentException {
    public final String field;

    /**
     * Creates the exception.
     *
     * @param field the field's name in the file; empty if the problem concerns the whole event
     */
    public FieldMalformed(String field, String what) {
      super(what);
      this.field = field;
    }
  }

  public EventFieldsParser(FieldNames names, EventNumbering numbering) {
    this.names = names;
    this.numbering = numbering;
  }

  /**
   * Adds a warning about fields that were recognized by similar names; fails if a field has two
   * possible meanings.
   */
  public void finish(InvalidInputHandler problems) throws MalformedHistoryException {
    String value = usedAliases.get("value");
    if (value != null && hasValues) {
      problems.report(1, 1, ambiguousValueMessage(value), MissingEventKind.UNREADABLE);
    }
    if (usedResultField) {
      problems.warn(
          "some completions have no field \"value\"; the field \"result\" was used instead");
    }
    if (!usedAliases.isEmpty()) {
      StringBuilder text = new StringBuilder();
      usedAliases.forEach((part, name) ->
          text.append(text.isEmpty() ? "" : ",").append(part).append('=').append(name));
      problems.warn("some fields have other names than usual; Minos assumed --fields " + text);
    }
  }

  private static String ambiguousValueMessage(String other) {
    return "some events have a field \"value\", others \"%s\"; choose one with --fields value=%s"
        .formatted(other, other);
  }

  /**
   * Converts the fields of one event to an op.
   *
   * @throws FieldMalformed if they are not a valid event; the message says what was expected
   */
  public Op op(Map<String, @Nullable Object> fields) {
    boolean isStandard = names.areStandard(fields.keySet());
    Map<String, String> parts = isStandard ? Map.of() : parts(fields.keySet());
    Map<String, @Nullable Object> event = isStandard ? fields : new HashMap<>();
    Map<String, String> fieldOf = isStandard ? Map.of() : new HashMap<>();
    Map<String, Object> extra = Map.of();
    for (Map.Entry<String, @Nullable Object> field : fields.entrySet()) {
      String name = field.getKey();
      String part = isStandard ? name : parts.get(name);
      boolean isPart =
          isStandard ? FieldNames.isEventField(name) : part != null && !event.containsKey(part);
      if (!isPart) {
        extra = extra.isEmpty() ? new TreeMap<>() : extra;
        put(extra, name, field.getValue());
      } else if (!isStandard) {
        event.put(part, field.getValue());
        fieldOf.put(part, name);
      }
    }
    hasKeys |= event.containsKey("key");
    hasValues |=
        event.containsKey("value") && fieldOf.getOrDefault("value", "value").equals("value");
    Event parsed = new Event(event, fieldOf, fields.keySet());
    if (names.mayNameProcesses() && event.get("process") instanceof String name) {
      extra = extra.isEmpty() ? new TreeMap<>() : extra;
      extra.put(fieldOf.getOrDefault("process", "process"), name);
    }
    int process = process(parsed);
    Op.Type type = type(parsed);
    if (process != Op.NEMESIS && !event.containsKey("value")) {
      requireNoOtherValue(extra);
    }
    return new Op(
        parsed.isMissing("index") ? numbering.nextIndex() : parsed.natural("index"),
        parsed.isMissing("time")
            ? numbering.nextTime()
            : numbering.orderedTimeFrom(parsed.natural("time")),
        process,
        type,
        f(parsed),
        event.get("key"),
        type == Op.Type.OK ? result(event, extra) : event.get("value"),
        extra);
  }

  /** Rejects an event that has its value in a field with another name than the events before it. */
  private void requireNoOtherValue(Map<String, Object> extra) {
    for (Map.Entry<String, Object> field : extra.entrySet()) {
      if (FieldNames.isValueAlias(field.getKey())
          && field.getValue() != null
          && !names.customNames().containsKey("value")) {
        throw new FieldMalformed(field.getKey(), ambiguousValueMessage(field.getKey()));
      }
    }
  }

  /** The value of a completion, which some recorders store beside that of the invocation. */
  private @Nullable Object result(Map<String, @Nullable Object> event, Map<String, Object> extra) {
    Object value = event.get("value");
    boolean isMapped = names.customNames().containsKey(FieldNames.RESULT);
    Object result = isMapped ? event.get(FieldNames.RESULT) : extra.get(FieldNames.RESULT);
    // A word such as "success" repeats the type of the event.
    if (result == null || (!isMapped && (value != null || names.type(result).isPresent()))) {
      return value;
    }
    usedResultField |= !isMapped;
    return result;
  }

  @SuppressWarnings("NullAway") // JSON has null as a value
  private static void put(Map<String, Object> extra, String name, @Nullable Object value) {
    extra.put(name, value);
  }

  private Map<String, String> parts(Set<String> fields) {
    Map<String, String> parts = mappingCache.get(fields);
    if (parts == null) {
      try {
        parts = names.resolveFields(fields);
      } catch (IllegalArgumentException e) {
        throw new FieldMalformed("", String.valueOf(e.getMessage()));
      }
      if (hasValues && !names.customNames().containsKey("value")) {
        parts
            .entrySet()
            .removeIf(found -> found.getValue().equals("value") && !found.getKey().equals("value"));
      }
      parts.forEach((name, part) -> {
        if (!name.equals(part) && fields.contains(name) && !names.customNames().containsKey(part)) {
          usedAliases.put(part, name);
        }
      });
      if (mappingCache.size() < COMBINATIONS_MAX) {
        mappingCache.put(Set.copyOf(fields), parts);
      }
    }
    return parts;
  }

  /**
   * The parts of one event.
   *
   * @param fieldOf the recorder's name of each part
   * @param fields all names that the recorder gave
   */
  private record Event(
      Map<String, @Nullable Object> parts, Map<String, String> fieldOf, Set<String> fields) {
    /** Whether an index or a time is missing, which Jepsen writes as -1. */
    boolean isMissing(String part) {
      Object value = parts.get(part);
      return value == null || value.equals(-1) || value.equals(-1L);
    }

    @Nullable Object required(String part) {
      if (!parts.containsKey(part)) {
        throw new FieldMalformed(
            "",
            "field \"%s\" is missing; name the field that has it with --fields %s=NAME (the event has %s)"
                .formatted(part, part, String.join(", ", fields)));
      }
      return parts.get(part);
    }

    long natural(String part) {
      Object value = parts.get(part);
      if (value instanceof String text && text.matches("[0-9]{1,18}")) {
        return Long.parseLong(text);
      }
      if ((value instanceof Integer || value instanceof Long)
          && ((Number) value).longValue() >= 0) {
        return ((Number) value).longValue();
      }
      // If a column has an empty cell, its integers are often written like 1.0.
      if (value instanceof Double number
          && number >= 0
          && number < EXACT_INTEGER_LIMIT
          && number % 1 == 0) {
        return number.longValue();
      }
      throw unexpected(part, "a non-negative integer");
    }

    FieldMalformed unexpected(String part, String expected) {
      String field = fieldOf.getOrDefault(part, part);
      return new FieldMalformed(
          field,
          "field \"%s\" is %s, expected %s"
              .formatted(field, TextExcerpt.ofJson(parts.get(part)), expected));
    }
  }

  private int process(Event event) {
    Object value = event.required("process");
    if ("nemesis".equals(value) || ":nemesis".equals(value)) {
      return Op.NEMESIS;
    }
    if (value instanceof String name && names.mayNameProcesses()) {
      return processes.computeIfAbsent(name, unused -> processes.size());
    }
    boolean number = value instanceof Number || value instanceof String;
    long process = number ? naturalOr(event, Long.MAX_VALUE) : Long.MAX_VALUE;
    if (process > Integer.MAX_VALUE) {
      throw event.unexpected(
          "process",
          "a non-negative integer or \"nemesis\""
              + (value instanceof String
                  ? "; if it names clients, add --fields process="
                      + event.fieldOf().getOrDefault("process", "process")
                  : ""));
    }
    return (int) process;
  }

  private static long naturalOr(Event event, long other) {
    try {
      return event.natural("process");
    } catch (FieldMalformed e) {
      return other;
    }
  }

  private Op.Type type(Event event) {
    Object word = event.required("type");
    return names
        .type(word)
        .orElseThrow(() ->
            event.unexpected(
                "type",
                "\"invoke\", \"ok\", \"fail\" or \"info\""
                    + (word instanceof String text
                        ? "; if it means one of them, add for example --fields ok=" + text
                        : "")));
  }

  /** The name of the operation; transactions need none. */
  private String f(Event event) {
    Object value = event.parts().get("value");
    if (!event.parts().containsKey("f")
        && (IndependentTuples.isTransaction(value) || (value == null && hasNamelessTransactions))) {
      hasNamelessTransactions = true;
      return "txn";
    }
    Object f = event.required("f");
    return names
        .operation(f instanceof String name && name.startsWith(":") ? name.substring(1) : f)
        .orElseThrow(() ->
            event.unexpected(
                "f",
                "the name of an operation, such as \"read\""
                    + (f instanceof Number
                        ? "; say what the numbers mean, for example with --fields get=0,put=1"
                        : "")));
  }
}
