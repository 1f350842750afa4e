package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The log of one server, in memory. Indexes are contiguous and terms never decrease; {@link
 * UnsyncedWrites} tracks which entries are durable.
 */
final class Log {
  /** Counted per entry, so that byte limits also bound the number of small entries. */
  private static final int ENTRY_OVERHEAD_BYTES = 32;

  private final List<Entry> entries = new ArrayList<>();

  /** The entry before the first of {@link #entries}; a snapshot has replaced it. */
  private EntryId lastCompacted;

  /**
   * Creates the log from the recovered state.
   *
   * @param recovered the recovered entries; they may overlap the snapshot, but leave no gap after
   *     it
   */
  Log(Optional<EntryId> snapshot, List<Entry> recovered) {
    long firstIndex = recovered.isEmpty() ? Long.MAX_VALUE : recovered.getFirst().index();
    EntryId lastIncluded = snapshot.orElse(EntryId.NONE);
    Assertion.that(
        recovered.isEmpty() || firstIndex <= lastIncluded.index() + 1,
        "the log must not begin after the end of the snapshot",
        firstIndex,
        lastIncluded.index());
    if (firstIndex == 1) {
      lastCompacted = EntryId.NONE;
      recovered.forEach(this::append);
    } else if (firstIndex > lastIncluded.index()) {
      lastCompacted = lastIncluded;
      recovered.forEach(this::append);
    } else {
      // The log overlaps the snapshot. The term of the entry before the first is unknown, so the
      // first entry becomes the base.
      lastCompacted = recovered.getFirst().id();
      recovered.stream().skip(1).forEach(this::append);
    }
    Assertion.that(
        lastIncluded.index() == 0 || contains(lastIncluded),
        "the log must contain the snapshot's last entry: " + lastIncluded);
  }

  static long entryBytes(Entry entry) {
    return (long) entry.payload().size() + ENTRY_OVERHEAD_BYTES;
  }

  /** The last entry that a snapshot has replaced; {@link EntryId#NONE} without a snapshot. */
  EntryId lastCompacted() {
    return lastCompacted;
  }

  long lastIndex() {
    return lastCompacted.index() + entries.size();
  }

  EntryId last() {
    return idAt(lastIndex());
  }

  /** The id of the entry at this index, which may be the base index. */
  EntryId idAt(long index) {
    return index == lastCompacted.index() ? lastCompacted : entryAt(index).id();
  }

  Entry entryAt(long index) {
    Assertion.above(index, lastCompacted.index(), "the log no longer contains this index");
    Assertion.atMost(index, lastIndex(), "the log does not contain this index yet");
    return entries.get(listIndex(index));
  }

  private int listIndex(long index) {
    return (int) (index - lastCompacted.index()) - 1;
  }

  /** Whether this entry is in the log or is its base. */
  boolean contains(EntryId id) {
    return id.index() >= lastCompacted.index()
        && id.index() <= lastIndex()
        && idAt(id.index()).equals(id);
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
        index > lastCompacted.index(),
        "only existing log entries can be truncated",
        index,
        lastCompacted.index() + 1);
    Assertion.atMost(index, lastIndex(), "only existing log entries can be truncated");
    entries.subList(listIndex(index), entries.size()).clear();
  }

  /** Removes this entry and all before it, since a snapshot has replaced them. */
  void compactTo(long index) {
    EntryId newBase = idAt(index);
    entries.subList(0, listIndex(index) + 1).clear();
    lastCompacted = newBase;
  }

  /**
   * Replaces the log by a snapshot.
   *
   * @param keepsSuffix whether to keep the entries after the snapshot
   */
  void replaceBy(EntryId snapshot, boolean keepsSuffix) {
    Assertion.above(
        snapshot.index(), lastCompacted.index(), "a snapshot must not replace a newer one");
    int removedCount =
        keepsSuffix ? Math.min(listIndex(snapshot.index()) + 1, entries.size()) : entries.size();
    entries.subList(0, removedCount).clear();
    lastCompacted = snapshot;
  }

  /**
   * The index to compact to, so that at most {@code retainedBytes} of the entries up to {@code
   * snapshotIndex} stay in the log.
   */
  long compactionIndex(long snapshotIndex, long retainedBytes) {
    long upTo = snapshotIndex;
    long totalBytes = 0;
    while (upTo > lastCompacted.index()) {
      totalBytes += entryBytes(entryAt(upTo));
      if (totalBytes > retainedBytes) {
        return upTo;
      }
      upTo--;
    }
    return upTo;
  }

  /**
   * The entries from this index on.
   *
   * @param maxBytes the total size limit; the first entry may exceed it
   */
  List<Entry> entriesFrom(long index, int maxBytes) {
    int start = listIndex(index);
    int end = start;
    long bytes = 0;
    while (end < entries.size()) {
      bytes += entryBytes(entries.get(end));
      boolean isFirstEntry = end == start;
      if (bytes > maxBytes && !isFirstEntry) {
        break;
      }
      end++;
    }
    return List.copyOf(entries.subList(start, end));
  }

  /** The last index with a term below {@code term}, or the base index; binary search. */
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
    return lastCompacted.index() + low;
  }
}
