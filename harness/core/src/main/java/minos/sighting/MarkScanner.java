package minos.sighting;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Finds marks in a stream of bytes, also those that span two pieces. Not thread-safe. */
public final class MarkScanner {
  private static final @Nullable MarkEncoding[] BY_ANCHOR = new MarkEncoding[1 << 16];

  /** The same as one bit for each pair of bytes, which fits the processor's fastest cache. */
  private static final long[] IS_ANCHOR = new long[BY_ANCHOR.length / Long.SIZE];

  static {
    for (MarkEncoding encoding : MarkEncoding.values()) {
      for (String anchor : encoding.anchors) {
        int pair = (anchor.charAt(0) << Byte.SIZE) | anchor.charAt(1);
        BY_ANCHOR[pair] = encoding;
        IS_ANCHOR[pair >>> 6] |= 1L << pair;
      }
    }
  }

  private static final byte[] ZEROS = new byte[1 << 16];

  private byte[] tail = new byte[0];

  /** Passes on the number of each mark in some bytes. */
  public static void scan(byte[] bytes, IntConsumer receiver) {
    // Preallocated files are mostly zeros, which no anchor contains.
    int firstData = Arrays.mismatch(bytes, ZEROS);
    int pair = 0;
    for (int at = firstData < 0 ? bytes.length : firstData; at < bytes.length; at++) {
      pair = ((pair << Byte.SIZE) | (bytes[at] & 0xff)) & 0xffff;
      if ((IS_ANCHOR[pair >>> 6] & (1L << pair)) != 0) {
        int number = Objects.requireNonNull(BY_ANCHOR[pair]).numberAt(bytes, at - 1);
        if (number != MarkEncoding.NO_MARK) {
          receiver.accept(number);
        }
      }
    }
  }

  /** Scans the next piece of the stream. */
  public void add(byte[] piece, IntConsumer receiver) {
    int headLength = Math.min(piece.length, MarkEncoding.LENGTH_MAX);
    byte[] seam = Arrays.copyOf(tail, tail.length + headLength);
    System.arraycopy(piece, 0, seam, tail.length, headLength);
    List<Integer> split = new ArrayList<>();
    scan(seam, split::add);
    if (!split.isEmpty()) {
      scan(tail, number -> split.remove(Integer.valueOf(number)));
      scan(Arrays.copyOf(piece, headLength), number -> split.remove(Integer.valueOf(number)));
      split.forEach(receiver::accept);
    }
    scan(piece, receiver);
    byte[] end = piece.length > headLength ? piece : seam;
    tail = Arrays.copyOfRange(end, Math.max(0, end.length - MarkEncoding.LENGTH_MAX), end.length);
  }
}
