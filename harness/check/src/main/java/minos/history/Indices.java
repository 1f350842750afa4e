package minos.history;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Selects, sorts and groups the numbers that stand for calls, steps or edges, without creating
 * objects.
 */
public final class Indices {
  private Indices() {}

  /**
   * Indices, one group after another, each group in ascending order.
   *
   * @param starts the position of each group's first member, and the number of members at the end
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Groups(int[] starts, int[] members) {
    /**
     * The position of a group's first member; its last one precedes the start of the next group.
     */
    public int start(int group) {
      return starts[group];
    }

    public int member(int position) {
      return members[position];
    }

    /** The members of one group. */
    public int[] of(int group) {
      return Arrays.copyOfRange(members, starts[group], starts[group + 1]);
    }

    /** The members of each group. */
    public int[][] split() {
      return IntStream.range(0, starts.length - 1).mapToObj(this::of).toArray(int[][]::new);
    }
  }

  /** The indices from 0 up to a bound (exclusive) that pass a test; much faster than a stream. */
  public static int[] where(int count, IntPredicate test) {
    int[] found = new int[count];
    int size = 0;
    for (int index = 0; index < count; index++) {
      if (test.test(index)) {
        found[size++] = index;
      }
    }
    return Arrays.copyOf(found, size);
  }

  /** Sorts indices by a key, and in ascending order if keys are equal. */
  public static int[] sorted(int[] elements, IntUnaryOperator key) {
    long[] keys = new long[elements.length];
    Arrays.setAll(keys, at -> (long) key.applyAsInt(elements[at]) << 32 | elements[at]);
    Arrays.sort(keys);
    int[] sorted = new int[keys.length];
    Arrays.setAll(sorted, at -> (int) keys[at]);
    return sorted;
  }

  /** Sorts the indices from 0 up to a bound (exclusive) by a key. */
  public static int[] sorted(int count, IntUnaryOperator key) {
    return sorted(where(count, index -> true), key);
  }

  /**
   * Groups the indices from 0 up to a bound (exclusive), in linear time.
   *
   * @param groupOf returns a negative number for an index that is left out
   */
  public static Groups grouped(int count, int groups, IntUnaryOperator groupOf) {
    int[] starts = new int[groups + 1];
    for (int index = 0; index < count; index++) {
      int group = groupOf.applyAsInt(index);
      if (group >= 0) {
        starts[group + 1]++;
      }
    }
    for (int group = 0; group < groups; group++) {
      starts[group + 1] += starts[group];
    }
    int[] members = new int[starts[groups]];
    int[] next = starts.clone();
    for (int index = 0; index < count; index++) {
      int group = groupOf.applyAsInt(index);
      if (group >= 0) {
        members[next[group]++] = index;
      }
    }
    return new Groups(starts, members);
  }
}
