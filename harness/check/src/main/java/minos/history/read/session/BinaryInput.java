package minos.history.read.session;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import minos.history.format.MalformedHistoryException;

/** Reads integers and strings from a binary file, and tracks the offset for messages. */
final class BinaryInput {
  private final DataInputStream in;
  private final ByteOrder order;
  private long offset;

  BinaryInput(InputStream in, ByteOrder order) {
    this.in = new DataInputStream(in);
    this.order = order;
  }

  /** An error at the current offset. */
  MalformedHistoryException malformed(String file, String problem) {
    return new MalformedHistoryException(file, /* line= */ 1, /* column= */ offset + 1, problem);
  }

  /** The next byte; -1 at the end. */
  int readByte() throws IOException {
    int next = in.read();
    offset += next < 0 ? 0 : 1;
    return next;
  }

  /**
   * Reads a 64-bit integer.
   *
   * @throws EOFException if the input ends before or within the number
   */
  long readLong() throws IOException {
    long number = in.readLong();
    offset += Long.BYTES;
    return order == ByteOrder.LITTLE_ENDIAN ? Long.reverseBytes(number) : number;
  }

  /** Reads a byte that is 0 or 1. */
  boolean readBoolean() throws IOException {
    offset++;
    return in.readByte() != 0;
  }

  /** Reads a UTF-8 string with the given length in bytes. */
  String readString(int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    offset += length;
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
