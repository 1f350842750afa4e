package minos.node.storage;

import java.io.IOException;
import java.util.SortedMap;
import minos.disk.Disk;

/**
 * Moves the damaged part of a log aside, so that the server can continue with the rest. The lost
 * entries may have been acknowledged, so this class first writes a damage marker, which holds the
 * current term, to the {@link TermAndVoteFile}. The marker keeps the server from voting until it
 * has these entries again; see {@link minos.raft.StorageRules#mayVoteWith}. This class also
 * increments the term. That deposes the current leader, which might still count on this server's
 * copy of those entries.
 *
 * <p>If power fails midway, the next start finds the damage again or treats it as a torn write. The
 * marker survives either way.
 */
record DamagedLogQuarantine(Disk disk, TermAndVoteFile voteFile) {
  private static final int CHUNK_BYTES = 1 << 20;

  /**
   * Quarantines everything after the intact part of the log.
   *
   * @return the prefix of the new names of the damaged files
   */
  String quarantine(LogReader.ScanResult scanResult, SortedMap<Long, String> segmentNames)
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
  void zeroRange(String name, long from, long to) throws IOException {
    try (Disk.File file = disk.open(name)) {
      for (long at = from; at < to; at += CHUNK_BYTES) {
        file.write(at, new byte[(int) Math.min(CHUNK_BYTES, to - at)]);
      }
      file.fsync();
    }
  }
}
