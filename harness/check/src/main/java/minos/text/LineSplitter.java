package minos.text;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits chunks of bytes into lines. Truncates very long lines. Not thread-safe. */
public final class LineSplitter {
  private static final int LINE_BYTES_MAX = 1 << 14;

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Consumer<String> listener;

  public LineSplitter(Consumer<String> listener) {
    this.listener = listener;
  }

  public void add(byte[] bytes) {
    int from = 0;
    for (int at = 0; at <= bytes.length; at++) {
      boolean isEndOfChunk = at == bytes.length;
      if (isEndOfChunk || bytes[at] == '\n') {
        line.write(bytes, from, Math.min(at - from, LINE_BYTES_MAX - line.size()));
        from = at + 1;
        if (!isEndOfChunk) {
          listener.accept(line.toString(StandardCharsets.UTF_8));
          line.reset();
        }
      }
    }
  }
}
