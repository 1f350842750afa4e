package minos.cluster;

/**
 * An error path whose call a server has made, and how often faults have aimed at it.
 *
 * @param hits the faults that took this path, on any node and in any run that shares its counts
 * @param misses the faults that waited for it in vain
 */
public record SeenErrorPath(ErrorPath path, Occasion occasion, int hits, int misses) {
  /** A path is awaited once under load and once after a restart; then others go first. */
  private static final int MISSES_PER_TURN = 2;

  /** Most writes after a write only continue a record, so one hit may well miss a skipped sync. */
  private static final int HITS_PER_TURN_AFTER_WRITE = 4;

  /** When the server has made the call. */
  public enum Occasion {
    /** Before any client, when there was nothing to lose. */
    FIRST_START,
    /** At most once between two starts, as in a recovery. */
    ONCE_PER_START,
    REPEATEDLY
  }

  /** The paths with the lowest turn are due. */
  public int turn() {
    return MISSES_PER_TURN * (maySkipSync() ? hits / HITS_PER_TURN_AFTER_WRITE : hits) + misses;
  }

  /** Whether this is the power loss that shows a skipped sync: that between two writes. */
  public boolean maySkipSync() {
    return path.answer() == ErrorPath.Answer.POWER_LOSS && CallPoint.isRepeatedWrite(path.point());
  }

  /** Whether a restart is the likeliest way to make the server repeat the call. */
  public boolean needsRestart() {
    return occasion != Occasion.REPEATEDLY || misses % MISSES_PER_TURN > 0;
  }

  /** Whether a whole turn of waiting was in vain, and no fault has ever hit this path. */
  public boolean isOutOfReach() {
    return hits == 0 && misses >= MISSES_PER_TURN;
  }
}
