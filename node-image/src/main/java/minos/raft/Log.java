package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The log of one server, in memory. Indexes are contiguous and terms never decrease; which entries
 * are durable is known to {@link UnsyncedWrites}.
 */
final class Log {
  /** Added to the size of each payload, so that batches of many small entries are limited, too. */
  private static final int ENTRY_OVERHEAD_BYTES = 32;

  private final List<Entry> entries = new ArrayList<>();

  /** The last entry that a snapshot has replaced. */
  private EntryId base;

  /**
   * Creates the log from the recovered state.
   *
   * @param durable the recovered entries, which begin at index 1, or at the latest right after the
   *     snapshot
   */
  Log(Optional<EntryId> snapshot, List<Entry> durable) {
    long first = durable.isEmpty() ? Long.MAX_VALUE : durable.getFirst().index();
    EntryId last = snapshot.orElse(EntryId.NONE);
    Assertion.that(
        durable.isEmpty() || first <= last.index() + 1,
        "the log must not begin after the end of the snapshot",
        first,
        last.index());
    if (first == 1 || first > last.index()) {
      base = first == 1 ? EntryId.NONE : last;
      durable.forEach(this::append);
    } else {
      base = durable.getFirst().id(); // the real base is gone, so use the first entry
      durable.stream().skip(1).forEach(this::append);
    }
    Assertion.that(
        last.index() == 0 || holds(last),
        "the log must contain the snapshot's last entry: " + last);
  }

  static long entryBytes(Entry entry) {
    return (long) entry.payload().size() + ENTRY_OVERHEAD_BYTES;
  }

  /** The last entry that a snapshot has replaced; {@link EntryId#NONE} without a snapshot. */
  EntryId base() {
    return base;
  }

  long lastIndex() {
    return base.index() + entries.size();
  }

  EntryId last() {
    return idAt(lastIndex());
  }

  /** The id of the entry at this index; the index may be that of the base. */
  EntryId idAt(long index) {
    return index == base.index() ? base : at(index).id();
  }

  Entry at(long index) {
    Assertion.above(index, base.index(), "the log no longer contains this index");
    Assertion.atMost(index, lastIndex(), "the log does not contain this index yet");
    return entries.get(slot(index));
  }

  private int slot(long index) {
    return (int) (index - base.index()) - 1;
  }

  /** Whether the log contains this entry, or begins right after it. */
  boolean holds(EntryId id) {
    return id.index() >= base.index() && id.index() <= lastIndex() && idAt(id.index()).equals(id);
  }

  void append(Entry entry) {
    Assertion.that(
        entry.index() == lastIndex() + 1,
        "a new entry must follow the last one",
        entry.index(),
        lastIndex());
    Assertion.atLeast(entry.term(), last().term(), "terms must not decrease");
    entries.add(entry);
  }

  /** Removes the entry at this index and all after it. */
  void truncateFrom(long index) {
    Assertion.that(
        index > base.index(),
        "only existing log entries can be truncated",
        index,
        base.index() + 1);
    Assertion.atMost(index, lastIndex(), "only existing log entries can be truncated");
    entries.subList(slot(index), entries.size()).clear();
  }

  /** Removes this entry and all before it, since a snapshot has replaced them. */
  void compactTo(long index) {
    EntryId last = idAt(index);
    entries.subList(0, slot(index) + 1).clear();
    base = last;
  }

  /**
   * Replaces the log by a snapshot.
   *
   * @param keepsRest whether entries after the snapshot's last one stay
   */
  void replaceBy(EntryId snapshot, boolean keepsRest) {
    Assertion.above(snapshot.index(), base.index(), "a snapshot must not replace a newer one");
    int removedCount =
        keepsRest ? Math.min(slot(snapshot.index()) + 1, entries.size()) : entries.size();
    entries.subList(0, removedCount).clear();
    base = snapshot;
  }

  /**
   * The index up to which to remove the log, so that at most {@code bytes} of entries remain before
   * {@code index}.
   */
  long compactionIndex(long index, long bytes) {
    long start = index;
    long weight = 0;
    while (start > base.index()) {
      weight += entryBytes(at(start));
      if (weight > bytes) {
        return start;
      }
      start--;
    }
    return start;
  }

  /**
   * The entries from this index on.
   *
   * @param maxBytes limit of their total size, but at least one entry is returned if there is one
   */
  List<Entry> from(long index, int maxBytes) {
    int start = slot(index);
    int end = start;
    long bytes = 0;
    while (end < entries.size()) {
      bytes += entryBytes(entries.get(end));
      if (bytes > maxBytes && end > start) {
        break;
      }
      end++;
    }
    return List.copyOf(entries.subList(start, end));
  }

  /** The index before the first entry of this term or a later one, by binary search. */
  long lastIndexBeforeTerm(long term) {
    int low = 0;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).term() >= term) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return base.index() + low;
  }
}
