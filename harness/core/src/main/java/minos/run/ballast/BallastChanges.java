package minos.run.ballast;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.generate.Seed;
import minos.run.BallastLimits;

/**
 * Generates the writes and deletes of the background load. Keys with an even index are written
 * once, so no overwrite can hide a loss. Odd keys are overwritten and deleted, to trigger
 * compaction.
 */
final class BallastChanges {
  /**
   * One in {@code keys / KEY_GROWTH_SCALE} changes adds a key, so the key count grows as
   * sqrt(changes): 1,400 keys after 10,000 changes. This keeps the final reads short.
   */
  private static final int KEY_GROWTH_SCALE = 100;

  private static final int SMALL_BYTES = 200;
  private static final int MEDIUM_BYTES = 4 << 10;

  /**
   * Only this many keys get large values, since an immature store may write all its data at each
   * snapshot.
   */
  private static final int KEYS_WITH_LARGE_VALUES = 6;

  /** Keeps a long run from filling the disks. Large values stop at half this limit. */
  private static final long TOTAL_BYTES_MAX = 256 << 20;

  private static final int NEW_KEY_ONE_IN_MIN = 4;
  private static final int LARGE_VALUE_ONE_IN = 40;
  private static final int LARGEST_VALUE_ONE_IN = 10;
  private static final int MEDIUM_VALUE_ONE_IN = 8;
  private static final int DELETE_ONE_IN = 6;

  /** The estimated storage for a change, apart from its value. */
  private static final int OVERHEAD_BYTES = 100;

  private final BallastLedger ledger;
  private final int maxValueBytes;
  private final boolean supportsDeletes;

  /** Whether {@link BallastProbe} saw the maximum size corrupted; that size is then sent first. */
  private final boolean suspectsCorruption;

  private Seed seed;
  private long totalBytes;

  BallastChanges(BallastLedger ledger, BallastLimits limits, Seed seed) {
    this.ledger = ledger;
    this.maxValueBytes = limits.valueBytes().orElse(0);
    this.supportsDeletes = limits.supportsDeletes();
    this.suspectsCorruption = limits.suspectsCorruption();
    this.seed = seed;
  }

  boolean hasMore() {
    return totalBytes < TOTAL_BYTES_MAX;
  }

  BallastLedger.Change next() {
    totalBytes += OVERHEAD_BYTES;
    List<BallastLedger.Key> keys = ledger.keys();
    if (suspectsCorruption && !hasAcknowledgedWriteOnceKey(keys)) {
      return write(ledger.addKey(), maxValueBytes, maxValueBytes);
    }
    boolean mayBeLarge = maxValueBytes > MEDIUM_BYTES && totalBytes < TOTAL_BYTES_MAX / 2;
    boolean isLarge = mayBeLarge && oneIn(LARGE_VALUE_ONE_IN);
    boolean addsKey = oneIn(Math.max(NEW_KEY_ONE_IN_MIN, keys.size() / KEY_GROWTH_SCALE));
    Optional<BallastLedger.Key> existingKey =
        addsKey ? Optional.empty() : pickKeyToOverwrite(isLarge);
    if (existingKey.isEmpty()) {
      return writeSmallOrMedium(ledger.addKey());
    }
    BallastLedger.Key key = existingKey.get();
    if (isLarge) {
      int minSize = oneIn(LARGEST_VALUE_ONE_IN) ? maxValueBytes : MEDIUM_BYTES;
      return write(key, minSize, maxValueBytes);
    }
    boolean isDelete = supportsDeletes && oneIn(DELETE_ONE_IN);
    return isDelete ? ledger.beginDelete(key) : writeSmallOrMedium(key);
  }

  private BallastLedger.Change writeSmallOrMedium(BallastLedger.Key key) {
    return write(key, /* minSize= */ 1, oneIn(MEDIUM_VALUE_ONE_IN) ? MEDIUM_BYTES : SMALL_BYTES);
  }

  /**
   * A write of 4 KB for a leader that a partition has cut off. Its outcome will probably be
   * unknown, after which its key must never change, so it uses a new key.
   */
  BallastLedger.Change nextForCutOffLeader() {
    return write(ledger.addKey(), MEDIUM_BYTES, MEDIUM_BYTES);
  }

  private static boolean hasAcknowledgedWriteOnceKey(List<BallastLedger.Key> keys) {
    return IntStream.range(0, keys.size())
        .anyMatch(at -> at % 2 == 0 && keys.get(at).isAcknowledged());
  }

  /**
   * Picks a key to overwrite; skips keys that must not change, for example after a change of
   * unknown outcome.
   */
  private Optional<BallastLedger.Key> pickKeyToOverwrite(boolean isLarge) {
    List<BallastLedger.Key> keys = ledger.keys();
    int oddKeyCount = keys.size() / 2;
    if (oddKeyCount == 0) {
      return Optional.empty();
    }
    int first =
        nextSeed().below(isLarge ? Math.min(oddKeyCount, KEYS_WITH_LARGE_VALUES) : oddKeyCount);
    return IntStream.range(first, oddKeyCount)
        .mapToObj(index -> keys.get(1 + 2 * index))
        .filter(BallastLedger.Key::mayChange)
        .findFirst();
  }

  /** Creates a write with a log-uniform size. */
  private BallastLedger.Change write(BallastLedger.Key key, int minSize, int maxSize) {
    double size = minSize * Math.pow((double) maxSize / minSize, nextSeed().uniform());
    int bytes = (int) Math.min(maxValueBytes, Math.round(size));
    totalBytes += bytes;
    return ledger.beginWrite(key, bytes);
  }

  private boolean oneIn(int draws) {
    return nextSeed().below(draws) == 0;
  }

  private Seed nextSeed() {
    seed = seed.next();
    return seed;
  }
}
