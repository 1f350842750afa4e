package minos.history.read.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import minos.history.format.MalformedHistoryException;

/** Reads a file line by line as bytes, without copying them. */
public final class LineReader {
  private static final int CHUNK_BYTES = 1 << 16;
  private static final long EACH_BYTE = 0x0101010101010101L;

  private LineReader() {}

  /** Receives the lines of a file in order, without their newlines. */
  public interface LineConsumer {
    /** Called with each line that ends with a newline. */
    void acceptLine(byte[] bytes, int from, int length)
        throws IOException, MalformedHistoryException;

    /**
     * Called with any text after the last newline. It may be truncated if the writer was killed.
     */
    void acceptUnterminatedLine(byte[] bytes, int from, int length)
        throws IOException, MalformedHistoryException;
  }

  /**
   * Passes each line of the stream to the consumer.
   *
   * @param fileName the file name to show in messages
   */
  public static void forEachLine(InputStream in, String fileName, LineConsumer consumer)
      throws IOException, MalformedHistoryException {
    byte[] buffer = new byte[CHUNK_BYTES];
    int partialLineBytes = 0;
    long linesRead = 0;
    for (int read = in.read(buffer); read >= 0; ) {
      int end = partialLineBytes + read;
      int lineStart = 0;
      for (int newline = findNewline(buffer, partialLineBytes, end);
          newline < end;
          newline = findNewline(buffer, lineStart, end)) {
        checkLength(newline - lineStart, fileName, linesRead);
        lineStart += byteOrderMarkLength(buffer, lineStart, newline);
        consumer.acceptLine(buffer, lineStart, newline - lineStart);
        lineStart = newline + 1;
        linesRead++;
      }
      partialLineBytes = end - lineStart;
      System.arraycopy(buffer, lineStart, buffer, 0, partialLineBytes);
      if (partialLineBytes == buffer.length) {
        checkLength(partialLineBytes, fileName, linesRead);
        buffer = Arrays.copyOf(buffer, 2 * buffer.length);
      }
      read = in.read(buffer, partialLineBytes, buffer.length - partialLineBytes);
    }
    if (partialLineBytes > 0) {
      checkLength(partialLineBytes, fileName, linesRead);
      int lineStart = byteOrderMarkLength(buffer, 0, partialLineBytes);
      if (lineStart < partialLineBytes) {
        consumer.acceptUnterminatedLine(buffer, lineStart, partialLineBytes - lineStart);
      }
    }
  }

  /**
   * Returns the index of the next newline, or {@code end}. This is a method of its own because the
   * JIT compiles a hot method much sooner than a long-running loop, which needs on-stack
   * replacement.
   */
  public static int findNewline(byte[] bytes, int from, int end) {
    for (int at = from; at < end; at += Long.BYTES) {
      long word = Token.wordAt(bytes, at) ^ ('\n' * EACH_BYTE);
      // The lowest bit that is set here lies in the first byte that is zero.
      long zeros = (word - EACH_BYTE) & ~word & (EACH_BYTE << 7);
      if (zeros != 0) {
        return Math.min(end, at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE);
      }
    }
    return end;
  }

  /** The length of the UTF-8 byte-order mark at a position; 0 if there is none. */
  public static int byteOrderMarkLength(byte[] bytes, int at, int end) {
    boolean hasMark =
        at + 2 < end
            && bytes[at] == (byte) 0xef
            && bytes[at + 1] == (byte) 0xbb
            && bytes[at + 2] == (byte) 0xbf;
    return hasMark ? 3 : 0;
  }

  /** Rejects a line that is too long for an event; the file is probably not a history. */
  private static void checkLength(int bytes, String fileName, long linesRead)
      throws MalformedHistoryException {
    if (bytes > InputLimits.BYTES_MAX) {
      throw new MalformedHistoryException.LimitExceeded(
          fileName,
          linesRead + 1,
          /* column= */ 1,
          InputLimits.exceededMessage("a line of more than 50 MB"));
    }
  }

  public static boolean isBlank(byte[] bytes, int from, int length) {
    int at = from;
    while (at < from + length && (bytes[at] == ' ' || bytes[at] == '\t' || bytes[at] == '\r')) {
      at++;
    }
    return at == from + length;
  }
}
