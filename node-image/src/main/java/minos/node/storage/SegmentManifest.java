package minos.node.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import minos.raft.EntryId;

/**
 * The list of a log's segments with the entries that they contain; needed to create the next
 * segment and to remove old ones. It exists only in memory.
 */
final class SegmentManifest {
  /** Headers of the segments in use, in order; never empty. */
  private final Deque<SegmentHeader> headers;

  private final LogTerms terms;

  /** The lowest index that each segment truncates, by the number of the segment. */
  private final NavigableMap<Long, Long> truncations;

  private long batches;

  /**
   * Creates the manifest of a recovered log.
   *
   * @param headers the headers of the segments that were read, in order
   * @param replay their content
   */
  SegmentManifest(List<SegmentHeader> headers, LogRebuilder replay) {
    this.headers = new ArrayDeque<>(headers);
    this.batches = replay.batches();
    this.truncations = replay.truncations();
    this.terms = new LogTerms(replay.base());
    replay.entries().forEach(entry -> terms.append(entry.index(), entry.term()));
  }

  /** The segment that is being written. */
  SegmentHeader newest() {
    return headers.getLast();
  }

  /** The last entry of the log; if the log is empty, the entry before its first. */
  EntryId last() {
    return terms.last();
  }

  TermAndVoteFile.Extent extent() {
    return new TermAndVoteFile.Extent(headers.getFirst().number(), newest().number(), batches);
  }

  /**
   * Creates the record that ends the current batch.
   *
   * @param start offset of the batch in the newest segment
   * @param contentBytes size of its records, without the trailer
   */
  LogRecord endOfBatch(long start, long contentBytes) {
    return LogRecord.batchEnd(newest(), batches + 1, start, start + contentBytes);
  }

  /** Updates this list after a record was appended to the newest segment. */
  void onAppended(LogRecord record) {
    switch (record.kind()) {
      case NO_OP, COMMAND, MEMBERSHIP -> terms.append(record.index(), record.term());
      case CUT -> {
        terms.truncateFrom(record.index());
        truncations.merge(newest().number(), record.index(), Math::min);
      }
      case BATCH_END -> batches++;
      case NOTHING -> {}
    }
  }

  /**
   * Creates the header of the next segment.
   *
   * @param startsOver whether the log is independent of earlier segments
   * @param base the entry before the segment's first entry
   * @param previousChecksum the checksum that its first record depends on
   */
  SegmentHeader next(boolean startsOver, EntryId base, int previousChecksum) {
    SegmentHeader before = newest();
    return new SegmentHeader(
        before.epoch(),
        before.owner(),
        before.number() + 1,
        startsOver,
        base,
        batches,
        previousChecksum,
        0);
  }

  void add(SegmentHeader next) {
    headers.addLast(next);
  }

  /**
   * Removes the segments that contain only entries up to this one.
   *
   * @return the headers of the removed segments, in order
   */
  List<SegmentHeader> forgetCoveredBy(EntryId upTo) {
    long first =
        headers.stream()
            .filter(each -> each.base().index() <= upTo.index() && mayBeFirst(each))
            .mapToLong(SegmentHeader::number)
            .reduce(headers.getFirst().number(), (before, last) -> last);
    return forgetBefore(first);
  }

  /**
   * Removes all segments but the newest, which continues after this entry.
   *
   * @return the headers of the removed segments, in order
   */
  List<SegmentHeader> startOver(EntryId at) {
    terms.startAfter(at);
    return forgetBefore(newest().number());
  }

  private List<SegmentHeader> forgetBefore(long first) {
    List<SegmentHeader> forgotten = new ArrayList<>();
    while (headers.getFirst().number() < first) {
      forgotten.add(headers.removeFirst());
    }
    truncations.headMap(first).clear();
    return forgotten;
  }

  /** A log can begin with a segment only if no later record truncates the entry before it. */
  private boolean mayBeFirst(SegmentHeader segment) {
    long base = segment.base().index();
    return truncations.tailMap(segment.number()).values().stream().allMatch(cut -> cut > base);
  }
}
