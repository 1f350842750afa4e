package minos.history;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Selects, sorts and groups the indices of calls, steps or edges, without creating objects. */
public final class Indices {
  private Indices() {}

  /**
   * Indices stored group by group, in ascending order within each group.
   *
   * @param starts each group's first position, followed by the total number of members
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Groups(int[] starts, int[] members) {
    /** The position of a group's first member; the group ends at {@code start(group + 1)}. */
    public int start(int group) {
      return starts[group];
    }

    public int member(int position) {
      return members[position];
    }

    /** The members of one group. */
    public int[] membersOf(int group) {
      return Arrays.copyOfRange(members, starts[group], starts[group + 1]);
    }

    /** The members of each group. */
    public int[][] toArrays() {
      return IntStream.range(0, starts.length - 1).mapToObj(this::membersOf).toArray(int[][]::new);
    }
  }

  /** The indices in {@code [0, count)} that pass a test; much faster than a stream. */
  public static int[] where(int count, IntPredicate test) {
    int[] matches = new int[count];
    int size = 0;
    for (int index = 0; index < count; index++) {
      if (test.test(index)) {
        matches[size++] = index;
      }
    }
    return Arrays.copyOf(matches, size);
  }

  /** Sorts indices by a key, breaking ties by index. */
  public static int[] sorted(int[] elements, IntUnaryOperator key) {
    long[] keys = new long[elements.length]; // the key in the high half, the index in the low half
    Arrays.setAll(keys, at -> (long) key.applyAsInt(elements[at]) << 32 | elements[at]);
    Arrays.sort(keys);
    int[] sorted = new int[keys.length];
    Arrays.setAll(sorted, at -> (int) keys[at]);
    return sorted;
  }

  /** Sorts the indices in {@code [0, count)} by a key. */
  public static int[] sorted(int count, IntUnaryOperator key) {
    return sorted(where(count, index -> true), key);
  }

  /**
   * Groups the indices in {@code [0, count)}, in linear time.
   *
   * @param groupOf returns a negative number to omit an index
   */
  public static Groups grouped(int count, int groupCount, IntUnaryOperator groupOf) {
    int[] starts = new int[groupCount + 1];
    for (int index = 0; index < count; index++) {
      int group = groupOf.applyAsInt(index);
      if (group >= 0) {
        starts[group + 1]++;
      }
    }
    for (int group = 0; group < groupCount; group++) {
      starts[group + 1] += starts[group];
    }
    int[] members = new int[starts[groupCount]];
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
