package minos.systems.maelstrom;

import java.util.Objects;
import java.util.Optional;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One of Maelstrom's key-value services, which the nodes under test can call: {@code lin-kv},
 * {@code seq-kv} or {@code lww-kv}, depending on its consistency.
 */
record KvService(KvConsistency consistency) implements MaelstromServices.Service {
  // Error codes from Maelstrom's doc/protocol.md.
  static final int KEY_DOES_NOT_EXIST = 20;
  static final int PRECONDITION_FAILED = 22;

  @Override
  public Optional<ObjectNode> answer(String client, JsonNode request) {
    JsonNode key = request.path("key");
    return switch (request.path("type").asString("")) {
      case "read" -> Optional.of(read(client, key));
      case "write" -> {
        // Called for its side effect: it picks the replica for the write below.
        JsonNode unused = consistency.visibleValue(client, key);
        consistency.replace(client, key, value(request, "value"));
        yield Optional.of(ok("write"));
      }
      case "cas" -> Optional.of(cas(client, key, request));
      default -> Optional.empty();
    };
  }

  private ObjectNode read(String client, JsonNode key) {
    JsonNode current = consistency.visibleValue(client, key);
    return current == null ? missingKeyError(key) : ok("read").set("value", current);
  }

  /**
   * Performs a compare-and-set on the latest value. The expected value must match both the client's
   * possibly stale view and the latest value.
   */
  private ObjectNode cas(String client, JsonNode key, JsonNode request) {
    ObjectNode errorOnVisible = casError(consistency.visibleValue(client, key), key, request);
    if (errorOnVisible != null) {
      return errorOnVisible;
    }
    ObjectNode errorOnLatest = casError(consistency.latestValue(client, key), key, request);
    if (errorOnLatest != null) {
      return errorOnLatest;
    }
    consistency.replace(client, key, value(request, "to"));
    return ok("cas");
  }

  /** The error reply; null if the compare-and-set may proceed. */
  private static @Nullable ObjectNode casError(
      @Nullable JsonNode current, JsonNode key, JsonNode request) {
    if (current == null) {
      return request.path("create_if_not_exists").asBoolean(false) ? null : missingKeyError(key);
    }
    JsonNode expected = value(request, "from");
    return Objects.equals(current, expected)
        ? null
        : error(PRECONDITION_FAILED, "expected " + expected + ", found " + current);
  }

  private static JsonNode value(JsonNode request, String field) {
    JsonNode value = request.path(field);
    return value instanceof MissingNode ? NullNode.getInstance() : value;
  }

  private static ObjectNode ok(String type) {
    return JsonTrees.newObject().put("type", type + "_ok");
  }

  private static ObjectNode missingKeyError(JsonNode key) {
    return error(KEY_DOES_NOT_EXIST, "key does not exist: " + key);
  }

  private static ObjectNode error(int code, String text) {
    return JsonTrees.newObject().put("type", "error").put("code", code).put("text", text);
  }
}
