package minos.node.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.raft.EntryId;
import minos.raft.NodeId;

/**
 * Reads and repairs the log at startup. Removes a torn write, and sets damaged data aside in
 * quarantine files. The log consists of numbered files (segments). A separate vote file has records
 * called slots. The latest slot holds the term, the vote, and the log's extent: which segments are
 * in use.
 */
record LogRecovery(
    Disk disk, DurableLog.Settings settings, Consumer<String> logger, LogSegments segments) {
  /** Name of the log's only file before version 0.2. */
  private static final String LEGACY_FILE = "raft.log";

  private static final int CHUNK_BYTES = 1 << 20;

  /**
   * The recovered log.
   *
   * @param headers the headers of the segments in use, in order; never empty
   * @param file the last segment
   * @param endOffset the offset of the next batch in that file
   */
  record RecoveredLog(
      TermAndVoteFile voteFile,
      LogRebuilder rebuilder,
      List<SegmentHeader> headers,
      Disk.File file,
      long endOffset) {}

  RecoveredLog recover() throws IOException {
    if (disk.names().contains(LEGACY_FILE)) {
      throw new IOException(
          LEGACY_FILE
              + ": log of an older version, which this version cannot read; run the older version,"
              + " or move the file away to start with an empty log");
    }
    disk.delete(LogSegments.SPARE_FILE);
    disk.delete(LogSegments.TEMP_FILE);
    TermAndVoteFile voteFile = openOrCreateVoteFile();
    SortedMap<Long, String> segmentNames = segments.namesByNumber();
    segments.setNextNumber(segmentNames.isEmpty() ? 1 : segmentNames.lastKey() + 1);
    dropObsoleteSegments(segmentNames, voteFile);
    return segmentNames.isEmpty() ? startEmpty(voteFile) : readAndRepair(voteFile, segmentNames);
  }

  private TermAndVoteFile openOrCreateVoteFile() throws IOException {
    TermAndVoteFile voteFile;
    if (disk.names().contains(TermAndVoteFile.FILE)) {
      voteFile = TermAndVoteFile.open(disk, logger);
    } else if (segments.namesByNumber().isEmpty()) {
      voteFile = TermAndVoteFile.create(disk, settings.owner(), settings.folderId());
    } else {
      throw new LogCorruptedException(
          TermAndVoteFile.FILE, /* offset= */ 0, "the file is missing, but there is a log");
    }
    NodeId owner = voteFile.latestSlot().owner();
    if (!owner.equals(settings.owner())) {
      voteFile.close();
      throw new IOException(
          TermAndVoteFile.FILE + ": belongs to server " + owner + ", not to " + settings.owner());
    }
    return voteFile;
  }

  private RecoveredLog startEmpty(TermAndVoteFile voteFile) throws IOException {
    TermAndVoteFile.Slot slot = voteFile.latestSlot();
    boolean hadSegments = slot.extent().lastSegment() > 0;
    if (hadSegments) {
      throw new LogCorruptedException(
          LogSegments.fileName(slot.extent().lastSegment()),
          /* offset= */ 0,
          "the file is missing, like all other segments");
    }
    return createFirstSegment(voteFile, firstHeader(slot));
  }

  private static SegmentHeader firstHeader(TermAndVoteFile.Slot slot) {
    int checksumSeed = (int) slot.folderId(); // no earlier record to chain from
    return new SegmentHeader(
        slot.folderId(),
        slot.owner(),
        /* number= */ 1,
        /* resetsLog= */ true,
        EntryId.NONE,
        /* priorBatches= */ 0,
        checksumSeed,
        /* fileBytes= */ 0);
  }

  private RecoveredLog createFirstSegment(TermAndVoteFile voteFile, SegmentHeader header)
      throws IOException {
    Optional<String> spaceError = segments.preallocate(/* betweenChunks= */ () -> {});
    if (spaceError.isPresent()) {
      throw new IOException(LogSegments.SPARE_FILE + ": " + spaceError.get());
    }
    LogRebuilder rebuilder = new LogRebuilder();
    rebuilder.startAt(header);
    Disk.File file = segments.createSegment(header, /* requiredBytes= */ 0);
    return new RecoveredLog(voteFile, rebuilder, List.of(header), file, SegmentHeader.BYTES);
  }

  /**
   * Removes the obsolete segments that a crash left behind: those before the recorded first
   * segment, and those before a segment that resets the log.
   */
  private void dropObsoleteSegments(SortedMap<Long, String> segmentNames, TermAndVoteFile voteFile)
      throws IOException {
    TermAndVoteFile.Slot slot = voteFile.latestSlot();
    long firstInUse = slot.extent().firstSegment();
    for (var segment : segmentNames.tailMap(firstInUse + 1).entrySet()) {
      Optional<SegmentHeader> header = readHeader(segment.getKey(), segment.getValue());
      if (header.isPresent() && header.get().resetsLog()) {
        firstInUse = segment.getKey();
        TermAndVoteFile.Extent extent =
            new TermAndVoteFile.Extent(firstInUse, firstInUse, header.get().priorBatches());
        voteFile.write(slot.next(slot.termAndVote(), extent));
      }
    }
    while (!segmentNames.isEmpty() && segmentNames.firstKey() < firstInUse) {
      segments.remove(segmentNames.firstKey());
      segmentNames.remove(segmentNames.firstKey());
    }
  }

  private Optional<SegmentHeader> readHeader(long number, String name) throws IOException {
    try (Disk.File file = disk.open(name)) {
      return SegmentHeader.read(name, file).filter(header -> header.number() == number);
    }
  }

  private RecoveredLog readAndRepair(TermAndVoteFile voteFile, SortedMap<Long, String> segmentNames)
      throws IOException {
    LogReader.ScanResult scan =
        new LogReader(disk, voteFile.latestSlot(), settings.rules()).read(segmentNames);
    if (scan.damage().isPresent()) {
      if (settings.rules().endsBeforeBadRecord(/* maybeAcked= */ true)) {
        discardDamage(scan, segmentNames); // only a planted bug does this
      } else {
        quarantineDamage(scan, segmentNames, voteFile);
      }
    } else if (scan.hasBytesAfterIntactPart()) {
      clearTornTail(scan);
    }
    if (scan.headers().isEmpty()) {
      return createFirstSegment(voteFile, firstHeader(voteFile.latestSlot()));
    }
    long lastSegment = scan.headers().getLast().number();
    segments.setNextNumber(lastSegment + 1);
    Disk.File file = disk.open(LogSegments.fileName(lastSegment));
    // Raft treats recovered entries as durable, but after a kill they may be only in the page
    // cache.
    file.fsync();
    disk.fsyncFolder();
    return new RecoveredLog(voteFile, scan.rebuilder(), scan.headers(), file, scan.intactEnd());
  }

  private void quarantineDamage(
      LogReader.ScanResult scan, SortedMap<Long, String> segmentNames, TermAndVoteFile voteFile)
      throws IOException {
    LogCorruptedException damage = scan.damage().orElseThrow();
    boolean isLogStartKnown =
        !scan.headers().isEmpty() || voteFile.latestSlot().extent().firstSegment() == 1;
    if (!settings.hasPeers() || !isLogStartKnown) {
      throw damage;
    }
    String prefix = quarantine(scan, segmentNames, voteFile);
    logger.accept(
        damage.description()
            + "; renamed to "
            + prefix
            + "*; entries after "
            + scan.rebuilder().lastCompleteEntry().index()
            + " may be lost, so this server does not vote or lead until it has received them from"
            + " a leader of a later term");
  }

  private void discardDamage(LogReader.ScanResult scan, SortedMap<Long, String> segmentNames)
      throws IOException {
    long lastSegment = scan.lastReadableSegment();
    for (String name : segmentNames.tailMap(lastSegment + 1).values()) {
      disk.delete(name);
    }
    if (lastSegment > 0) {
      zeroRange(LogSegments.fileName(lastSegment), scan.intactEnd(), scan.nonZeroEnd());
    }
  }

  private void clearTornTail(LogReader.ScanResult scan) throws IOException {
    String name = LogSegments.fileName(scan.headers().getLast().number());
    logger.accept(
        "%s: removed an unfinished write from offset %s to %s, which was never acknowledged"
            .formatted(name, scan.intactEnd(), scan.nonZeroEnd()));
    if (settings.rules().clearsTornWrites()) {
      zeroRange(name, scan.intactEnd(), scan.nonZeroEnd());
    }
  }

  /**
   * Moves the damaged part of a log aside, so that the server can continue with the rest. The lost
   * entries may have been acknowledged, so this first writes a damage marker, which holds the
   * current term, to the {@link TermAndVoteFile}. The marker keeps the server from voting until it
   * has these entries again; see {@link minos.raft.StorageRules#mayVoteWith}. This also increments
   * the term. That deposes the current leader, which might still count on this server's copy of
   * those entries.
   *
   * <p>If power fails midway, the next start finds the damage again or treats it as a torn write.
   * The marker survives either way.
   *
   * @return the prefix of the new names of the damaged files
   */
  private String quarantine(
      LogReader.ScanResult scanResult,
      SortedMap<Long, String> segmentNames,
      TermAndVoteFile voteFile)
      throws IOException {
    long lastReadableSegment = scanResult.lastReadableSegment();
    long firstSegment = voteFile.latestSlot().extent().firstSegment();
    var intactLog =
        new TermAndVoteFile.Extent(
            firstSegment, lastReadableSegment, scanResult.rebuilder().batchCount());
    String prefix = voteFile.recordDamage(intactLog);
    for (String name : segmentNames.tailMap(lastReadableSegment + 1).reversed().values()) {
      disk.rename(name, prefix + name);
      disk.fsyncFolder();
    }
    if (lastReadableSegment > 0 && scanResult.hasBytesAfterIntactPart()) {
      String name = LogSegments.fileName(lastReadableSegment);
      copy(name, prefix + name);
      zeroRange(name, scanResult.intactEnd(), scanResult.nonZeroEnd());
    }
    return prefix;
  }

  private void copy(String from, String to) throws IOException {
    try (Disk.File source = disk.open(from);
        Disk.File target = disk.open(to)) {
      for (long at = 0; at < source.size(); at += CHUNK_BYTES) {
        target.write(at, source.read(at, (int) Math.min(CHUNK_BYTES, source.size() - at)));
      }
      target.fsync();
    }
    disk.fsyncFolder();
  }

  /** Overwrites a part of a segment with zeros, durably. */
  private void zeroRange(String name, long from, long to) throws IOException {
    try (Disk.File file = disk.open(name)) {
      for (long at = from; at < to; at += CHUNK_BYTES) {
        file.write(at, new byte[(int) Math.min(CHUNK_BYTES, to - at)]);
      }
      file.fsync();
    }
  }
}
