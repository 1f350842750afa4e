package minos.node.maelstrom;

import minos.node.json.JsonFormatter;

/**
 * A node's answer to a client.
 *
 * @param fields those besides the type and the id, as JSON, each after a comma
 */
record MaelstromReply(String type, String fields) {
  static MaelstromReply ok(String type) {
    return new MaelstromReply(type + "_ok", "");
  }

  /**
   * @param value as JSON
   */
  static MaelstromReply read(String value) {
    return new MaelstromReply("read_ok", ",\"value\":" + value);
  }

  /**
   * @param code error code of Maelstrom's protocol
   */
  static MaelstromReply error(int code, String text) {
    return new MaelstromReply(
        "error", ",\"code\":" + code + ",\"text\":" + JsonFormatter.text(text));
  }

  /** The body of the message as JSON. */
  String body(String requestId) {
    return "{\"type\":\"%s\",\"in_reply_to\":%s%s}".formatted(type, requestId, fields);
  }
}
