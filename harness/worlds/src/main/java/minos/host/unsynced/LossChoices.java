package minos.host.unsynced;

import java.util.Optional;
import java.util.SplittableRandom;
import minos.cluster.PowerLossRule;

/** Decides which part of the unsynced data is lost in one power loss. */
final class LossChoices {
  private final PowerLossRule rule;
  private Optional<SplittableRandom> random;
  private boolean isOnlyPosix;

  /**
   * Creates the choices of one power loss.
   *
   * @param random empty to lose everything
   */
  LossChoices(PowerLossRule rule, Optional<SplittableRandom> random) {
    this.rule = rule;
    this.random = random;
  }

  boolean nextIsLost() {
    return random.map(SplittableRandom::nextBoolean).orElse(true);
  }

  /**
   * How many of the latest changes in a journal are lost; in a torn loss, none half of the time.
   */
  int chooseLostChanges(int uncommitted) {
    return uncommitted == 0 || !nextIsLost()
        ? 0
        : random.map(it -> 1 + it.nextInt(uncommitted)).orElse(uncommitted);
  }

  /** Chooses the size to which a file is truncated. Linux writes whole pages. */
  long chooseKeptBytes(long synced, long size) {
    if (random.isEmpty() || synced == size) {
      return synced;
    }
    if (rule == PowerLossRule.POSIX) {
      long kept = random.get().nextLong(synced, size + 1);
      isOnlyPosix |= kept != synced && kept != size && kept % DiskPages.PAGE_BYTES != 0;
      return kept;
    }
    long page =
        random.get().nextLong(synced / DiskPages.PAGE_BYTES, DiskPages.pageCount(size) + 1L);
    return Math.clamp(page * DiskPages.PAGE_BYTES, synced, size);
  }

  void loseAllFromNowOn() {
    random = Optional.empty();
  }

  void markAsOnlyPosix() {
    isOnlyPosix = true;
  }

  /** Whether the choices so far leave a state that is impossible on ext4 and XFS. */
  boolean isOnlyPosix() {
    return isOnlyPosix;
  }
}
