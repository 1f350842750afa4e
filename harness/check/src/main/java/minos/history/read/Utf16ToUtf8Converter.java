package minos.history.read;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import minos.history.read.text.LineReader;

/**
 * Converts UTF-16 input to UTF-8, if a byte-order mark identifies it. Windows PowerShell writes
 * UTF-16 if the output of a command goes to a file.
 */
final class Utf16ToUtf8Converter extends InputStream {
  private static final int BOM_BYTES_MAX = 3;
  private static final int BUFFER_CHARS = 1 << 13;
  private static final int BUFFER_BYTES = 1 << 16;

  private final Reader reader;
  private final char[] chars = new char[BUFFER_CHARS];

  private byte[] bytes = {};
  private int at;

  private Utf16ToUtf8Converter(Reader reader) {
    this.reader = reader;
  }

  /** Removes any byte-order mark, and converts UTF-16 input to UTF-8. */
  static BufferedInputStream toUtf8WithoutBom(BufferedInputStream in) throws IOException {
    in.mark(BOM_BYTES_MAX);
    byte[] head = in.readNBytes(BOM_BYTES_MAX);
    in.reset();
    // This skips only a UTF-8 mark. The UTF-16 decoder consumes its own.
    in.skipNBytes(LineReader.byteOrderMarkLength(head, 0, head.length));
    int firstTwoBytes = head.length < 2 ? 0 : ((head[0] & 0xff) << 8) | (head[1] & 0xff);
    boolean isUtf16 = firstTwoBytes == 0xfeff || firstTwoBytes == 0xfffe;
    return isUtf16
        ? new BufferedInputStream(
            new Utf16ToUtf8Converter(new InputStreamReader(in, StandardCharsets.UTF_16)),
            BUFFER_BYTES)
        : in;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    while (at == bytes.length) {
      int read = reader.read(chars);
      if (read < 0) {
        return -1;
      }
      // Decoders never split a surrogate pair, so each chunk can be encoded on its own.
      bytes = new String(chars, 0, read).getBytes(StandardCharsets.UTF_8);
      at = 0;
    }
    int count = Math.min(length, bytes.length - at);
    System.arraycopy(bytes, at, into, from, count);
    at += count;
    return count;
  }
}
