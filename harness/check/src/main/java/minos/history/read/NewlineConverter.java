package minos.history.read;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Replaces CR with LF in files with CR-only line endings, which some Mac programs still write. */
final class NewlineConverter extends FilterInputStream {
  NewlineConverter(InputStream in) {
    super(in);
  }

  /** Whether the first bytes of a file contain a CR but no LF. */
  static boolean hasOnlyCarriageReturns(byte[] head) {
    boolean hasCr = false;
    for (byte c : head) {
      if (c == '\n') {
        return false;
      }
      hasCr |= c == '\r';
    }
    return hasCr;
  }

  @Override
  public int read() throws IOException {
    int c = super.read();
    return c == '\r' ? '\n' : c;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int read = super.read(bytes, from, length);
    for (int i = from; i < from + read; i++) {
      bytes[i] = bytes[i] == '\r' ? (byte) '\n' : bytes[i];
    }
    return read;
  }
}
