package minos.history.read;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Replaces carriage returns by newlines, in texts whose lines end with a carriage return only; some
 * programs on a Mac still write them.
 */
final class NewlineConverter extends FilterInputStream {
  NewlineConverter(InputStream in) {
    super(in);
  }

  /** Whether the beginning of a text contains carriage returns but no newline. */
  static boolean hasOnlyCarriageReturns(byte[] head) {
    boolean hasReturns = false;
    for (byte c : head) {
      if (c == '\n') {
        return false;
      }
      hasReturns |= c == '\r';
    }
    return hasReturns;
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
