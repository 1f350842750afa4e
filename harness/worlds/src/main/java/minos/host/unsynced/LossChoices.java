package minos.host.unsynced;

import java.util.Optional;
import java.util.SplittableRandom;
import minos.cluster.PowerLossRule;

/** Decides which part of the unsynced data is lost in one power loss. */
final class LossChoices {
  private final PowerLossRule rule;
  private Optional<SplittableRandom> random;
  private boolean isPosixOnly;

  /**
   * Creates the choices of one power loss.
   *
   * @param random empty to lose everything
   */
  LossChoices(PowerLossRule rule, Optional<SplittableRandom> random) {
    this.rule = rule;
    this.random = random;
  }

  boolean drawIsLost() {
    return random.map(SplittableRandom::nextBoolean).orElse(true);
  }

  /**
   * Picks how many uncommitted changes are lost from the tail of the file system's journal. A
   * random loss picks 0 half of the time.
   */
  int chooseLostCount(int uncommitted) {
    if (uncommitted == 0 || !drawIsLost()) {
      return 0;
    }
    return random.isPresent() ? 1 + random.get().nextInt(uncommitted) : uncommitted;
  }

  /**
   * Chooses the size that a file keeps: any size by the POSIX rule, otherwise whole pages as on
   * Linux.
   */
  long chooseKeptBytes(long syncedSize, long size) {
    if (random.isEmpty() || syncedSize == size) {
      return syncedSize;
    }
    if (rule == PowerLossRule.POSIX) {
      long kept = random.get().nextLong(syncedSize, size + 1);
      boolean isPossibleOnLinux =
          kept == syncedSize || kept == size || kept % DiskPages.PAGE_BYTES == 0;
      isPosixOnly |= !isPossibleOnLinux;
      return kept;
    }
    long keptPages =
        random.get().nextLong(syncedSize / DiskPages.PAGE_BYTES, DiskPages.pageCount(size) + 1L);
    return Math.clamp(keptPages * DiskPages.PAGE_BYTES, syncedSize, size);
  }

  void loseAllFromNowOn() {
    random = Optional.empty();
  }

  void markPosixOnly() {
    isPosixOnly = true;
  }

  /** Whether the choices so far leave a state that POSIX allows, but ext4 and XFS do not. */
  boolean isPosixOnly() {
    return isPosixOnly;
  }
}
