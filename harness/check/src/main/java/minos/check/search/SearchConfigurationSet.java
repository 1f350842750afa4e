package minos.check.search;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of search configurations that drops dominated entries. A configuration is a model state
 * plus the calls that have taken effect (see {@link SearchMoves}). Configuration A dominates B if A
 * can make every move that B can:
 *
 * <ul>
 *   <li>both have the same state and the same linearized read-modify-write calls;
 *   <li>every call that may return in B may return in A;
 *   <li>every write or call of unknown outcome that A has used (linearized) is also used in B.
 * </ul>
 *
 * <p>Each configuration takes {@code stride} longs. The first is the state, or {@link #REMOVED}.
 * Then follow the "may return" bits of open calls, the "used" bits, and words that are not
 * compared.
 */
final class SearchConfigurationSet {
  /** What {@link #add} returns if an existing entry dominates the new configuration. */
  static final int DOMINATED = -1;

  private static final long REMOVED = -1;
  private static final int CAPACITY_MIN = 16;
  private static final int SHRINK_ABOVE_CAPACITY = 1024;
  private static final long GOLDEN_RATIO_MULTIPLIER = 0x9E3779B97F4A7C15L;

  private static final int COMPARISONS_PER_STEP = 128;

  private final long[] exactMask;
  private final int usedOffset;
  private final int comparedWords;
  private final int stride;
  private long[] cells;
  private int[] hashes;
  // The hash chains store entry + 1, so that 0 ends a chain.
  private int[] nextInBucket;
  private int[] bucketHeads;
  private int entryLimit;
  private int size;
  private long comparisons;

  /**
   * Creates an empty set.
   *
   * @param exactMask selects the "may return" bits that must be equal for dominance; in the other
   *     such bits, a superset dominates. The caller may modify the array later
   * @param usedWords the number of longs with "used" bits, where a subset dominates
   * @param extraWords the number of longs that are stored but not compared
   */
  SearchConfigurationSet(long[] exactMask, int usedWords, int extraWords) {
    this.exactMask = exactMask;
    usedOffset = 1 + exactMask.length;
    comparedWords = usedOffset + usedWords;
    stride = comparedWords + extraWords;
    cells = new long[CAPACITY_MIN * stride];
    nextInBucket = new int[CAPACITY_MIN];
    hashes = new int[CAPACITY_MIN];
    bucketHeads = new int[2 * CAPACITY_MIN];
  }

  int size() {
    return size;
  }

  /** The highest index of a configuration, plus one. */
  int entryLimit() {
    return entryLimit;
  }

  boolean isLive(int entry) {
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
    return IntStream.range(0, entryLimit)
        .filter(this::isLive)
        .mapToObj(entry -> Arrays.copyOfRange(cells, entry * stride, (entry + 1) * stride));
  }

  long bytes() {
    long ints = (long) hashes.length + nextInBucket.length + bucketHeads.length;
    return (long) Long.BYTES * cells.length + Integer.BYTES * ints;
  }

  /** Charges the comparisons since the last call: one state may have thousands of entries. */
  void chargeTo(SearchBudget budget) {
    budget.spend(comparisons / COMPARISONS_PER_STEP);
    comparisons %= COMPARISONS_PER_STEP;
  }

  /** Removes all configurations, and frees memory if far more was allocated than used. */
  void clear() {
    boolean isMostlyUnused = nextInBucket.length > 8 * entryLimit;
    if (nextInBucket.length > SHRINK_ABOVE_CAPACITY && isMostlyUnused) {
      int capacity = Math.max(CAPACITY_MIN, Integer.highestOneBit(entryLimit + 1) << 1);
      cells = new long[capacity * stride];
      nextInBucket = new int[capacity];
      hashes = new int[capacity];
      bucketHeads = new int[2 * capacity];
    } else {
      Arrays.fill(bucketHeads, 0);
    }
    entryLimit = 0;
    size = 0;
  }

  /**
   * Adds a configuration unless it is dominated, and removes the entries that it dominates.
   *
   * @return the new entry's index, or {@link #DOMINATED}
   */
  int add(long[] configuration) {
    int hash = hash(configuration);
    for (int entry = bucketHeads[hash & (bucketHeads.length - 1)] - 1;
        entry >= 0;
        entry = nextInBucket[entry] - 1) {
      comparisons++;
      int entryStart = entry * stride;
      if (hashes[entry] == hash
          && cells[entryStart] == configuration[0]
          && matchesExactBits(entryStart, configuration)) {
        if (dominates(cells, entryStart, configuration, 0)) {
          return DOMINATED;
        }
        if (dominates(configuration, 0, cells, entryStart)) {
          cells[entryStart] = REMOVED;
          size--;
        }
      }
    }
    if (entryLimit == nextInBucket.length) {
      grow();
    }
    System.arraycopy(configuration, 0, cells, entryLimit * stride, stride);
    hashes[entryLimit] = hash;
    link(entryLimit);
    size++;
    return entryLimit++;
  }

  /**
   * Like {@link #add}, for a set that spans many events; stores the event's position in the upper
   * half of the state's long.
   */
  int addAt(long[] configuration, int position) {
    long state = configuration[0];
    configuration[0] |= (long) position << 32;
    int entry = add(configuration);
    configuration[0] = state;
    return entry;
  }

  private void link(int entry) {
    int bucket = hashes[entry] & (bucketHeads.length - 1);
    nextInBucket[entry] = bucketHeads[bucket];
    bucketHeads[bucket] = entry + 1;
  }

  private boolean matchesExactBits(int entryStart, long[] configuration) {
    for (int word = 0; word < exactMask.length; word++) {
      if (((cells[entryStart + 1 + word] ^ configuration[1 + word]) & exactMask[word]) != 0) {
        return false;
      }
    }
    return true;
  }

  private boolean dominates(long[] a, int aBase, long[] b, int bBase) {
    // A must have every "may return" bit of B, and no "used" bit that B lacks.
    for (int word = 1; word < usedOffset; word++) {
      if ((b[bBase + word] & ~a[aBase + word]) != 0) {
        return false;
      }
    }
    for (int word = usedOffset; word < comparedWords; word++) {
      if ((a[aBase + word] & ~b[bBase + word]) != 0) {
        return false;
      }
    }
    return true;
  }

  private int hash(long[] configuration) {
    long hash = configuration[0] * GOLDEN_RATIO_MULTIPLIER;
    hash ^= hash >>> 32;
    for (int word = 0; word < exactMask.length; word++) {
      hash = (hash ^ (configuration[1 + word] & exactMask[word])) * GOLDEN_RATIO_MULTIPLIER;
      hash ^= hash >>> 32;
    }
    return (int) hash;
  }

  private void grow() {
    nextInBucket = Arrays.copyOf(nextInBucket, 2 * nextInBucket.length);
    hashes = Arrays.copyOf(hashes, nextInBucket.length);
    cells = Arrays.copyOf(cells, Math.multiplyExact(2, cells.length));
    bucketHeads = new int[2 * nextInBucket.length];
    for (int entry = 0; entry < entryLimit; entry++) {
      if (isLive(entry)) {
        link(entry);
      }
    }
  }
}
