package minos.raft;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * The bytes of a log entry: a membership, or a command of the state machine, which the protocol
 * never decodes. The array must not be modified.
 */
@SuppressWarnings("ArrayRecordComponent") // equality is defined below
public record Payload(byte[] bytes) {
  public static final Payload EMPTY = new Payload(new byte[0]);
  private static final int PRINTED_BYTES_MAX = 16;

  public int size() {
    return bytes.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Payload that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, PRINTED_BYTES_MAX));
  }
}
