package minos.host.unsynced;

import java.util.Optional;
import java.util.SplittableRandom;
import minos.cluster.PowerLossRule;

/** Decides which part of the unsynced data one power loss takes. */
final class LossChoices {
  private final PowerLossRule rule;
  private Optional<SplittableRandom> random;
  private boolean isOnlyPosix;

  /**
   * Creates the choices of one power loss.
   *
   * @param random empty to take everything
   */
  LossChoices(PowerLossRule rule, Optional<SplittableRandom> random) {
    this.rule = rule;
    this.random = random;
  }

  boolean loses() {
    return random.map(SplittableRandom::nextBoolean).orElse(true);
  }

  /**
   * How many of the latest changes in a journal are lost; in a torn loss, none half of the time.
   */
  int lostChanges(int uncommitted) {
    return uncommitted == 0 || !loses()
        ? 0
        : random.map(it -> 1 + it.nextInt(uncommitted)).orElse(uncommitted);
  }

  /** Where a file is cut. Linux writes whole pages. */
  long keptBytes(long synced, long size) {
    if (random.isEmpty() || synced == size) {
      return synced;
    }
    if (rule == PowerLossRule.POSIX) {
      long kept = random.get().nextLong(synced, size + 1);
      isOnlyPosix |= kept != synced && kept != size && kept % DiskPages.PAGE != 0;
      return kept;
    }
    long page = random.get().nextLong(synced / DiskPages.PAGE, DiskPages.pages(size) + 1L);
    return Math.clamp(page * DiskPages.PAGE, synced, size);
  }

  void loseAllFromNowOn() {
    random = Optional.empty();
  }

  void markAsOnlyPosix() {
    isOnlyPosix = true;
  }

  /** Whether the choices so far leave a state that ext4 and XFS do not. */
  boolean isOnlyPosix() {
    return isOnlyPosix;
  }
}
