package minos.process.relay;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives a message type for the log from the data in one direction of a relayed connection.
 * Recognizes HTTP, JSON, the Redis protocol and plain text. Skips binary data.
 */
final class RelayedMessageNamer {
  private static final int TEXT_BYTES_MAX = 300;
  private static final int BINARY_CHECK_BYTES = 64;

  /** How far to search for the start of JSON, since many protocols send a length prefix. */
  private static final int MAX_PREFIX_BYTES = 8;

  /** Captures the method and the path of {@code GET /path?query HTTP/1.1}. */
  private static final Pattern HTTP_REQUEST =
      Pattern.compile("^([A-Z]{3,7}) (?:https?://[^/ ]+)?([^ ?]{1,60})\\S* HTTP/1\\.[01]\\r");

  /** Captures the status of {@code HTTP/1.1 200 OK}. */
  private static final Pattern HTTP_RESPONSE =
      Pattern.compile("^HTTP/1\\.[01] (\\d{3}[^\\r]{0,30})\\r");

  /** Captures the command of {@code *2\r\n$3\r\nGET\r\n}. */
  private static final Pattern REDIS_COMMAND =
      Pattern.compile("^\\*\\d+\\r\\n\\$\\d+\\r\\n([\\w.-]+)\\r");

  /** Captures the value of a JSON field such as {@code "type": "vote"}. */
  private static final Pattern JSON_TYPE_FIELD =
      Pattern.compile(
          "\"(?:type|msg_?type|message_?type|kind|method|rpc|op|cmd|command|action)\"\\s*:\\s*"
              + "\"([^\"]{1,40})\"",
          Pattern.CASE_INSENSITIVE);

  /** Captures the first word of plain text such as {@code +PONG}. */
  private static final Pattern FIRST_WORD = Pattern.compile("^\\W{0,3}([A-Za-z_][\\w.:/-]{0,40})");

  private boolean hasSeenHttp;

  /**
   * Describes the message that begins with these bytes.
   *
   * @return an object with {@code type}, {@code text} and {@code bytes}; empty if the bytes are
   *     binary, or continue an earlier message
   */
  Optional<ObjectNode> describe(byte[] bytes, int count) {
    int start = lengthOfPrefixBeforeJson(bytes, count);
    for (int i = start; i < Math.min(count, start + BINARY_CHECK_BYTES); i++) {
      if (isBinary(bytes[i])) {
        return Optional.empty();
      }
    }
    String text =
        new String(bytes, start, Math.min(count - start, TEXT_BYTES_MAX), StandardCharsets.UTF_8);
    return messageType(text)
        .map(name ->
            JsonNodeFactory.instance
                .objectNode()
                .put("type", name)
                .put("text", text)
                .put("bytes", count));
  }

  /** Returns 0 if no JSON object starts near the beginning. */
  private static int lengthOfPrefixBeforeJson(byte[] bytes, int count) {
    for (int i = 0; i < count && i <= MAX_PREFIX_BYTES; i++) {
      if (bytes[i] == '{') {
        return i;
      }
    }
    return 0;
  }

  /** True for control characters, and for bytes outside ASCII, which are negative in Java. */
  private static boolean isBinary(byte value) {
    return value < ' ' && value != '\n' && value != '\r' && value != '\t';
  }

  private Optional<String> messageType(String text) {
    Matcher type = JSON_TYPE_FIELD.matcher(text);
    String jsonType = type.find() ? type.group(1) : "";
    if (!hasSeenHttp && !jsonType.isEmpty() && text.startsWith("{")) {
      return Optional.of(jsonType);
    }
    Matcher request = HTTP_REQUEST.matcher(text);
    if (request.find()) {
      hasSeenHttp = true;
      return Optional.of((request.group(1) + " " + request.group(2) + " " + jsonType).strip());
    }
    Matcher response = HTTP_RESPONSE.matcher(text);
    if (response.find()) {
      hasSeenHttp = true;
      return Optional.of(response.group(1));
    }
    if (hasSeenHttp) {
      return Optional.empty(); // The body of an earlier HTTP message.
    }
    if (!jsonType.isEmpty()) {
      return Optional.of(jsonType);
    }
    Matcher redis = REDIS_COMMAND.matcher(text);
    if (redis.find()) {
      return Optional.of(redis.group(1));
    }
    Matcher word = FIRST_WORD.matcher(text);
    return word.find() ? Optional.of(word.group(1)) : Optional.empty();
  }
}
