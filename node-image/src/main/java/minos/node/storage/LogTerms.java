package minos.node.storage;

import java.util.NavigableMap;
import java.util.TreeMap;
import minos.raft.EntryId;

/** The terms of all entries in a log, stored as the first index of each run of equal terms. */
final class LogTerms {
  private final NavigableMap<Long, Long> runs = new TreeMap<>();
  private long lastIndex;

  /** Creates the terms of an empty log that continues after this entry. */
  LogTerms(EntryId base) {
    startAfter(base);
  }

  void startAfter(EntryId base) {
    runs.clear();
    runs.put(base.index(), base.term());
    lastIndex = base.index();
  }

  void append(long index, long term) {
    if (runs.lastEntry().getValue() != term) {
      runs.put(index, term);
    }
    lastIndex = index;
  }

  void truncateFrom(long index) {
    runs.tailMap(index, true).clear();
    lastIndex = index - 1;
  }

  EntryId last() {
    return new EntryId(runs.floorEntry(lastIndex).getValue(), lastIndex);
  }
}
