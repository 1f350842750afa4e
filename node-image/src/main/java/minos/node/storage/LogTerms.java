package minos.node.storage;

import java.util.NavigableMap;
import java.util.TreeMap;
import minos.raft.EntryId;

/** The terms of all log entries, run-length encoded as a map from first index to term. */
final class LogTerms {
  private final NavigableMap<Long, Long> termByFirstIndex = new TreeMap<>();
  private long lastIndex;

  /** Starts with an empty log whose first entry will follow {@code base}. */
  LogTerms(EntryId base) {
    startAfter(base);
  }

  void startAfter(EntryId base) {
    termByFirstIndex.clear();
    termByFirstIndex.put(base.index(), base.term());
    lastIndex = base.index();
  }

  void append(long index, long term) {
    if (termByFirstIndex.lastEntry().getValue() != term) {
      termByFirstIndex.put(index, term);
    }
    lastIndex = index;
  }

  void truncateFrom(long index) {
    termByFirstIndex.tailMap(index, /* inclusive= */ true).clear();
    lastIndex = index - 1;
  }

  EntryId last() {
    return new EntryId(termByFirstIndex.floorEntry(lastIndex).getValue(), lastIndex);
  }
}
