package minos.node.storage;

import java.util.NavigableMap;
import java.util.TreeMap;
import minos.raft.EntryId;

/** The terms of all log entries, run-length encoded as a map from first index to term. */
final class LogTerms {
  private final NavigableMap<Long, Long> runs = new TreeMap<>();
  private long lastIndex;

  /** Starts with an empty log whose first entry will follow {@code base}. */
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
