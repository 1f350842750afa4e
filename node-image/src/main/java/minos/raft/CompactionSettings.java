package minos.raft;

/**
 * When a server takes a snapshot, and how much of the log before the snapshot it keeps (Raft paper
 * §7). An entry's size is its payload plus 32 bytes.
 *
 * @param thresholdBytes a snapshot is taken once this many bytes have been applied since the last
 *     one. If the last snapshot is larger, its size is the threshold, so that snapshots do not
 *     dominate the work (dissertation §5.1.2)
 * @param retainedBytes how much of the log before a snapshot is kept, so that slightly lagging
 *     followers need no snapshot
 * @param chunkBytes size of each snapshot chunk sent to a follower
 */
public record CompactionSettings(long thresholdBytes, long retainedBytes, int chunkBytes) {
  public static final CompactionSettings DEFAULT =
      new CompactionSettings(
          /* thresholdBytes= */ 64L << 20,
          /* retainedBytes= */ 16L << 20,
          /* chunkBytes= */ 256 << 10);

  public CompactionSettings {
    if (thresholdBytes < 1 || retainedBytes < 0 || chunkBytes < 1) {
      throw new IllegalArgumentException(
          "compaction after %d bytes, tail of %d, chunks of %d"
              .formatted(thresholdBytes, retainedBytes, chunkBytes));
    }
  }
}
