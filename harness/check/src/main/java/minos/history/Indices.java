package minos.history;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Sorts and groups the numbers that stand for calls, steps or edges, without creating objects. */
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

  /** Sorts indices by a key, and in ascending order if keys are equal. */
  public static int[] sorted(IntStream some, IntUnaryOperator key) {
    long[] keys = some.mapToLong(index -> (long) key.applyAsInt(index) << 32 | index).toArray();
    Arrays.sort(keys);
    return Arrays.stream(keys).mapToInt(both -> (int) both).toArray();
  }

  public static int[] sorted(int[] some, IntUnaryOperator key) {
    return sorted(IntStream.of(some), key);
  }

  /**
   * Groups the indices from 0 on, in linear time.
   *
   * @param groupOf negative for an index that is left out
   */
  public static Groups grouped(int indices, int groups, IntUnaryOperator groupOf) {
    int[] starts = new int[groups + 1];
    for (int index = 0; index < indices; index++) {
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
    for (int index = 0; index < indices; index++) {
      int group = groupOf.applyAsInt(index);
      if (group >= 0) {
        members[next[group]++] = index;
      }
    }
    return new Groups(starts, members);
  }
}
