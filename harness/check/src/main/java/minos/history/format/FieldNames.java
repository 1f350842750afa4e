package minos.history.format;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * The names of the fields in which a recorder stores the parts of an event, and its names for
 * operation types.
 *
 * @param customNames maps the standard name of a {@link #EVENT_FIELDS part of an event}, a type or
 *     an operation to the recorder's name; anything unmapped has its standard name or a known alias
 * @param isForCustomModel whether a model of the user interprets arguments and results, so that
 *     they must stay as they were recorded
 */
public record FieldNames(Map<String, String> customNames, boolean isForCustomModel) {
  /** The usual names, which work for every file. */
  public static final FieldNames DEFAULT = new FieldNames(Map.of(), false);

  /** The names of all parts of an event. */
  static final List<String> EVENT_FIELDS = CsvSyntax.COLUMNS;

  /** What an operation returned, if it is stored beside its argument. */
  public static final String RESULT = "result";

  /** The names of the fields that only whole operations have, such as the time of the call. */
  static final List<String> OPERATION_FIELDS = List.of("call", "return", RESULT);

  private static final List<String> TYPES = List.of("invoke", "ok", "fail", "info");

  /** The operations of the built-in models, for which a recorder may have other names. */
  public static final List<String> OPERATIONS =
      List.of(
          "read",
          "write",
          "cas",
          "get",
          "put",
          "delete",
          "append",
          "add",
          "remove",
          "contains",
          "increment",
          "decrement",
          "enqueue",
          "dequeue",
          "push",
          "pop",
          "acquire",
          "release",
          "txn");

  /** Aliases of the standard fields that are unambiguous in a history. */
  private static final Map<String, List<String>> ALIASES =
      Map.of(
          "process", List.of("client", "clientid", "client_id", "client-id", "thread", "worker"),
          "type", List.of("event", "status", "phase"),
          "f", List.of("op", "operation", "action", "function", "command", "method"),
          "key", List.of("register"),
          "value", List.of("val", "arg", "args", "argument"));

  private static final Map<String, String> FIELD_BY_ALIAS = new HashMap<>();

  private static final Map<String, Op.Type> TYPE_BY_NAME =
      Map.ofEntries(
          Map.entry("invoke", Op.Type.INVOKE),
          Map.entry("invocation", Op.Type.INVOKE),
          Map.entry("ok", Op.Type.OK),
          Map.entry("success", Op.Type.OK),
          Map.entry("fail", Op.Type.FAIL),
          Map.entry("failed", Op.Type.FAIL),
          Map.entry("failure", Op.Type.FAIL),
          Map.entry("info", Op.Type.INFO),
          Map.entry("unknown", Op.Type.INFO),
          Map.entry("timeout", Op.Type.INFO));

  static {
    for (String part : EVENT_FIELDS) {
      FIELD_BY_ALIAS.put(part, part);
      ALIASES.getOrDefault(part, List.of()).forEach(name -> FIELD_BY_ALIAS.put(name, part));
    }
  }

  public FieldNames {
    customNames = Map.copyOf(customNames);
  }

  /**
   * Parses {@code process=client,f=op,ok=done}.
   *
   * @throws IllegalArgumentException if it has another form, or another name before the {@code =}
   */
  public static FieldNames parse(String text) {
    Map<String, String> customNames = new LinkedHashMap<>();
    for (String mapping : text.split(",", -1)) {
      String[] pair = mapping.split("=", 2);
      String part = pair[0].strip();
      boolean known =
          EVENT_FIELDS.contains(part) || OPERATION_FIELDS.contains(part) || TYPES.contains(part);
      if (pair.length < 2 || pair[1].isBlank() || !(known || OPERATIONS.contains(part))) {
        throw new IllegalArgumentException(
            ("\"%s\": expected NAME=FIELD with a name among %s, TYPE=WORD with a type among %s, or"
                    + " OPERATION=WORD, such as enqueue=offer")
                .formatted(
                    mapping,
                    String.join(", ", EVENT_FIELDS) + ", call, return, result",
                    String.join(", ", TYPES)));
      }
      if (customNames.put(part, pair[1].strip()) != null) {
        throw new IllegalArgumentException(part + " occurs twice");
      }
    }
    return new FieldNames(customNames, false);
  }

  public FieldNames forCustomModel(boolean isCustom) {
    return new FieldNames(customNames, isCustom);
  }

  /** Whether a name is the usual one of a part of an event. */
  public static boolean isEventField(String name) {
    return switch (name) {
      case "index", "time", "process", "type", "f", "key", "value" -> true;
      default -> false;
    };
  }

  /** Whether a name probably means a part of an event, although it is not the usual name. */
  public static boolean isAlias(String name) {
    return !isEventField(name) && FIELD_BY_ALIAS.containsKey(name.toLowerCase(Locale.ROOT));
  }

  /** Whether a name may mean the value of an event, though it is not the usual one. */
  public static boolean isValueAlias(String name) {
    return !isEventField(name) && "value".equals(FIELD_BY_ALIAS.get(name.toLowerCase(Locale.ROOT)));
  }

  /** Whether all parts of an event have their usual names. */
  public boolean areStandard(Iterable<String> fields) {
    if (!customNames.isEmpty()) {
      return false;
    }
    for (String name : fields) {
      if (isAlias(name)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Finds out which part of an event each field contains.
   *
   * @param fields all names in one event, or in the header of a table
   * @return the part for each name that has one
   * @throws IllegalArgumentException if two names may be the same part
   */
  public Map<String, String> resolveFields(Iterable<String> fields) {
    Map<String, String> byName = new HashMap<>();
    Map<String, String> byPart = new HashMap<>();
    customNames.forEach((part, name) -> {
      if (EVENT_FIELDS.contains(part) || OPERATION_FIELDS.contains(part)) {
        byName.put(name, part);
        byPart.put(part, name);
      }
    });
    for (String name : fields) {
      if (EVENT_FIELDS.contains(name) && !byPart.containsKey(name) && !byName.containsKey(name)) {
        byName.put(name, name);
        byPart.put(name, name);
      }
    }
    Map<String, String> similar = new HashMap<>();
    for (String name : fields) {
      String part = FIELD_BY_ALIAS.get(name.toLowerCase(Locale.ROOT));
      if (part != null && !byPart.containsKey(part) && !byName.containsKey(name)) {
        String other = similar.put(part, name);
        if (other != null) {
          throw new IllegalArgumentException(
              "fields \"%s\" and \"%s\" may both be %s; choose one with --fields %s=%s"
                  .formatted(other, name, part, part, name));
        }
      }
    }
    similar.forEach((part, name) -> byName.put(name, part));
    return byName;
  }

  /** The operation type that a word stands for. */
  public Optional<Op.Type> type(@Nullable Object word) {
    if (!(word instanceof String text)) {
      return Optional.empty();
    }
    Op.Type usual = customNames.isEmpty() ? TYPE_BY_NAME.get(text) : null;
    if (usual != null) {
      return Optional.of(usual);
    }
    for (String type : TYPES) {
      if (text.equals(customNames.get(type))) {
        return Optional.of(Op.Type.valueOf(type.toUpperCase(Locale.ROOT)));
      }
    }
    String normalized = text.strip().toLowerCase(Locale.ROOT);
    return Optional.ofNullable(
        TYPE_BY_NAME.get(normalized.startsWith(":") ? normalized.substring(1) : normalized));
  }

  /**
   * The standard name of an operation, or the word itself if it is not mapped; empty if an unmapped
   * word is blank or not a string.
   */
  public Optional<String> operation(@Nullable Object word) {
    String text = String.valueOf(word);
    for (String usual : customNames.isEmpty() ? List.<String>of() : OPERATIONS) {
      if (text.equals(customNames.get(usual))) {
        return Optional.of(usual);
      }
    }
    if (!(word instanceof String) || text.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(text);
  }

  /** Whether each record is a whole operation, with the times of its call and its return. */
  public boolean hasCallTimes(Collection<String> fields) {
    return customNames.containsKey("call")
        || fields.stream()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .toList()
            .containsAll(List.of("call", "return"));
  }

  /**
   * The part of a whole operation that a field contains, such as the time of its call; the name of
   * the field if it contains none.
   */
  public String operationFieldOf(String name) {
    for (String part : OPERATION_FIELDS) {
      if (name.equals(customNames.get(part))) {
        return part;
      }
    }
    String normalized = name.toLowerCase(Locale.ROOT);
    return customNames.containsKey(normalized) && OPERATION_FIELDS.contains(normalized)
        ? ""
        : normalized;
  }

  /**
   * Whether processes may have names instead of numbers: only if the user has named the field that
   * contains them.
   */
  public boolean mayNameProcesses() {
    return customNames.containsKey("process");
  }
}
