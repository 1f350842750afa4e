package minos.systems.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import minos.json.JsonTrees;

/** Creates the error replies of services, with the codes of Maelstrom's doc/protocol.md. */
final class MaelstromErrors {
  static final int KEY_DOES_NOT_EXIST = 20;
  private static final int PRECONDITION_FAILED = 22;

  private MaelstromErrors() {}

  static ObjectNode noKey(JsonNode key) {
    return error(KEY_DOES_NOT_EXIST, "key does not exist: " + key);
  }

  static ObjectNode otherValue(JsonNode expected, JsonNode found) {
    return error(PRECONDITION_FAILED, "expected " + expected + ", found " + found);
  }

  private static ObjectNode error(int code, String text) {
    return JsonTrees.object().put("type", "error").put("code", code).put("text", text);
  }
}
