package minos.history.read.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * A short piece of ASCII that is compared eight bytes at a time. Most checks end before Java has
 * optimized a loop over single bytes.
 */
public final class Token {
  public static final int LENGTH_MAX = 2 * Long.BYTES;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  final int length;
  private final long head;
  private final long headMask;
  private final long tail;
  private final long tailMask;

  public Token(String text) {
    this(text.getBytes(StandardCharsets.US_ASCII), 0, text.length());
  }

  /** Takes a range of at most {@link #LENGTH_MAX} bytes. */
  public Token(byte[] bytes, int from, int to) {
    length = to - from;
    headMask = maskOf(length);
    tailMask = maskOf(length - Long.BYTES);
    head = wordAt(bytes, from) & headMask;
    tail = wordAt(bytes, from + Long.BYTES) & tailMask;
  }

  private static long maskOf(int bytes) {
    return bytes >= Long.BYTES ? -1 : (1L << (Byte.SIZE * Math.max(0, bytes))) - 1;
  }

  boolean isAt(byte[] bytes, int at) {
    return (wordAt(bytes, at) & headMask) == head
        && (tailMask == 0 || (wordAt(bytes, at + Long.BYTES) & tailMask) == tail);
  }

  /** Eight bytes, the first one in the lowest bits; zeros stand for those beyond the array. */
  static long wordAt(byte[] bytes, int at) {
    return at + Long.BYTES <= bytes.length ? (long) WORDS.get(bytes, at) : lastWord(bytes, at);
  }

  private static long lastWord(byte[] bytes, int from) {
    long word = 0;
    for (int at = bytes.length - 1; at >= from; at--) {
      word = word << Byte.SIZE | Byte.toUnsignedLong(bytes[at]);
    }
    return word;
  }
}
