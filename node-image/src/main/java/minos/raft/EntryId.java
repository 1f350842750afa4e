package minos.raft;

import java.util.Comparator;

/**
 * The term and index of a log entry.
 *
 * @param term the term of the leader that created the entry; 0 only in {@link #NONE}
 * @param index the position in the log, from 1; 0 only in {@link #NONE}
 */
public record EntryId(long term, long index) implements Comparable<EntryId> {
  /** The position before the first entry. */
  public static final EntryId NONE = new EntryId(0, 0);

  private static final Comparator<EntryId> LOG_ORDER =
      Comparator.comparingLong(EntryId::term).thenComparingLong(EntryId::index);

  /**
   * Compares by term, then by index: the log whose last entry is greater is more up-to-date (Raft
   * paper, §5.4.1).
   */
  @Override
  public int compareTo(EntryId other) {
    return LOG_ORDER.compare(this, other);
  }
}
