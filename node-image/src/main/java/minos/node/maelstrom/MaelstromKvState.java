package minos.node.maelstrom;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import minos.node.json.JsonFields;

/** The keys and values of a Maelstrom node, stored as raw JSON strings. */
final class MaelstromKvState {
  // Error codes of Maelstrom's protocol.
  private static final int NOT_SUPPORTED = 10;
  private static final int MALFORMED_REQUEST = 12;
  private static final int KEY_DOES_NOT_EXIST = 20;
  private static final int PRECONDITION_FAILED = 22;

  private final Map<String, String> values = new HashMap<>();

  /**
   * Executes a committed request. A malformed request gets an error reply, since it must not crash
   * the node.
   */
  MaelstromReply execute(JsonFields request) {
    try {
      return dispatch(request);
    } catch (IllegalArgumentException e) {
      return MaelstromReply.error(MALFORMED_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  private MaelstromReply dispatch(JsonFields request) {
    return switch (request.string("type")) {
      case "read" -> read(request.rawJson("key"));
      case "write" -> {
        values.put(request.rawJson("key"), request.rawJson("value"));
        yield MaelstromReply.ok("write");
      }
      case "cas" -> compareAndSet(request.rawJson("key"), request);
      default ->
          MaelstromReply.error(NOT_SUPPORTED, "unknown type of request: " + request.string("type"));
    };
  }

  private MaelstromReply read(String key) {
    String current = values.get(key);
    return current == null ? noSuchKey(key) : MaelstromReply.read(current);
  }

  private MaelstromReply compareAndSet(String key, JsonFields request) {
    String current = values.get(key);
    boolean mayCreate = request.find("create_if_not_exists").equals(Optional.of("true"));
    if (current == null && !mayCreate) {
      return noSuchKey(key);
    }
    String expected = request.rawJson("from");
    if (current != null && !current.equals(expected)) {
      return MaelstromReply.error(
          PRECONDITION_FAILED, "expected " + expected + ", found " + current);
    }
    values.put(key, request.rawJson("to"));
    return MaelstromReply.ok("cas");
  }

  private static MaelstromReply noSuchKey(String key) {
    return MaelstromReply.error(KEY_DOES_NOT_EXIST, "key does not exist: " + key);
  }
}
