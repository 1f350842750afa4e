package minos.run.ballast;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.generate.Seed;
import minos.run.BallastLimits;

/**
 * Draws the changes of ballast. Keys with an even number are written once, so that no later write
 * hides their loss; the others are overwritten and deleted, which gives a store something to
 * compact.
 */
final class BallastChanges {
  /**
   * The keys grow with the root of the changes: 1,400 after 10,000. All must be read in the end.
   */
  private static final int KEYS_BEFORE_SLOWING = 100;

  private static final int SMALL_BYTES = 200;
  private static final int MEDIUM_BYTES = 4 << 10;

  /**
   * Only so many keys get larger values, since a young store may write all its data at each
   * snapshot.
   */
  private static final int LARGE_KEYS = 6;

  /** A long run must not fill the disks: large values end at half of this, and then all ballast. */
  private static final long TOTAL_BYTES = 256 << 20;

  /** What a store may need to keep a change, apart from its value. */
  private static final int OVERHEAD_BYTES = 100;

  private final BallastLedger ledger;
  private final int bytesMax;
  private final boolean deletes;
  private final boolean isSuspect;
  private Seed seed;
  private long totalBytes;

  BallastChanges(BallastLedger ledger, BallastLimits limits, Seed seed) {
    this.ledger = ledger;
    this.bytesMax = limits.valueBytes().orElse(0);
    this.deletes = limits.deletes();
    this.isSuspect = limits.isSuspect();
    this.seed = seed;
  }

  boolean hasMore() {
    return totalBytes < TOTAL_BYTES;
  }

  BallastLedger.Change next() {
    totalBytes += OVERHEAD_BYTES;
    List<BallastLedger.Key> keys = ledger.keys();
    if (isSuspect && !hasLastingValue(keys)) {
      return write(ledger.addKey(), bytesMax, bytesMax);
    }
    boolean isLarge = bytesMax > MEDIUM_BYTES && totalBytes < TOTAL_BYTES / 2 && oneIn(40);
    Optional<BallastLedger.Key> old =
        oneIn(Math.max(4, keys.size() / KEYS_BEFORE_SLOWING)) ? Optional.empty() : oldKey(isLarge);
    if (old.isEmpty()) {
      return write(ledger.addKey(), 1, oneIn(8) ? MEDIUM_BYTES : SMALL_BYTES);
    }
    BallastLedger.Key key = old.get();
    if (isLarge) {
      return write(key, oneIn(10) ? bytesMax : MEDIUM_BYTES, bytesMax);
    }
    return deletes && oneIn(6)
        ? ledger.delete(key)
        : write(key, 1, oneIn(8) ? MEDIUM_BYTES : SMALL_BYTES);
  }

  private static boolean hasLastingValue(List<BallastLedger.Key> keys) {
    return IntStream.range(0, keys.size())
        .anyMatch(at -> at % 2 == 0 && keys.get(at).isAcknowledged());
  }

  /** Looks further if a key may not change, as after a change of unknown outcome. */
  private Optional<BallastLedger.Key> oldKey(boolean isLarge) {
    List<BallastLedger.Key> keys = ledger.keys();
    int rewritable = keys.size() / 2;
    int first =
        rewritable == 0 ? 0 : draw().below(isLarge ? Math.min(rewritable, LARGE_KEYS) : rewritable);
    return IntStream.range(first, rewritable)
        .mapToObj(place -> keys.get(1 + 2 * place))
        .filter(BallastLedger.Key::mayChange)
        .findFirst();
  }

  /** Each order of magnitude of the size is as likely as the others. */
  private BallastLedger.Change write(BallastLedger.Key key, int least, int most) {
    double size = least * Math.pow((double) most / least, draw().uniform());
    int bytes = (int) Math.min(bytesMax, Math.round(size));
    totalBytes += bytes;
    return ledger.write(key, bytes);
  }

  private boolean oneIn(int draws) {
    return draw().below(draws) == 0;
  }

  private Seed draw() {
    seed = seed.next();
    return seed;
  }
}
