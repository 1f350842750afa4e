package minos.node.maelstrom;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import minos.node.json.JsonFields;

/** The keys and values of a Maelstrom node, stored as the JSON in which they arrived. */
final class MaelstromKvState {
  private static final int NOT_SUPPORTED = 10;
  private static final int KEY_DOES_NOT_EXIST = 20;
  private static final int PRECONDITION_FAILED = 22;

  private final Map<String, String> values = new HashMap<>();

  /** Executes a request. */
  MaelstromReply answer(JsonFields request) {
    return switch (request.text("type")) {
      case "read" -> read(request.json("key"));
      case "write" -> {
        values.put(request.json("key"), request.json("value"));
        yield MaelstromReply.ok("write");
      }
      case "cas" -> swap(request.json("key"), request);
      default ->
          MaelstromReply.error(NOT_SUPPORTED, "unknown type of request: " + request.text("type"));
    };
  }

  private MaelstromReply read(String key) {
    String held = values.get(key);
    return held == null ? noSuch(key) : MaelstromReply.read(held);
  }

  private MaelstromReply swap(String key, JsonFields request) {
    String held = values.get(key);
    if (held == null && !request.find("create_if_not_exists").equals(Optional.of("true"))) {
      return noSuch(key);
    }
    String from = request.json("from");
    if (held != null && !held.equals(from)) {
      return MaelstromReply.error(PRECONDITION_FAILED, "expected " + from + ", found " + held);
    }
    values.put(key, request.json("to"));
    return MaelstromReply.ok("cas");
  }

  private static MaelstromReply noSuch(String key) {
    return MaelstromReply.error(KEY_DOES_NOT_EXIST, "key does not exist: " + key);
  }
}
