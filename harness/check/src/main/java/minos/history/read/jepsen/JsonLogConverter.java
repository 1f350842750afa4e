package minos.history.read.jepsen;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import minos.history.read.json.JsonOpParser;
import tools.jackson.core.JacksonException;

/** Converts Jepsen's {@code --logging-json} output to the plain log format, line by line. */
public final class JsonLogConverter extends InputStream {
  /** A plain log line that looks like an event of the history, but is not a valid one. */
  private static final String MALFORMED_EVENT = "jepsen.util: 0 :damaged";

  private final InputStream in;
  private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

  /**
   * Wraps a JSON log.
   *
   * @param in a buffered stream
   */
  public JsonLogConverter(InputStream in) {
    this.in = in;
  }

  public static boolean isJsonLog(byte[] firstBytes) {
    String text = new String(firstBytes, StandardCharsets.ISO_8859_1).stripLeading();
    return text.startsWith("{\"@timestamp\"") && text.contains("\"logger_name\"");
  }

  @Override
  public int read() throws IOException {
    return currentLine().read();
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    return currentLine().read(bytes, from, length);
  }

  private InputStream currentLine() throws IOException {
    if (line.available() == 0) {
      ByteArrayOutputStream raw = new ByteArrayOutputStream();
      int next = in.read();
      while (next >= 0 && next != '\n') {
        raw.write(next);
        next = in.read();
      }
      String plain = toPlainLine(raw.toString(StandardCharsets.UTF_8), /* isLast= */ next < 0);
      line = new ByteArrayInputStream(plain.getBytes(StandardCharsets.UTF_8));
    }
    return line;
  }

  private static String toPlainLine(String json, boolean isLast) {
    String lineEnding = isLast ? "" : "\n";
    try {
      if (json.startsWith("{") && JsonOpParser.parseValue(json) instanceof Map<?, ?> entry) {
        String message = String.valueOf(entry.get("message")).replace('\n', ' ');
        return "%s\t%s\t%s: %s\n"
            .formatted(
                entry.get("@timestamp"), entry.get("level"), entry.get("logger_name"), message);
      }
      return json + lineEnding;
    } catch (JacksonException e) {
      // The line may have been an event. Emit a malformed event, so that the reader reports it.
      return MALFORMED_EVENT + lineEnding;
    }
  }
}
