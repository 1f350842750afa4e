package minos.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Buffers a server's answer. Limits both the size of each answer and the total size of all buffers.
 */
public final class AnswerBuffer implements AutoCloseable {
  public static final int BYTES_MAX = 64 << 20;
  public static final String TOO_LARGE_ERROR = "the answer has more than 64 MiB";

  /**
   * The limit for all buffers together. It is only a fraction of the heap, since buffering and
   * decoding both copy an answer.
   */
  private static final long TOTAL_BYTES_MAX =
      Math.max(2L * BYTES_MAX, Runtime.getRuntime().maxMemory() / 8);

  private static final AtomicLong TOTAL_BYTES = new AtomicLong();

  /** Small, since each answer gets a new chunk, and most are a few bytes long. */
  private static final int CHUNK_BYTES = 1 << 9;

  private ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  /** Reads a stream to its end. */
  public static String readAll(InputStream in) throws IOException {
    try (AnswerBuffer answer = new AnswerBuffer()) {
      boolean unused = answer.addFrom(in, Integer.MAX_VALUE);
      return answer.drain();
    }
  }

  /** Adds {@code count} bytes from a stream; returns false if the stream ends early. */
  public boolean addFrom(InputStream in, int count) throws IOException {
    byte[] chunk = new byte[Math.min(count, CHUNK_BYTES)];
    int remaining = count;
    while (remaining > 0) {
      int length = in.read(chunk, 0, Math.min(remaining, chunk.length));
      if (length < 0) {
        return false;
      }
      add(chunk, 0, length);
      remaining -= length;
    }
    return true;
  }

  public void add(byte[] chunk, int from, int length) throws UnreadableAnswerException {
    if (bytes.size() + length > BYTES_MAX) {
      throw new UnreadableAnswerException(TOO_LARGE_ERROR);
    }
    bytes.write(chunk, from, length);
    if (TOTAL_BYTES.addAndGet(length) > TOTAL_BYTES_MAX) {
      throw new UnreadableAnswerException(
          "concurrent responses exceed %d MiB in total".formatted(TOTAL_BYTES_MAX >> 20));
    }
  }

  /** Returns the answer, and empties the buffer for the next one. */
  public String drain() {
    String text = bytes.toString(StandardCharsets.UTF_8);
    close();
    return text;
  }

  /** Empties the buffer, and frees its share of the total limit. The buffer stays usable. */
  @Override
  public void close() {
    TOTAL_BYTES.addAndGet(-bytes.size());
    bytes = new ByteArrayOutputStream();
  }
}
