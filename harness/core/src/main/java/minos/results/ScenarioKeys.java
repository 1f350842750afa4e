package minos.results;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.json.JsonTrees;
import minos.run.Test;
import minos.schema.StoredJsonFormat;
import minos.text.ClosestMatch;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refuses the keys of a scenario that would have no effect. With "scrpt" for "script", a scenario
 * would have no faults, and confirm any fix.
 */
final class ScenarioKeys {
  static final List<String> TOP_KEYS =
      List.of(
          StoredJsonFormat.VERSION_FIELD,
          "about",
          "finding",
          "causes",
          "beside",
          "failed",
          "runs",
          "rounds",
          "roundsPerRun",
          "test");

  /** JSON has no comments, so people use such keys. */
  private static final Predicate<String> COMMENT =
      Pattern.compile("(?i)comment|^(note|about|description|[_/#$])").asPredicate();

  /** The keys that are not written if they have their default value. */
  private static final List<String> OPTIONAL_KEYS =
      List.of("checkNodes", "scriptRepeats", "isolation");

  /** The keys that are only written if they have entries. */
  private static final List<String> COLLECTION_KEYS = List.of("variables", "program", "script");

  private ScenarioKeys() {}

  /**
   * Compares a scenario with what Minos would write for the test that it has read.
   *
   * @throws IllegalArgumentException with the name of the first key that is left over
   */
  static void requireAllUsed(JsonNode root, Test test) {
    ObjectNode used = JsonTrees.newObject();
    TestJson.write(test, used);
    root.propertyNames()
        .forEach(key -> {
          if (used.has(key) || COLLECTION_KEYS.contains(key) || OPTIONAL_KEYS.contains(key)) {
            throw new IllegalArgumentException(
                "'%s' has no effect here; move it into 'test'".formatted(key));
          }
          if (!TOP_KEYS.contains(key) && ClosestMatch.find(key, TOP_KEYS).isPresent()) {
            throw new IllegalArgumentException(ClosestMatch.unknownMessage("key", key, TOP_KEYS));
          }
        });
    requireUsed("test", root.path("test"), used);
    FaultScriptJson.ignoredKeys(root.at("/test/script")).stream()
        .filter(COMMENT.negate())
        .findFirst()
        .ifPresent(key -> {
          throw new IllegalArgumentException(
              "the key " + key + " in 'script' has no effect; correct or remove it");
        });
  }

  private static void requireUsed(String section, JsonNode given, JsonNode used) {
    for (Map.Entry<String, JsonNode> field : given.properties()) {
      String key = field.getKey();
      JsonNode value = field.getValue();
      boolean isBlank = value.isNull() || (value.isEmpty() && value.asString("").isEmpty());
      List<String> missingKeys =
          used.propertyStream().map(Map.Entry::getKey).filter(it -> !given.has(it)).toList();
      Optional<String> meant =
          used.has(key) ? Optional.empty() : ClosestMatch.find(key, missingKeys);
      if ((isBlank && meant.isEmpty()) || COMMENT.test(key) || OPTIONAL_KEYS.contains(key)) {
        continue;
      }
      if (!used.has(key)) {
        String advice = meant.map("did you mean '%s'?"::formatted).orElse("correct or remove it");
        throw new IllegalArgumentException(
            "unknown key '%s' in '%s'; %s".formatted(key, section, advice));
      }
      if (value.isArray() != used.get(key).isArray()
          || value.isObject() != used.get(key).isObject()) {
        throw new IllegalArgumentException(
            "'%s' in '%s' has the wrong form; write it like %.60s"
                .formatted(key, section, used.get(key)));
      }
      requireUsed(key, value, used.get(key));
    }
  }
}
