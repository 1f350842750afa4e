package minos.sighting;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * The forms in which stores write a mark. Each has an anchor: two bytes that nearly all marks
 * share.
 */
enum MarkEncoding {
  DIGITS("73"),
  /** The digits as bytes in hex. */
  HEX_DIGITS("37"),
  HEX("2b", "2B"),
  /** The digits in base64, at each of the three places in a group of bytes. */
  BASE64("Nz", "cz", "E5"),
  /** Eight bytes contain these four. */
  BIG_ENDIAN("+\u009f", "+\u00a0", "+\u00a1"),
  LITTLE_ENDIAN("\u009f+", "\u00a0+", "\u00a1+"),
  VARINT("\u00dc\u0002", "\u00dd\u0002"),
  ZIGZAG_VARINT("\u00b9\u0005", "\u00ba\u0005"),
  BALLAST("k4");

  static final int NO_MARK = 0;

  /** The most bytes that one mark takes. */
  static final int LENGTH_MAX = 18;

  private static final int DIGIT_COUNT = 9;
  private static final int VARINT_BYTES = 5;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  final List<String> anchors;

  MarkEncoding(String... anchors) {
    this.anchors = List.of(anchors);
  }

  /** The number of the mark whose anchor is at this index, or {@link #NO_MARK}. */
  int numberAt(byte[] bytes, int at) {
    long value =
        switch (this) {
          case DIGITS -> number(bytes, at, DIGIT_COUNT, /* step= */ 1, /* radix= */ 10);
          case HEX_DIGITS ->
              number(bytes, at, DIGIT_COUNT, /* step= */ 2, /* radix= */ 10) == 333_333_333
                  ? number(bytes, at + 1, DIGIT_COUNT, /* step= */ 2, /* radix= */ 10)
                  : NO_MARK;
          case HEX -> number(bytes, at, 2 * Integer.BYTES, /* step= */ 1, /* radix= */ 16);
          case BASE64 -> base64(bytes, at);
          case BIG_ENDIAN ->
              at + Integer.BYTES <= bytes.length ? ByteBuffer.wrap(bytes).getInt(at) : NO_MARK;
          case LITTLE_ENDIAN ->
              at >= 2 ? Integer.reverseBytes(ByteBuffer.wrap(bytes).getInt(at - 2)) : NO_MARK;
          case VARINT -> varintEndingAt(bytes, at + 1);
          case ZIGZAG_VARINT -> varintEndingAt(bytes, at + 1) / 2;
          case BALLAST -> NO_MARK;
        };
    if (this == BALLAST) {
      return Marks.numberOf(text(bytes, at, LENGTH_MAX)).orElse(NO_MARK);
    }
    return Marks.isDistinct(value) ? (int) (value - Marks.BASE) : NO_MARK;
  }

  private static long number(byte[] bytes, int from, int digits, int step, int radix) {
    long value = 0;
    for (int at = from; at < from + digits * step; at += step) {
      int digit = at < bytes.length ? Character.digit(bytes[at], radix) : -1;
      if (digit < 0) {
        return NO_MARK;
      }
      value = value * radix + digit;
    }
    return value;
  }

  private static long base64(byte[] bytes, int anchor) {
    // How many other bytes precede the digits in their first group, and where that group begins.
    int skippedBytes = "NcE".indexOf(bytes[anchor]);
    int from = anchor - List.of(0, 2, 6).get(skippedBytes);
    int characters = Math.ceilDiv(4 * (skippedBytes + DIGIT_COUNT), 3);
    if (from < 0 || from + characters > bytes.length) {
      return NO_MARK;
    }
    byte[] text = Arrays.copyOfRange(bytes, from, from + characters);
    // These characters encode only the other bytes.
    Arrays.fill(text, 0, skippedBytes, (byte) 'A');
    for (int at = 0; at < characters; at++) {
      if (!Character.isLetterOrDigit(text[at])) {
        if ("+/-_".indexOf(text[at]) < 0) {
          return NO_MARK;
        }
        text[at] = '/'; // only the first two bits, which these four share, can belong to a digit
      }
    }
    byte[] decoded = Base64.getDecoder().decode(text);
    return number(decoded, skippedBytes, DIGIT_COUNT, /* step= */ 1, /* radix= */ 10);
  }

  private static long varintEndingAt(byte[] bytes, int last) {
    long value = bytes[last];
    for (int at = last - 1; at > last - VARINT_BYTES; at--) {
      if (at < 0 || bytes[at] >= 0) {
        return NO_MARK;
      }
      value = (value << 7) | (bytes[at] & 0x7f);
    }
    return value;
  }

  private static String text(byte[] bytes, int from, int lengthMax) {
    return new String(
        bytes, from, Math.min(lengthMax, bytes.length - from), StandardCharsets.ISO_8859_1);
  }
}
