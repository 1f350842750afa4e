package minos.node.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import minos.disk.Disk;
import minos.raft.StorageRules;

/** Reads the segments (files) of a log up to the first damage. */
final class LogReader {
  private static final long FILE_START = 0;

  private final Disk disk;
  private final TermAndVoteFile.Slot slot;
  private final StorageRules rules;
  private final LogRebuilder rebuilder = new LogRebuilder();
  private final List<SegmentHeader> headers = new ArrayList<>();
  private long intactEnd;
  private long nonZeroEnd;

  /**
   * Creates a reader.
   *
   * @param slot the content of the term-and-vote file, whose extent says which segments and how
   *     many batches (one per fsync) must exist
   */
  LogReader(Disk disk, TermAndVoteFile.Slot slot, StorageRules rules) {
    this.disk = disk;
    this.slot = slot;
    this.rules = rules;
  }

  /**
   * The readable part of the log, and the damage after it.
   *
   * @param headers the headers of the fully or partly intact segments, in order
   * @param intactEnd the end offset of the last segment's intact part
   * @param nonZeroEnd the offset after that segment's last non-zero byte
   * @param damage the corruption that ended the scan, if any; unlike a torn write, it may have hit
   *     acknowledged entries
   */
  record ScanResult(
      LogRebuilder rebuilder,
      List<SegmentHeader> headers,
      long intactEnd,
      long nonZeroEnd,
      Optional<LogCorruptedException> damage) {

    /** The number of the last fully or partly intact segment; 0 if there is none. */
    long lastReadableSegment() {
      return headers.isEmpty() ? 0 : headers.getLast().number();
    }

    boolean hasBytesAfterIntactPart() {
      return nonZeroEnd > intactEnd;
    }
  }

  /**
   * Reads the segments in order, up to the first damage.
   *
   * @param segmentNames the file names of the segments, by number
   */
  ScanResult read(SortedMap<Long, String> segmentNames) throws IOException {
    try {
      for (long number = slot.extent().firstSegment(); number <= segmentNames.lastKey(); number++) {
        readSegment(number, LogSegments.fileName(number), segmentNames);
      }
      checkNothingIsMissing(segmentNames);
      return new ScanResult(rebuilder, headers, intactEnd, nonZeroEnd, Optional.empty());
    } catch (LogCorruptedException e) {
      rebuilder.discardOpenBatch();
      return new ScanResult(rebuilder, headers, intactEnd, nonZeroEnd, Optional.of(e));
    }
  }

  private void readSegment(long number, String name, SortedMap<Long, String> segmentNames)
      throws IOException {
    if (!segmentNames.containsKey(number)) {
      throw new LogCorruptedException(
          name, FILE_START, "the file is missing, but a later one exists");
    }
    try (Disk.File file = disk.open(name)) {
      SegmentHeader header = readHeader(file, number, name);
      startOrContinueLogWith(header, name);
      headers.add(header);
      SegmentReader reader = new SegmentReader(name, file, header, rebuilder, rules);
      try {
        nonZeroEnd = reader.scanAndFindNonZeroEnd();
        checkLength(name, header, file.size());
      } catch (LogCorruptedException e) {
        nonZeroEnd = Math.max(file.size(), header.fileBytes());
        throw e;
      } finally {
        intactEnd = reader.intactEnd();
      }
    }
    boolean endsWithTornWrite = nonZeroEnd > intactEnd;
    if (endsWithTornWrite && number < segmentNames.lastKey()) {
      throw new LogCorruptedException(
          name, intactEnd, "incomplete batch that is not at the end of the log");
    }
  }

  /**
   * Checks that a segment has its full length. Power failures never shorten a segment, so a short
   * file is damage, not a torn write.
   */
  private void checkLength(String name, SegmentHeader header, long bytes)
      throws LogCorruptedException {
    if (bytes < header.fileBytes()) {
      throw new LogCorruptedException(
          name, bytes, "the file has " + bytes + " bytes, but once had " + header.fileBytes());
    }
  }

  private SegmentHeader readHeader(Disk.File file, long number, String name) throws IOException {
    SegmentHeader header =
        SegmentHeader.read(name, file)
            .orElseThrow(() -> new LogCorruptedException(name, FILE_START, "damaged header"));
    if (header.number() != number || header.folderId() != slot.folderId()) {
      throw new LogCorruptedException(
          name, FILE_START, "the file belongs to another server or to another part of the log");
    }
    return header;
  }

  private void startOrContinueLogWith(SegmentHeader header, String name)
      throws LogCorruptedException {
    if (headers.isEmpty()) {
      rebuilder.startAt(header);
      return;
    }
    Optional<String> mismatch = rebuilder.whyNotContiguous(header);
    if (mismatch.isPresent()) {
      throw new LogCorruptedException(name, FILE_START, mismatch.get());
    }
    rebuilder.enterSegment(header);
  }

  private void checkNothingIsMissing(SortedMap<Long, String> segmentNames)
      throws LogCorruptedException {
    if (segmentNames.lastKey() < slot.extent().lastSegment()) {
      throw new LogCorruptedException(
          LogSegments.fileName(slot.extent().lastSegment()), FILE_START, "the file is missing");
    }
    if (rebuilder.batchCount() < slot.extent().batchCount()) {
      throw new LogCorruptedException(
          LogSegments.fileName(segmentNames.lastKey()),
          intactEnd,
          "the log ends with batch %s, but batch %s was already fsynced"
              .formatted(rebuilder.batchCount(), slot.extent().batchCount()));
    }
  }
}
