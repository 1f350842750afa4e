package minos.results.logs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log line by line, and tracks the byte offset of each line's end. Invalid UTF-8 is
 * replaced.
 */
final class LogLineReader implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final InputStream in;
  private byte[] buffer = new byte[BUFFER_BYTES];

  /** The unconsumed bytes are buffer[start, end). */
  private int start;

  private int end;
  private long position;

  LogLineReader(Path file) throws IOException {
    in = Files.newInputStream(file);
  }

  /** The next line without its terminator; null at the end of the file. */
  @Nullable String next() throws IOException {
    int length = lineEnd(start) - start;
    while (start + length == end) { // no line break in the buffer yet
      if (!fill()) {
        break;
      }
      length = lineEnd(start + length) - start;
    }
    if (start == end) {
      return null;
    }
    boolean endsWithCr = length > 0 && buffer[start + length - 1] == '\r';
    String line =
        new String(buffer, start, endsWithCr ? length - 1 : length, StandardCharsets.UTF_8);
    int consumed = Math.min(length + 1, end - start); // with the line break, if there is one
    start += consumed;
    position += consumed;
    return line;
  }

  private int lineEnd(int from) {
    int at = from;
    while (at < end && buffer[at] != '\n') {
      at++;
    }
    return at;
  }

  /**
   * Reads more bytes, keeping the incomplete line in the buffer; returns false at the end of the
   * file.
   */
  private boolean fill() throws IOException {
    if (start > 0) {
      System.arraycopy(buffer, start, buffer, 0, end - start);
      end -= start;
      start = 0;
    } else if (end == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * buffer.length);
    }
    int count = in.read(buffer, end, Math.min(BUFFER_BYTES, buffer.length - end));
    end += Math.max(0, count);
    return count > 0;
  }

  /** The number of bytes up to the end of the line that was returned last. */
  long position() {
    return position;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
