package minos.check.search;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of search configurations; leaves out those that another one makes unnecessary.
 *
 * <p>A configuration consists of the state, the open calls that may return, and the calls that are
 * used up. If two have the same state, the one in which more reads and writes may return and fewer
 * calls are used up can do all that the other can, so the other is dropped. Open calls that depend
 * on the state and change it, such as compare-and-sets, have to be done in both or in neither.
 *
 * <p>Each takes {@code stride} longs, with the state first, which is -1 once removed.
 */
final class SearchConfigurationSet {
  private static final int CAPACITY_MIN = 16;

  private final long[] exact;
  private final int groupWords;
  private final int words;
  private final int stride;
  private long[] cells;
  private int[] hashes;
  private int[] next;
  private int[] heads;
  private int end;
  private int size;

  /**
   * @param exact bits of the open calls for which it matters whether they are done, in all words of
   *     open calls; of the other open calls, it is better if more may return. May change later
   * @param usedWords longs in which fewer bits are better
   * @param noteWords longs that are stored with each and not compared
   */
  SearchConfigurationSet(long[] exact, int usedWords, int noteWords) {
    this.exact = exact;
    groupWords = 1 + exact.length;
    words = groupWords + usedWords;
    stride = words + noteWords;
    cells = new long[CAPACITY_MIN * stride];
    next = new int[CAPACITY_MIN];
    hashes = new int[CAPACITY_MIN];
    heads = new int[2 * CAPACITY_MIN];
  }

  int size() {
    return size;
  }

  /** The highest index of a configuration, plus one. */
  int end() {
    return end;
  }

  boolean has(int entry) {
    return cells[entry * stride] >= 0;
  }

  int state(int entry) {
    return (int) cells[entry * stride];
  }

  void copyTo(int entry, long[] target) {
    System.arraycopy(cells, entry * stride, target, 0, stride);
  }

  /** Copies of all configurations, in the order in which they were added. */
  Stream<long[]> stream() {
    return IntStream.range(0, end)
        .filter(this::has)
        .mapToObj(entry -> Arrays.copyOfRange(cells, entry * stride, (entry + 1) * stride));
  }

  long bytes() {
    return 8L * cells.length + 8L * next.length + 4L * heads.length;
  }

  /** Removes all configurations, and frees memory if far more was allocated than used. */
  void clear() {
    if (next.length > 1024 && next.length > 8 * end) {
      int capacity = Math.max(CAPACITY_MIN, Integer.highestOneBit(end + 1) << 1);
      cells = new long[capacity * stride];
      next = new int[capacity];
      hashes = new int[capacity];
      heads = new int[2 * capacity];
    } else {
      Arrays.fill(heads, 0);
    }
    end = 0;
    size = 0;
  }

  /**
   * Adds a configuration unless another one dominates it, and removes those that it dominates.
   *
   * @return its index, or -1
   */
  int add(long[] configuration) {
    int hash = hash(configuration);
    for (int entry = heads[hash & (heads.length - 1)] - 1; entry >= 0; entry = next[entry] - 1) {
      int base = entry * stride;
      if (hashes[entry] == hash
          && cells[base] == configuration[0]
          && sameExactly(base, configuration)) {
        if (dominates(cells, base, configuration, 0)) {
          return -1;
        }
        if (dominates(configuration, 0, cells, base)) {
          cells[base] = -1;
          size--;
        }
      }
    }
    if (end == next.length) {
      grow();
    }
    System.arraycopy(configuration, 0, cells, end * stride, stride);
    hashes[end] = hash;
    link(end);
    size++;
    return end++;
  }

  /**
   * The same for a set with the configurations of many events; its copies have the position beside
   * their state.
   */
  int addAt(long[] configuration, int position) {
    long state = configuration[0];
    configuration[0] |= (long) position << 32;
    int entry = add(configuration);
    configuration[0] = state;
    return entry;
  }

  private void link(int entry) {
    int slot = hashes[entry] & (heads.length - 1);
    next[entry] = heads[slot];
    heads[slot] = entry + 1;
  }

  private boolean sameExactly(int base, long[] configuration) {
    for (int word = 0; word < exact.length; word++) {
      if (((cells[base + 1 + word] ^ configuration[1 + word]) & exact[word]) != 0) {
        return false;
      }
    }
    return true;
  }

  private boolean dominates(long[] one, int oneBase, long[] other, int otherBase) {
    for (int word = 1; word < groupWords; word++) {
      if ((other[otherBase + word] & ~one[oneBase + word]) != 0) {
        return false;
      }
    }
    for (int word = groupWords; word < words; word++) {
      if ((one[oneBase + word] & ~other[otherBase + word]) != 0) {
        return false;
      }
    }
    return true;
  }

  private int hash(long[] configuration) {
    long hash = configuration[0] * 0x9E3779B97F4A7C15L;
    hash ^= hash >>> 32;
    for (int word = 0; word < exact.length; word++) {
      hash = (hash ^ (configuration[1 + word] & exact[word])) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    return (int) hash;
  }

  private void grow() {
    next = Arrays.copyOf(next, 2 * next.length);
    hashes = Arrays.copyOf(hashes, next.length);
    cells = Arrays.copyOf(cells, Math.multiplyExact(2, cells.length));
    heads = new int[2 * next.length];
    for (int entry = 0; entry < end; entry++) {
      if (has(entry)) {
        link(entry);
      }
    }
  }
}
