package minos.node.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Payload;

/**
 * Rebuilds the log by replaying segment records. A batch (the records of one fsync) takes effect
 * only when its trailer, the {@code BATCH_END} record, is read.
 */
final class LogRebuilder {
  private static final long NO_TRUNCATION = Long.MAX_VALUE;

  /** The entry just before the first one in {@link #entries}. */
  private EntryId entryBeforeFirst = EntryId.NONE;

  private final List<Entry> entries = new ArrayList<>();
  private final NavigableMap<Long, Long> lowestTruncationBySegment = new TreeMap<>();
  private long segmentNumber;
  private long batchCount;
  private int lastBatchChecksum;

  // The open batch, whose trailer has not been read: what it truncates, and what it then appends.
  private long truncateFrom = NO_TRUNCATION;
  private final List<Entry> appended = new ArrayList<>();
  private int lastRecordChecksum;

  /** Starts the log with this segment, and forgets all earlier ones. */
  void startAt(SegmentHeader first) {
    entryBeforeFirst = first.base();
    entries.clear();
    batchCount = first.priorBatches();
    lastBatchChecksum = first.prevChecksum();
    enterSegment(first);
    discardOpenBatch();
  }

  /** Continues the log with this segment. */
  void enterSegment(SegmentHeader next) {
    segmentNumber = next.number();
  }

  /** Why a segment cannot follow the last one; empty if it can. */
  Optional<String> whyNotContiguous(SegmentHeader next) {
    if (next.priorBatches() == batchCount
        && next.prevChecksum() == lastBatchChecksum
        && next.base().equals(lastCompleteEntry())) {
      return Optional.empty();
    }
    return Optional.of(
        "this segment continues after batch %s and entry %s, but the segment before ends with batch %s and entry %s"
            .formatted(next.priorBatches(), next.base(), batchCount, lastCompleteEntry()));
  }

  /** The last record's checksum, which is chained into the next record's. */
  int lastRecordChecksum() {
    return lastRecordChecksum;
  }

  void discardOpenBatch() {
    truncateFrom = NO_TRUNCATION;
    appended.clear();
    lastRecordChecksum = lastBatchChecksum;
  }

  /**
   * Adds a record to the log.
   *
   * @return the reason if the record is invalid at this position
   */
  Optional<String> applyRecord(
      LogRecord.Kind kind, long term, long index, Payload payload, int checksum) {
    lastRecordChecksum = checksum;
    return switch (kind) {
      case NO_OP -> append(new Entry(new EntryId(term, index), Entry.Kind.NO_OP, payload));
      case COMMAND -> append(new Entry(new EntryId(term, index), Entry.Kind.COMMAND, payload));
      case MEMBERSHIP ->
          append(new Entry(new EntryId(term, index), Entry.Kind.MEMBERSHIP, payload));
      case CUT -> truncate(index);
      case BATCH_END -> endBatch(term); // a trailer's term field holds the batch number
      case NOTHING -> Optional.of("a record of unknown kind");
    };
  }

  private Optional<String> append(Entry entry) {
    EntryId last = lastReadEntry();
    if (entry.index() != last.index() + 1) {
      return Optional.of(
          "entry " + entry.index() + " where " + (last.index() + 1) + " is expected");
    }
    if (entry.term() < last.term()) {
      return Optional.of("an entry of term " + entry.term() + " after one of " + last.term());
    }
    appended.add(entry);
    return Optional.empty();
  }

  private Optional<String> truncate(long index) {
    EntryId last = lastReadEntry();
    if (index <= entryBeforeFirst.index() || index > last.index()) {
      return Optional.of(
          "truncation at index "
              + index
              + " of entries "
              + entryBeforeFirst.index()
              + " to "
              + last.index());
    }
    boolean keepsPartOfOpenBatch = !appended.isEmpty() && index > appended.getFirst().index();
    if (keepsPartOfOpenBatch) {
      appended.subList((int) (index - appended.getFirst().index()), appended.size()).clear();
    } else {
      appended.clear();
      truncateFrom = Math.min(truncateFrom, index);
    }
    return Optional.empty();
  }

  private Optional<String> endBatch(long batchNumber) {
    if (batchNumber != batchCount + 1) {
      return Optional.of("batch " + batchNumber + " where " + (batchCount + 1) + " is expected");
    }
    if (truncateFrom != NO_TRUNCATION) {
      entries.subList(listIndex(truncateFrom), entries.size()).clear();
      lowestTruncationBySegment.merge(segmentNumber, truncateFrom, Math::min);
    }
    entries.addAll(appended);
    batchCount = batchNumber;
    lastBatchChecksum = lastRecordChecksum;
    discardOpenBatch();
    return Optional.empty();
  }

  /** The last entry, including the open batch. */
  private EntryId lastReadEntry() {
    if (!appended.isEmpty()) {
      return appended.getLast().id();
    }
    return truncateFrom == NO_TRUNCATION ? lastCompleteEntry() : idAt(truncateFrom - 1);
  }

  private int listIndex(long index) {
    return (int) (index - entryBeforeFirst.index() - 1);
  }

  private EntryId idAt(long index) {
    return index == entryBeforeFirst.index()
        ? entryBeforeFirst
        : entries.get(listIndex(index)).id();
  }

  EntryId entryBeforeFirst() {
    return entryBeforeFirst;
  }

  /** The last entry, excluding the open batch. */
  EntryId lastCompleteEntry() {
    return entries.isEmpty() ? entryBeforeFirst : entries.getLast().id();
  }

  List<Entry> entries() {
    return entries;
  }

  /** Maps each segment number to the lowest index that the segment truncates. */
  NavigableMap<Long, Long> lowestTruncationBySegment() {
    return lowestTruncationBySegment;
  }

  long batchCount() {
    return batchCount;
  }

  /** The checksum of the last record of the last complete batch. */
  int lastBatchChecksum() {
    return lastBatchChecksum;
  }
}
