package minos.node.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import minos.disk.Disk;
import minos.raft.StorageRules;

/** Reads the segments of a log up to the first damage. */
final class LogReader {
  private final Disk disk;
  private final TermAndVoteFile.Slot slot;
  private final StorageRules rules;
  private final LogRebuilder replay = new LogRebuilder();
  private final List<SegmentHeader> headers = new ArrayList<>();
  private long goodEnd;
  private long dirtyEnd;

  /**
   * Creates a reader.
   *
   * @param slot says which segments and batches must exist
   */
  LogReader(Disk disk, TermAndVoteFile.Slot slot, StorageRules rules) {
    this.disk = disk;
    this.slot = slot;
    this.rules = rules;
  }

  /**
   * The readable part of the log, and the damage after it.
   *
   * @param headers the headers of the segments that are at least partly intact, in order
   * @param goodEnd the offset at which the intact part of the last segment ends
   * @param dirtyEnd the offset after that segment's last non-zero byte
   * @param damage the corruption that lost acknowledged entries, if any; it lies after {@code
   *     goodEnd}, or in the next segment
   */
  record Outcome(
      LogRebuilder replay,
      List<SegmentHeader> headers,
      long goodEnd,
      long dirtyEnd,
      Optional<LogCorruptedException> damage) {}

  /**
   * Reads the segments in order, up to the first damage.
   *
   * @param segmentNames the file names of the segments, by number
   */
  Outcome read(SortedMap<Long, String> segmentNames) throws IOException {
    try {
      for (long number = slot.extent().oldest(); number <= segmentNames.lastKey(); number++) {
        readSegment(number, LogSegments.fileName(number), segmentNames);
      }
      checkNothingIsMissing(segmentNames);
      return new Outcome(replay, headers, goodEnd, dirtyEnd, Optional.empty());
    } catch (LogCorruptedException e) {
      replay.discardOpenBatch();
      return new Outcome(replay, headers, goodEnd, dirtyEnd, Optional.of(e));
    }
  }

  private void readSegment(long number, String name, SortedMap<Long, String> segmentNames)
      throws IOException {
    if (!segmentNames.containsKey(number)) {
      throw new LogCorruptedException(name, 0, "the file is missing, but a later one exists");
    }
    try (Disk.File file = disk.open(name)) {
      SegmentHeader header = linkSegment(readHeader(file, number, name), name);
      headers.add(header);
      SegmentReader reader = new SegmentReader(name, file, header, replay, rules);
      try {
        dirtyEnd = reader.scan();
        checkLength(name, header, file.size());
      } catch (LogCorruptedException e) {
        dirtyEnd = Math.max(file.size(), header.fileBytes());
        throw e;
      } finally {
        goodEnd = reader.goodEnd();
      }
    }
    if (dirtyEnd > goodEnd && number < segmentNames.lastKey()) {
      throw new LogCorruptedException(
          name, goodEnd, "incomplete batch that is not at the end of the log");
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
            .orElseThrow(() -> new LogCorruptedException(name, 0, "damaged header"));
    if (header.number() != number || header.epoch() != slot.epoch()) {
      throw new LogCorruptedException(
          name, 0, "the file belongs to another server or to another part of the log");
    }
    return header;
  }

  private SegmentHeader linkSegment(SegmentHeader header, String name)
      throws LogCorruptedException {
    if (headers.isEmpty()) {
      replay.startAt(header);
      return header;
    }
    Optional<String> mismatch = replay.whyNotContiguous(header);
    if (mismatch.isPresent()) {
      throw new LogCorruptedException(name, 0, mismatch.get());
    }
    replay.enterSegment(header);
    return header;
  }

  private void checkNothingIsMissing(SortedMap<Long, String> segmentNames)
      throws LogCorruptedException {
    if (segmentNames.lastKey() < slot.extent().newest()) {
      throw new LogCorruptedException(
          LogSegments.fileName(slot.extent().newest()), 0, "the file is missing");
    }
    if (replay.batchCount() < slot.extent().batches()) {
      throw new LogCorruptedException(
          LogSegments.fileName(segmentNames.lastKey()),
          goodEnd,
          "the log ends with batch %s, but batch %s was already fsynced"
              .formatted(replay.batchCount(), slot.extent().batches()));
    }
  }
}
