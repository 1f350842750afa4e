package minos.check.special.stack;

import java.util.Arrays;

/**
 * Puts the calls on a queue or stack into the order of the moments at which they took effect. At
 * the same moment, calls that take values out come first, then calls that find nothing, then values
 * that are put in and taken out at once, and at last calls that put values in.
 */
final class CallOrderBuilder {
  private static final int TAKES = 0;
  private static final int INSTANT = 1;
  private static final int PUTS = 2;

  private final int[] calls;
  private final long[] keys;
  private int size;

  /**
   * Creates an empty order.
   *
   * @param capacity the largest possible number of calls
   */
  CallOrderBuilder(int capacity) {
    calls = new int[capacity];
    keys = new long[capacity];
  }

  /** Adds a call that takes a value out, after those already added for this moment. */
  void addTake(int call, int moment) {
    add(call, moment, TAKES);
  }

  /** Adds a call that finds nothing to take. */
  void addEmptyTake(int call, int moment) {
    add(call, moment, INSTANT);
  }

  /** Adds a value that is put in and taken out at once. */
  void addPutAndTake(int put, int take, int moment) {
    add(put, moment, INSTANT);
    add(take, moment, INSTANT);
  }

  /** Adds a call that puts a value in, after those already added for this moment. */
  void addPut(int call, int moment) {
    add(call, moment, PUTS);
  }

  private void add(int call, long moment, long phase) {
    keys[size] = moment << 34 | phase << 32 | size;
    calls[size++] = call;
  }

  int[] order() {
    return Arrays.stream(keys, 0, size).sorted().mapToInt(key -> calls[(int) key]).toArray();
  }
}
