package minos.raft;

/**
 * When a server takes a snapshot, and how much of the log before the snapshot it keeps (§7). An
 * entry's size is its payload plus 32 bytes.
 *
 * @param thresholdBytes take a snapshot once newly applied bytes reach max(thresholdBytes, last
 *     snapshot's size), so that snapshots do not dominate the work (dissertation §5.1.2)
 * @param retainedBytes log to keep before a snapshot, so that slightly lagging followers need no
 *     snapshot
 * @param chunkBytes size of each snapshot chunk sent to a follower
 */
public record CompactionSettings(long thresholdBytes, long retainedBytes, int chunkBytes) {
  public static final CompactionSettings DEFAULT =
      new CompactionSettings(64L << 20, 16L << 20, 1 << 18);

  public CompactionSettings {
    if (thresholdBytes < 1 || retainedBytes < 0 || chunkBytes < 1) {
      throw new IllegalArgumentException(
          "compaction after %d bytes, tail of %d, chunks of %d"
              .formatted(thresholdBytes, retainedBytes, chunkBytes));
    }
  }
}
