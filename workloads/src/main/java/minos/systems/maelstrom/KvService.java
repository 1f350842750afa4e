package minos.systems.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import java.util.Optional;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;

/**
 * A key-value service for nodes: {@code lin-kv}, {@code seq-kv} or {@code lww-kv}, depending on its
 * consistency.
 */
record KvService(KvConsistency states) implements MaelstromServices.Service {
  // The codes of errors in Maelstrom's doc/protocol.md.
  static final int KEY_DOES_NOT_EXIST = 20;
  private static final int PRECONDITION_FAILED = 22;

  @Override
  public Optional<ObjectNode> answer(String client, JsonNode request) {
    JsonNode key = request.path("key");
    return switch (request.path("type").asText()) {
      case "read" -> Optional.of(read(client, key));
      case "write" -> {
        JsonNode unused =
            states.visibleValue(client, key); // chooses the state that the write changes
        states.replace(client, key, value(request, "value"));
        yield Optional.of(ok("write"));
      }
      case "cas" -> Optional.of(cas(client, key, request));
      default -> Optional.empty();
    };
  }

  private ObjectNode read(String client, JsonNode key) {
    JsonNode found = states.visibleValue(client, key);
    return found == null ? noKey(key) : ok("read").set("value", found);
  }

  /**
   * Performs a compare-and-set, which fails if the value that the client sees does not match, even
   * if that value is old. Otherwise it must also succeed on the latest value, which it changes.
   */
  private ObjectNode cas(String client, JsonNode key, JsonNode request) {
    ObjectNode early = objection(states.visibleValue(client, key), key, request);
    if (early != null) {
      return early;
    }
    ObjectNode late = objection(states.latestValue(client, key), key, request);
    if (late == null) {
      states.replace(client, key, value(request, "to"));
    }
    return late == null ? ok("cas") : late;
  }

  private static @Nullable ObjectNode objection(
      @Nullable JsonNode found, JsonNode key, JsonNode request) {
    if (found == null) {
      return request.path("create_if_not_exists").asBoolean() ? null : noKey(key);
    }
    JsonNode expected = value(request, "from");
    return Objects.equals(found, expected)
        ? null
        : error(PRECONDITION_FAILED, "expected " + expected + ", found " + found);
  }

  private static JsonNode value(JsonNode request, String field) {
    JsonNode value = request.path(field);
    return value instanceof MissingNode ? NullNode.getInstance() : value;
  }

  private static ObjectNode ok(String type) {
    return JsonTrees.object().put("type", type + "_ok");
  }

  private static ObjectNode noKey(JsonNode key) {
    return error(KEY_DOES_NOT_EXIST, "key does not exist: " + key);
  }

  private static ObjectNode error(int code, String text) {
    return JsonTrees.object().put("type", "error").put("code", code).put("text", text);
  }
}
