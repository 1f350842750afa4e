package minos.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/** Collects an answer, within the limits for one answer and for all that arrive at once. */
public final class AnswerBuffer implements AutoCloseable {
  public static final int BYTES_MAX = 64 << 20;
  public static final String TOO_LARGE = "the answer has more than 64 MiB";

  /** A small part of the heap, since an answer is copied as it grows and as it is decoded. */
  private static final long ALL_BYTES_MAX =
      Math.max(2L * BYTES_MAX, Runtime.getRuntime().maxMemory() / 8);

  private static final AtomicLong ALL_BYTES = new AtomicLong();
  private static final int PART_BYTES = 1 << 13;

  private ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  /** Reads a stream to its end. */
  public static String readAll(InputStream in) throws IOException {
    try (AnswerBuffer answer = new AnswerBuffer()) {
      boolean unused = answer.addFrom(in, Integer.MAX_VALUE);
      return answer.take();
    }
  }

  /** Adds this many bytes of a stream; returns false if it ends before. */
  public boolean addFrom(InputStream in, int count) throws IOException {
    byte[] part = new byte[Math.min(count, PART_BYTES)];
    int left = count;
    while (left > 0) {
      int length = in.read(part, 0, Math.min(left, part.length));
      if (length < 0) {
        return false;
      }
      add(part, 0, length);
      left -= length;
    }
    return true;
  }

  public void add(byte[] part, int from, int length) throws UnreadableAnswerException {
    if (bytes.size() + length > BYTES_MAX) {
      throw new UnreadableAnswerException(TOO_LARGE);
    }
    bytes.write(part, from, length);
    if (ALL_BYTES.addAndGet(length) > ALL_BYTES_MAX) {
      throw new UnreadableAnswerException(
          "the answers that arrive at once have more than %d MiB".formatted(ALL_BYTES_MAX >> 20));
    }
  }

  /** Returns the answer, and begins the next one. */
  public String take() {
    String text = bytes.toString(StandardCharsets.UTF_8);
    close();
    return text;
  }

  @Override
  public void close() {
    ALL_BYTES.addAndGet(-bytes.size());
    bytes = new ByteArrayOutputStream();
  }
}
