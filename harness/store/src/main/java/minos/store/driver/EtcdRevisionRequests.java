package minos.store.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.json.JsonTrees;
import minos.text.Base64Text;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the {@code etcd} model's range reads and transactions into requests, and responses
 * into results. Does no I/O.
 *
 * @param prefix the prefix of all keys
 */
record EtcdRevisionRequests(String prefix) {
  /**
   * Builds a range request.
   *
   * @param range selects either one {@code "key"}, or at most {@code "limit"} keys from {@code
   *     "from"} (inclusive) to {@code "to"} (exclusive)
   */
  ObjectNode rangeRequest(JsonNode range) {
    if (range.has("key")) {
      return requestWithKey(range.get("key"));
    }
    ObjectNode request =
        EtcdOperationTranslator.prefixRange(prefix).put("limit", range.path("limit").asLong(0));
    request.setAll(requestWithKey(range.path("from")));
    return range.has("to")
        ? request.set("range_end", requestWithKey(range.get("to")).get("key"))
        : request;
  }

  ObjectNode transactionRequest(JsonNode transaction) {
    ObjectNode request = JsonTrees.newObject();
    for (JsonNode condition : transaction.path("if")) {
      // A condition is [key, "version" or "revision", expected number].
      boolean isVersion = condition.path(1).asString("").equals("version");
      request
          .withArray("compare")
          .add(
              requestWithKey(condition.path(0))
                  .put("target", isVersion ? "VERSION" : "MOD")
                  .put(isVersion ? "version" : "mod_revision", condition.path(2).asLong(0)));
    }
    transaction.path("then").forEach(step -> request.withArray("success").add(stepRequest(step)));
    transaction.path("else").forEach(step -> request.withArray("failure").add(stepRequest(step)));
    return request;
  }

  /**
   * Translates {@code ["put", key, value]}, {@code ["delete", key]} or {@code ["range", range]}.
   */
  private JsonNode stepRequest(JsonNode step) {
    ObjectNode request = JsonTrees.newObject();
    return switch (step.path(0).asString("")) {
      case "put" ->
          request.set(
              "request_put",
              requestWithKey(step.path(1))
                  .put("value", Base64Text.encode(step.path(2).asString(""))));
      case "delete" -> request.set("request_delete_range", requestWithKey(step.path(1)));
      case "range" -> request.set("request_range", rangeRequest(step.path(1)));
      default -> throw new IllegalArgumentException("unknown step of a txn: " + step);
    };
  }

  private ObjectNode requestWithKey(JsonNode key) {
    return EtcdOperationTranslator.requestWithKey(prefix + key.asString(""));
  }

  Map<String, Object> rangeResult(JsonNode answer) {
    List<?> entries =
        answer
            .path("kvs")
            .valueStream()
            .map(entry ->
                List.of(
                    parseKey(entry, prefix),
                    parseValue(entry),
                    entry.path("mod_revision").asLong(0),
                    entry.path("version").asLong(0)))
            .toList();
    return new TreeMap<>(Map.of("count", answer.path("count").asLong(0), "found", entries));
  }

  Map<String, Object> transactionResult(JsonNode answer) {
    List<@Nullable Object> results = new ArrayList<>();
    for (JsonNode step : answer.path("responses")) {
      if (step.has("response_range")) {
        results.add(rangeResult(step.get("response_range")));
      } else if (step.has("response_put")) {
        results.add(null); // a put has no result
      } else {
        results.add(step.path("response_delete_range").path("deleted").asLong(0));
      }
    }
    return new TreeMap<>(
        Map.of("succeeded", answer.path("succeeded").asBoolean(false), "results", results));
  }

  static String parseKey(JsonNode entry, String prefix) {
    String key = Base64Text.decode(entry.path("key").asString(""));
    return key.startsWith(prefix) ? key.substring(prefix.length()) : key;
  }

  /**
   * Parses a value. Clients write only numbers, so anything else stays a string for the checker to
   * flag.
   */
  static Object parseValue(JsonNode entry) {
    String text = Base64Text.decode(entry.path("value").asString(""));
    boolean isLong = text.matches("-?[0-9]{1,18}");
    return isLong ? (Object) Long.valueOf(text) : text;
  }
}
