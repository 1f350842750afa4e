package minos.node.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.raft.EntryId;

/**
 * An in-memory list of a log's segments and their entry ranges. Used to create the next segment and
 * to remove old ones. The base of a segment, or of the log, is the entry before its first entry.
 */
final class SegmentManifest {
  /** Headers of the segments in use, in order; never empty. */
  private final Deque<SegmentHeader> headers;

  private final LogTerms terms;

  /** By segment number, the lowest index from which one of its records truncates the log. */
  private final NavigableMap<Long, Long> lowestTruncationBySegment;

  private long batchCount;

  /**
   * Creates the manifest of a recovered log.
   *
   * @param headers the headers of the segments that were read, in order
   * @param rebuilder has replayed the records of those segments
   */
  SegmentManifest(List<SegmentHeader> headers, LogRebuilder rebuilder) {
    this.headers = new ArrayDeque<>(headers);
    this.batchCount = rebuilder.batchCount();
    this.lowestTruncationBySegment = rebuilder.lowestTruncationBySegment();
    this.terms = new LogTerms(rebuilder.entryBeforeFirst());
    rebuilder.entries().forEach(entry -> terms.append(entry.index(), entry.term()));
  }

  /** The segment that is being written. */
  SegmentHeader newest() {
    return headers.getLast();
  }

  /** The last entry of the log; if the log is empty, its base entry. */
  EntryId lastEntry() {
    return terms.last();
  }

  TermAndVoteFile.Extent extent() {
    return new TermAndVoteFile.Extent(headers.getFirst().number(), newest().number(), batchCount);
  }

  /**
   * Creates the record that ends the current batch. A batch is the records that one fsync makes
   * durable.
   *
   * @param start offset of the batch in the newest segment
   * @param contentBytes size of its records, without the trailer
   */
  LogRecord batchTrailer(long start, long contentBytes) {
    return LogRecord.batchEnd(newest(), batchCount + 1, start, start + contentBytes);
  }

  /** Updates this list after a record was appended to the newest segment. */
  void onAppended(LogRecord record) {
    switch (record.kind()) {
      case NO_OP, COMMAND, MEMBERSHIP -> terms.append(record.index(), record.term());
      case CUT -> {
        terms.truncateFrom(record.index());
        lowestTruncationBySegment.merge(newest().number(), record.index(), Math::min);
      }
      case BATCH_END -> batchCount++;
      case NOTHING -> {}
    }
  }

  /**
   * Creates the header of the next segment.
   *
   * @param resetsLog whether it makes all earlier segments obsolete
   * @param previousChecksum the checksum chained into its first record
   */
  SegmentHeader nextHeader(boolean resetsLog, EntryId base, int previousChecksum) {
    SegmentHeader before = newest();
    return new SegmentHeader(
        before.folderId(),
        before.owner(),
        before.number() + 1,
        resetsLog,
        base,
        batchCount,
        previousChecksum,
        /* fileBytes= */ 0); // set when the file is created
  }

  void add(SegmentHeader next) {
    headers.addLast(next);
  }

  /**
   * Removes the segments that end at or before {@code upTo}.
   *
   * @return their headers, in order
   */
  List<SegmentHeader> removeCoveredBy(EntryId upTo) {
    long firstKept = headers.getFirst().number();
    for (SegmentHeader header : headers) {
      boolean areEarlierSegmentsCovered = header.base().index() <= upTo.index();
      if (areEarlierSegmentsCovered && canStartLog(header)) {
        firstKept = header.number();
      }
    }
    return removeBefore(firstKept);
  }

  /**
   * Removes all segments but the newest, which starts after the given entry.
   *
   * @return the removed headers, in order
   */
  List<SegmentHeader> resetTo(EntryId newBase) {
    terms.startAfter(newBase);
    return removeBefore(newest().number());
  }

  private List<SegmentHeader> removeBefore(long firstKept) {
    List<SegmentHeader> removed = new ArrayList<>();
    while (headers.getFirst().number() < firstKept) {
      removed.add(headers.removeFirst());
    }
    lowestTruncationBySegment.headMap(firstKept).clear();
    return removed;
  }

  /** A segment can become the first one only if no later record truncates its base entry. */
  private boolean canStartLog(SegmentHeader segment) {
    long baseIndex = segment.base().index();
    return lowestTruncationBySegment.tailMap(segment.number()).values().stream()
        .allMatch(truncatedFrom -> truncatedFrom > baseIndex);
  }

  /** The terms of all log entries, run-length encoded as a map from first index to term. */
  static final class LogTerms {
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
}
