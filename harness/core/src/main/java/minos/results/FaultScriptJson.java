package minos.results;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultTrigger;
import minos.fault.schedule.FaultScript;
import minos.json.JsonTrees;
import minos.text.ClosestMatch;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the fault scripts in {@code faults.json} and {@code run.json}; ignores unknown
 * keys unless they look misspelt.
 */
final class FaultScriptJson {
  private static final String FAULT_KEY = "fault";
  private static final String START_KEY = "askedNanos";
  private static final String END_KEY = "healedNanos";
  private static final String VALUE_KEY = "value";
  private static final String TRIGGER_KEY = "after";
  private static final String LEADER_KEY = "leader";
  private static final String UNTIL_KEY = "until";
  private static final String WAIT_KEY = "waitedNanos";

  /** The main keys of a fault, whose misspellings are rejected. */
  private static final List<String> SCRIPT_KEYS = List.of(FAULT_KEY, START_KEY, END_KEY, VALUE_KEY);

  /** The keys in which a run records what happened to a fault. */
  private static final Set<String> RESULT_KEYS =
      Set.of(
          WAIT_KEY,
          LEADER_KEY,
          "appliedNanos",
          "effective",
          "errors",
          "evidence",
          "healEvidence",
          "healed",
          "leavesMajority",
          "missed",
          "observed",
          "ok",
          "operations",
          "proven",
          "unobserved");

  /** Matches keys that look like a time, such as {@code healAfter}. */
  private static final Pattern TIME_LIKE_KEY =
      Pattern.compile("(?i).*nanos|heal(ed)?[-_]?(at|after|time|[mn]?s|micros|millis|seconds)?");

  private FaultScriptJson() {}

  static void write(FaultScript script, ArrayNode array) {
    for (FaultScript.Entry entry : script.entries()) {
      ObjectNode node = array.addObject();
      node.put(FAULT_KEY, entry.fault().label()).put(START_KEY, entry.startNanos());
      entry.endNanos().ifPresent(end -> node.put(END_KEY, end));
      entry.trigger().ifPresent(trigger -> write(trigger, node));
      entry.leader().ifPresent(leader -> node.put(LEADER_KEY, leader));
      FaultScript.Entry.AWAITABLE.stream()
          .filter(entry.until()::contains)
          .forEach(event -> node.withArray(UNTIL_KEY).add(event.label()));
      if (entry.fault() instanceof Fault.Resolved resolved) {
        node.set(VALUE_KEY, JsonTrees.toTree(resolved.value().storedForm()));
      }
    }
  }

