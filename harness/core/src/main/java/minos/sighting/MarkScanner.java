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

  /** The same in less memory; the pairs that text has fit the processor's fastest cache. */
  private static final boolean[] IS_ANCHOR = new boolean[BY_ANCHOR.length];

  static {
    for (MarkEncoding encoding : MarkEncoding.values()) {
      for (String anchor : encoding.anchors) {
        int pair = (anchor.charAt(0) << Byte.SIZE) | anchor.charAt(1);
        BY_ANCHOR[pair] = encoding;
        IS_ANCHOR[pair] = true;
      }
    }
  }

  private static final byte[] ZEROS = new byte[1 << 16];

  private byte[] tail = new byte[0];

  /** Passes on the number of each mark in some bytes. */
  public static void scan(byte[] bytes, IntConsumer receiver) {
    // Preallocated files are mostly zeros, which no anchor contains.
    int firstData = Arrays.mismatch(bytes, ZEROS);
    int at = firstData < 0 ? bytes.length : firstData;
    for (at = nextAnchor(bytes, at); at + 1 < bytes.length; at = nextAnchor(bytes, at + 1)) {
      int pair = (bytes[at] & 0xff) << Byte.SIZE | (bytes[at + 1] & 0xff);
      int number = Objects.requireNonNull(BY_ANCHOR[pair]).numberAt(bytes, at);
      if (number != MarkEncoding.NO_MARK) {
        receiver.accept(number);
      }
    }
  }

  /** A loop without calls, so that even the first compiler keeps its variables in registers. */
  private static int nextAnchor(byte[] bytes, int from) {
    boolean[] isAnchor = IS_ANCHOR;
    int pair = 0;
    for (int at = from; at < bytes.length; at++) {
      pair = (char) (pair << Byte.SIZE | (bytes[at] & 0xff));
      if (isAnchor[pair]) {
        return at - 1;
      }
    }
    return bytes.length;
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
