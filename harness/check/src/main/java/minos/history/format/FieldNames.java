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
 * The names of the fields in which a recorder stores the parts of an event, and its words for
 * operation types.
 *
 * @param theirs for each {@link #PARTS part of an event}, type and operation, the recorder's name;
 *     those that are missing have their usual names, or similar ones
 * @param isForOwnModel whether a model of the user interprets arguments and results, so that they
 *     must stay as they were recorded
 */
public record FieldNames(Map<String, String> theirs, boolean isForOwnModel) {
  /** The usual names, which work for every file. */
  public static final FieldNames USUAL = new FieldNames(Map.of(), false);

  /** The names of all parts of an event. */
  static final List<String> PARTS = CsvSyntax.COLUMNS;

  /** What an operation returned, if it is stored beside its argument. */
  public static final String RESULT = "result";

  /** The names of the fields that only whole operations have, such as the time of the call. */
  static final List<String> TIMES = List.of("call", "return", RESULT);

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

  /** Names that have only one meaning in a history. */
  private static final Map<String, List<String>> SIMILAR =
      Map.of(
          "process", List.of("client", "clientid", "client_id", "client-id", "thread", "worker"),
          "type", List.of("event", "status", "phase"),
          "f", List.of("op", "operation", "action", "function", "command", "method"),
          "key", List.of("register"),
          "value", List.of("val", "arg", "args", "argument"));

  private static final Map<String, String> MEANINGS = new HashMap<>();

  private static final Map<String, Op.Type> WORDS =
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
    for (String part : PARTS) {
      MEANINGS.put(part, part);
      SIMILAR.getOrDefault(part, List.of()).forEach(name -> MEANINGS.put(name, part));
    }
  }

  public FieldNames {
    theirs = Map.copyOf(theirs);
  }

  /**
   * Parses {@code process=client,f=op,ok=done}.
   *
   * @throws IllegalArgumentException if it has another form, or another name before the {@code =}
   */
  public static FieldNames parse(String text) {
    Map<String, String> theirs = new LinkedHashMap<>();
    for (String one : text.split(",", -1)) {
      String[] both = one.split("=", 2);
      String part = both[0].strip();
      boolean known = PARTS.contains(part) || TIMES.contains(part) || TYPES.contains(part);
      if (both.length < 2 || both[1].isBlank() || !(known || OPERATIONS.contains(part))) {
        throw new IllegalArgumentException(
            ("\"%s\": expected NAME=FIELD with a name among %s, TYPE=WORD with a type among %s, or"
                    + " OPERATION=WORD, such as enqueue=offer")
                .formatted(
                    one,
                    String.join(", ", PARTS) + ", call, return, result",
                    String.join(", ", TYPES)));
      }
      if (theirs.put(part, both[1].strip()) != null) {
        throw new IllegalArgumentException(part + " occurs twice");
      }
    }
    return new FieldNames(theirs, false);
  }

  public FieldNames forOwnModel(boolean isOwn) {
    return new FieldNames(theirs, isOwn);
  }

  /** Whether a name is the usual one of a part of an event. */
  public static boolean isPart(String name) {
    return switch (name) {
      case "index", "time", "process", "type", "f", "key", "value" -> true;
      default -> false;
    };
  }

  /** Whether a name probably means a part of an event, although it is not the usual name. */
  public static boolean isSimilar(String name) {
    return !isPart(name) && MEANINGS.containsKey(name.toLowerCase(Locale.ROOT));
  }

  /** Whether a name may mean the value of an event, though it is not the usual one. */
  public static boolean isSimilarToValue(String name) {
    return !isPart(name) && "value".equals(MEANINGS.get(name.toLowerCase(Locale.ROOT)));
  }

  /** Whether all parts of an event have their usual names. */
  public boolean areUsual(Iterable<String> fields) {
    if (!theirs.isEmpty()) {
      return false;
    }
    for (String name : fields) {
      if (isSimilar(name)) {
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
  public Map<String, String> partsOf(Iterable<String> fields) {
    Map<String, String> byName = new HashMap<>();
    Map<String, String> byPart = new HashMap<>();
    theirs.forEach((part, name) -> {
      if (PARTS.contains(part) || TIMES.contains(part)) {
        byName.put(name, part);
        byPart.put(part, name);
      }
    });
    for (String name : fields) {
      if (PARTS.contains(name) && !byPart.containsKey(name) && !byName.containsKey(name)) {
        byName.put(name, name);
        byPart.put(name, name);
      }
    }
    Map<String, String> similar = new HashMap<>();
    for (String name : fields) {
      String part = MEANINGS.get(name.toLowerCase(Locale.ROOT));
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
    Op.Type usual = theirs.isEmpty() ? WORDS.get(text) : null;
    if (usual != null) {
      return Optional.of(usual);
    }
    for (String type : TYPES) {
      if (text.equals(theirs.get(type))) {
        return Optional.of(Op.Type.valueOf(type.toUpperCase(Locale.ROOT)));
      }
    }
    String plain = text.strip().toLowerCase(Locale.ROOT);
    return Optional.ofNullable(WORDS.get(plain.startsWith(":") ? plain.substring(1) : plain));
  }

  /** The usual name of an operation; empty if the word is no name, and the user gave it none. */
  public Optional<String> operation(@Nullable Object word) {
    String text = String.valueOf(word);
    for (String usual : theirs.isEmpty() ? List.<String>of() : OPERATIONS) {
      if (text.equals(theirs.get(usual))) {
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
    return theirs.containsKey("call")
        || fields.stream()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .toList()
            .containsAll(List.of("call", "return"));
  }

  /**
   * The part of a whole operation that a field contains, such as the time of its call; the name of
   * the field if it contains none.
   */
  public String timeOf(String name) {
    for (String part : TIMES) {
      if (name.equals(theirs.get(part))) {
        return part;
      }
    }
    String plain = name.toLowerCase(Locale.ROOT);
    return theirs.containsKey(plain) && TIMES.contains(plain) ? "" : plain;
  }

  /**
   * Whether processes may have names instead of numbers: only if the user has named the field that
   * contains them.
   */
  public boolean mayNameProcesses() {
    return theirs.containsKey("process");
  }
}
