package minos.check.special.stack;

import java.util.Arrays;

/**
 * Orders the puts (adds) and takes (removals) of a queue or stack by the moment they take effect.
 * Within a moment, takes come first, then the calls that leave the object unchanged (empty takes
 * and immediate put-take pairs), then puts. Within each phase, calls stay in the order in which
 * they were added.
 */
final class CallOrderBuilder {
  private static final int TAKE_PHASE = 0;
  private static final int NO_CHANGE_PHASE = 1;
  private static final int PUT_PHASE = 2;
  private static final int PHASE_BITS = 2;
  private static final int INDEX_BITS = Integer.SIZE;

  private final int[] calls;

  /** For each call, from the high bits down: its moment, phase and index in {@link #calls}. */
  private final long[] sortKeys;

  private int size;

  /**
   * Creates an empty order.
   *
   * @param capacity the largest possible number of calls
   */
  CallOrderBuilder(int capacity) {
    calls = new int[capacity];
    sortKeys = new long[capacity];
  }

  /** Adds a take after the other takes of this moment. */
  void addTake(int call, int moment) {
    add(call, moment, TAKE_PHASE);
  }

  /** Adds a take that found the object empty. */
  void addEmptyTake(int call, int moment) {
    add(call, moment, NO_CHANGE_PHASE);
  }

  /** Adds a put that is immediately followed by its take. */
  void addPutAndTake(int put, int take, int moment) {
    add(put, moment, NO_CHANGE_PHASE);
    add(take, moment, NO_CHANGE_PHASE);
  }

  /** Adds a put after the other puts of this moment. */
  void addPut(int call, int moment) {
    add(call, moment, PUT_PHASE);
  }

  private void add(int call, long moment, long phase) {
    sortKeys[size] = moment << (PHASE_BITS + INDEX_BITS) | phase << INDEX_BITS | size;
    calls[size++] = call;
  }

  int[] order() {
    return Arrays.stream(sortKeys, 0, size).sorted().mapToInt(key -> calls[(int) key]).toArray();
  }
}
