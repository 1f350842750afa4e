package minos.node.maelstrom;

import minos.node.json.JsonFormatter;

/**
 * A node's answer to a client.
 *
 * @param fields the JSON fields other than the type and the id, each preceded by a comma
 */
record MaelstromReply(String type, String fields) {
  static MaelstromReply ok(String type) {
    return new MaelstromReply(type + "_ok", /* fields= */ "");
  }

  /**
   * Creates the reply to a successful read.
   *
   * @param value the value as JSON
   */
  static MaelstromReply read(String value) {
    return new MaelstromReply("read_ok", ",\"value\":" + value);
  }

  /**
   * Creates an error reply.
   *
   * @param code an error code of Maelstrom's protocol
   */
  static MaelstromReply error(int code, String text) {
    return new MaelstromReply(
        "error", ",\"code\":" + code + ",\"text\":" + JsonFormatter.quote(text));
  }

  /** The body of the message as JSON. */
  String body(String requestId) {
    return "{\"type\":\"%s\",\"in_reply_to\":%s%s}".formatted(type, requestId, fields);
  }
}
