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
 * Reads the log when a server starts, and repairs it: removes an unfinished write, and moves a
 * damaged part to other files.
 */
record LogRecovery(
    Disk disk, DurableLog.Settings settings, Consumer<String> notice, LogSegments segments) {
  /** Name of the log's only file before version 0.2. */
  private static final String OLD_FILE = "raft.log";

  /**
   * The recovered log.
   *
   * @param headers the headers of the segments in use, in order; never empty
   * @param file the last segment
   * @param end the offset of the next batch in that file
   */
  record Found(
      TermAndVoteFile ballots,
      LogRebuilder replay,
      List<SegmentHeader> headers,
      Disk.File file,
      long end) {}

  Found recover() throws IOException {
    if (disk.names().contains(OLD_FILE)) {
      throw new IOException(
          OLD_FILE
              + ": log of an older version, which this version cannot read; run the older version,"
              + " or move the file away to start with an empty log");
    }
    disk.delete(LogSegments.SPARE);
    disk.delete(LogSegments.TEMP_FILE);
    TermAndVoteFile ballots = ballots();
    SortedMap<Long, String> names = segments.list();
    segments.setNextNumber(names.isEmpty() ? 1 : names.lastKey() + 1);
    if (names.isEmpty()) {
      return startEmpty(ballots);
    }
    dropObsoleteSegments(names, ballots);
    return read(ballots, names);
  }

  private TermAndVoteFile ballots() throws IOException {
    TermAndVoteFile ballots;
    if (disk.names().contains(TermAndVoteFile.FILE)) {
      ballots = TermAndVoteFile.open(disk, notice);
    } else if (segments.list().isEmpty()) {
      ballots = TermAndVoteFile.create(disk, settings.owner(), settings.epoch());
    } else {
      throw new LogCorruptedException(
          TermAndVoteFile.FILE, 0, "the file is missing, but there is a log");
    }
    NodeId owner = ballots.latest().owner();
    if (!owner.equals(settings.owner())) {
      ballots.close();
      throw new IOException(
          TermAndVoteFile.FILE + ": belongs to server " + owner + ", not to " + settings.owner());
    }
    return ballots;
  }

  private Found startEmpty(TermAndVoteFile ballots) throws IOException {
    TermAndVoteFile.Slot slot = ballots.latest();
    if (slot.extent().newest() > 0) {
      throw new LogCorruptedException(
          LogSegments.name(slot.extent().newest()),
          0,
          "the file is missing, like all other segments");
    }
    return createFirstSegment(ballots, firstHeader(slot));
  }

  private static SegmentHeader firstHeader(TermAndVoteFile.Slot slot) {
    return new SegmentHeader(
        slot.epoch(), slot.owner(), 1, true, EntryId.NONE, 0, (int) slot.epoch(), 0);
  }

  private Found createFirstSegment(TermAndVoteFile ballots, SegmentHeader header)
      throws IOException {
    Optional<String> noSpace = segments.preallocate(() -> {});
    if (noSpace.isPresent()) {
      throw new IOException(LogSegments.SPARE + ": " + noSpace.get());
    }
    LogRebuilder replay = new LogRebuilder();
    replay.startAt(header);
    Disk.File file = segments.createSegment(header, 0);
    return new Found(ballots, replay, List.of(header), file, SegmentHeader.BYTES);
  }

  /** Removes segments that are no longer in use, left over from a crash. */
  private void dropObsoleteSegments(SortedMap<Long, String> names, TermAndVoteFile ballots)
      throws IOException {
    TermAndVoteFile.Slot slot = ballots.latest();
    long oldest = slot.extent().oldest();
    for (var each : names.tailMap(oldest + 1).entrySet()) {
      Optional<SegmentHeader> header =
          header(each.getKey(), each.getValue()).filter(SegmentHeader::startsOver);
      if (header.isPresent()) {
        oldest = each.getKey();
        TermAndVoteFile.Extent extent =
            new TermAndVoteFile.Extent(oldest, oldest, header.get().batches());
        ballots.write(slot.next(slot.ballot(), extent));
      }
    }
    while (!names.isEmpty() && names.firstKey() < oldest) {
      segments.drop(names.firstKey());
      names.remove(names.firstKey());
    }
  }

  private Optional<SegmentHeader> header(long number, String name) throws IOException {
    try (Disk.File file = disk.open(name)) {
      return SegmentHeader.read(name, file).filter(header -> header.number() == number);
    }
  }

  private Found read(TermAndVoteFile ballots, SortedMap<Long, String> names) throws IOException {
    LogReader.Outcome read = new LogReader(disk, ballots.latest(), settings.rules()).read(names);
    DamagedLogQuarantine quarantine = new DamagedLogQuarantine(disk, ballots);
    if (read.damage().isPresent()) {
      if (settings.rules().endsBeforeBadRecord(true)) {
        discardDamage(read, names, quarantine);
      } else {
        quarantineDamage(read, names, ballots, quarantine);
      }
    } else if (read.dirtyEnd() > read.goodEnd()) {
      clearTornTail(read, quarantine);
    }
    if (read.headers().isEmpty()) {
      return createFirstSegment(ballots, firstHeader(ballots.latest()));
    }
    long last = read.headers().getLast().number();
    segments.setNextNumber(last + 1);
    Disk.File file = disk.open(LogSegments.name(last));
    // After a kill, some writes may be only in the operating system's cache, but the core counts
    // everything that it finds here as durable.
    file.fsync();
    disk.fsyncFolder();
    return new Found(ballots, read.replay(), read.headers(), file, read.goodEnd());
  }

  private void quarantineDamage(
      LogReader.Outcome read,
      SortedMap<Long, String> names,
      TermAndVoteFile ballots,
      DamagedLogQuarantine quarantine)
      throws IOException {
    LogCorruptedException why = read.damage().orElseThrow();
    boolean knowsWhereToBegin =
        !read.headers().isEmpty() || ballots.latest().extent().oldest() == 1;
    if (!settings.hasPeers() || !knowsWhereToBegin) {
      throw why;
    }
    String prefix = quarantine.quarantine(read, names);
    notice.accept(
        why.description()
            + "; renamed to "
            + prefix
            + "*; entries after "
            + read.replay().last().index()
            + " may be lost, so this server does not vote or lead until it has received them from"
            + " a leader of a later term");
  }

  private void discardDamage(
      LogReader.Outcome read, SortedMap<Long, String> names, DamagedLogQuarantine quarantine)
      throws IOException {
    long last = read.headers().isEmpty() ? 0 : read.headers().getLast().number();
    for (String name : names.tailMap(last + 1).values()) {
      disk.delete(name);
    }
    if (last > 0) {
      quarantine.zeroRange(LogSegments.name(last), read.goodEnd(), read.dirtyEnd());
    }
  }

  private void clearTornTail(LogReader.Outcome read, DamagedLogQuarantine quarantine)
      throws IOException {
    String name = LogSegments.name(read.headers().getLast().number());
    notice.accept(
        "%s: removed an unfinished write from offset %s to %s, which was never acknowledged"
            .formatted(name, read.goodEnd(), read.dirtyEnd()));
    if (settings.rules().clearsTornWrites()) {
      quarantine.zeroRange(name, read.goodEnd(), read.dirtyEnd());
    }
  }
}