  /**
   * Parses the faults of a script, skipping faults that hit no node.
   *
   * @throws IllegalArgumentException naming the invalid fault by its number, starting at 1
   */
  static List<FaultScript.Entry> readEntries(
      Iterable<JsonNode> array, Collection<String> nodeNames) {
    List<FaultScript.Entry> entries = new ArrayList<>();
    int number = 0;
    for (JsonNode node : array) {
      number++;
      try {
        node.propertyNames().forEach(key -> requireNoMisspelling(key, node));
        if (!hitNoNode(node)) {
          FaultScript.Entry entry = readEntry(node);
          if (entry.fault() instanceof Fault.Resolved resolved) {
            requireKnownNodes(resolved, nodeNames);
          }
          entries.add(entry.withLeader(entry.leader().filter(nodeNames::contains)));
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("fault " + number + ": " + e.getMessage(), e);
      }
    }
    return entries;
  }

  /**
   * Rejects an unknown key that looks like a misspelling of a key that the fault lacks. Other
   * unknown keys are accepted, since scripts may have comments, and newer runs may record more.
   */
  private static void requireNoMisspelling(String key, JsonNode fault) {
    if (SCRIPT_KEYS.contains(key) || RESULT_KEYS.contains(key)) {
      return;
    }
    List<String> missingKeys = SCRIPT_KEYS.stream().filter(known -> !fault.has(known)).toList();
    Optional<String> suggestion = ClosestMatch.find(key, missingKeys);
    if (suggestion.isEmpty() && TIME_LIKE_KEY.matcher(key).matches()) {
      suggestion = Stream.of(START_KEY, END_KEY).filter(missingKeys::contains).findFirst();
    }
    if (suggestion.isPresent()) {
      throw new IllegalArgumentException(
          "unknown key '%s'; did you mean '%s'?".formatted(key, suggestion.get()));
    }
  }

  /** The ignored keys, not counting the result keys that a run writes. */
  static List<String> ignoredKeys(JsonNode array) {
    return array
        .valueStream()
        .flatMap(fault ->
            fault
                .propertyStream()
                .flatMap(field -> describeIfIgnored(field.getKey(), fault).stream()))
        .distinct()
        .toList();
  }

  /** Returns the key if it is ignored, plus the reason if its value is invalid. */
  private static Optional<String> describeIfIgnored(String key, JsonNode fault) {
    JsonNode value = fault.path(key);
    if (key.equals(END_KEY) && !value.isNumber() && !value.isNull()) {
      return Optional.of(END_KEY + " (not a number)");
    }
    if (key.equals(LEADER_KEY) && !value.isString() && !value.isNull()) {
      return Optional.of(LEADER_KEY + " (not the name of a node)");
    }
    if (key.equals(TRIGGER_KEY) || key.equals(WAIT_KEY)) {
      boolean hasTrigger = readTrigger(fault).isPresent();
      return hasTrigger ? Optional.empty() : Optional.of(key + " ('after' names no event)");
    }
    if (key.equals(UNTIL_KEY) && (!value.isArray() || readUntil(fault).size() != value.size())) {
      return Optional.of(UNTIL_KEY + " (not a list of leader and write)");
    }
    return isFaultKey(key) ? Optional.empty() : Optional.of(key);
  }

  static boolean isFaultKey(String key) {
    return SCRIPT_KEYS.contains(key)
        || RESULT_KEYS.contains(key)
        || key.equals(TRIGGER_KEY)
        || key.equals(UNTIL_KEY);
  }

  /**
   * Whether the value is <code>[]</code>, or the <code>{}</code> that version 0.3.0 recorded for a
   * partition that cut no links.
   */
  private static boolean hitNoNode(JsonNode node) {
    JsonNode value = node.path(VALUE_KEY);
    boolean isRecordedObject = value.isObject() && node.has("evidence");
    return value.isEmpty() && (value.isArray() || isRecordedObject);
  }

  private static FaultScript.Entry readEntry(JsonNode node) {
    String label = node.path(FAULT_KEY).asString("");
    Fault unresolved =
        Fault.fromRecordedLabel(label)
            .orElseThrow(() -> new IllegalArgumentException("unknown fault '" + label + "'"));
    JsonNode end = node.path(END_KEY);
    return new FaultScript.Entry(
        node.has(VALUE_KEY) ? readResolved(unresolved, node) : unresolved,
        readNanos(node.path(START_KEY), START_KEY),
        end.isNumber() ? OptionalLong.of(readNanos(end, END_KEY)) : OptionalLong.empty(),
        readTrigger(node),
        Optional.ofNullable(node.path(LEADER_KEY).stringValue(null)),
        readUntil(node));
  }

  private static Set<StoreEvent.Kind> readUntil(JsonNode fault) {
    List<String> labels = fault.path(UNTIL_KEY).valueStream().map(it -> it.asString("")).toList();
    return FaultScript.Entry.AWAITABLE.stream()
        .filter(event -> labels.contains(event.label()))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Fault readResolved(Fault unresolved, JsonNode node) {
    Object value = JsonTrees.toJava(node.path(VALUE_KEY));
    if (value == null) {
      throw new IllegalArgumentException(
          unresolved.label() + " never took effect: it has no value");
    }
    return Fault.Resolved.fromStored(unresolved, value);
  }

  private static long readNanos(JsonNode node, String field) {
    if (!node.canConvertToExactIntegral() || !node.canConvertToLong()) {
      throw new IllegalArgumentException(field + " must be a whole number, not '" + node + "'");
    }
    return node.longValue();
  }

  private static void requireKnownNodes(Fault.Resolved fault, Collection<String> nodeNames) {
    for (String nodeName : fault.namedNodes()) {
      if (!nodeNames.contains(nodeName)) {
        throw new IllegalArgumentException(
            fault.label() + " names node " + nodeName + ", which is not one of " + nodeNames);
      }
    }
  }

  static void write(FaultTrigger trigger, ObjectNode fault) {
    fault.put(TRIGGER_KEY, trigger.event().label()).put(WAIT_KEY, trigger.waitedNanos());
  }

  /**
   * Reads the trigger of a fault: the event in the store that it waited for. An unknown value of
   * {@code after} is not an error, since earlier versions ignored the key.
   */
  static Optional<FaultTrigger> readTrigger(JsonNode fault) {
    return Stream.of(StoreEvent.Kind.values())
        .filter(event -> event.label().equals(fault.path(TRIGGER_KEY).asString("")))
        .findFirst()
        .map(event -> new FaultTrigger(event, Math.max(0, fault.path(WAIT_KEY).asLong(0))));
  }
}
