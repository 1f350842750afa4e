package minos.history;

import java.util.Arrays;

/**
 * Assigns the numbers 0, 1, 2, ... to long keys, in order of first appearance. Creates no object
 * per key.
 */
public final class DenseNumbering {
  private static final int CAPACITY_MIN = 16;

  /** For each hash slot, its key's number + 1; 0 if the slot is empty. */
  private int[] table = new int[2 * CAPACITY_MIN];

  private long[] keys = new long[CAPACITY_MIN];
  private int size;

  /** Returns a key's number; a new key gets the next number. */
  public int intern(long key) {
    int slot = slot(key);
    if (table[slot] != 0) {
      return table[slot] - 1;
    }
    if (size == keys.length) {
      grow();
      slot = slot(key);
    }
    keys[size] = key;
    table[slot] = ++size;
    return size - 1;
  }

  /** A key's number; -1 if it has none. */
  public int find(long key) {
    return table[slot(key)] - 1;
  }

  public long key(int number) {
    return keys[number];
  }

  public int size() {
    return size;
  }

  private int slot(long key) {
    int mask = table.length - 1;
    int slot = hash(key) & mask;
    while (table[slot] != 0 && keys[table[slot] - 1] != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  static int hash(long key) {
    long mixed = key * 0x9E3779B97F4A7C15L; // Fibonacci hashing
    return (int) (mixed ^ (mixed >>> 32));
  }

  private void grow() {
    keys = Arrays.copyOf(keys, 2 * size);
    table = new int[2 * keys.length];
    for (int number = 0; number < size; number++) {
      table[slot(keys[number])] = number + 1;
    }
  }
}
