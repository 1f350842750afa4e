package minos.run.loop;

import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Raises the load while a fault begins or ends, so that many operations race on one object. Between
 * these surges, the lower rate lets reads see damage before it is overwritten.
 */
final class LoadSurges {
  /** How long before a fault begins or ends the load rises. */
  static final long LEAD_NANOS = 100_000_000;

  /** How long the load stays high after a fault has begun or ended. */
  static final long TAIL_NANOS = 100_000_000;

  /** Caps a surge during a slow nemesis action, such as a restart that takes many seconds. */
  private static final long SURGE_NANOS_MAX = 500_000_000;

  private static final int NO_SURGE_FACTOR = 1;

  private final OperationStarter load;
  private final int factor;
  private final Time time;
  private Time.@Nullable Timer startTimer;
  private Time.@Nullable Timer endTimer;

  /**
   * Creates the surges for a load.
   *
   * @param factor multiplies the rate during a surge; 1 for no surges
   */
  LoadSurges(OperationStarter load, int factor, Time time) {
    this.load = load;
    this.factor = factor;
    this.time = time;
  }

  /**
   * Schedules a surge around the next start or end of a fault, replacing any surge scheduled
   * before.
   */
  void expectNemesisActionIn(long nanos) {
    if (factor == NO_SURGE_FACTOR) {
      return;
    }
    if (startTimer != null) {
      startTimer.cancel();
    }
    startTimer =
        time.after(Math.max(0, nanos - LEAD_NANOS), () -> surgeFor(LEAD_NANOS + TAIL_NANOS));
  }

  /** Keeps the load high, since a nemesis action takes effect at some point before it completes. */
  void onActionStart() {
    surgeFor(SURGE_NANOS_MAX);
  }

  void onActionEnd() {
    surgeFor(TAIL_NANOS);
  }

  private void surgeFor(long nanos) {
    if (factor == NO_SURGE_FACTOR) {
      return;
    }
    if (endTimer == null) {
      load.setRateFactor(factor);
    } else {
      endTimer.cancel();
    }
    endTimer = time.after(nanos, this::endSurge);
  }

  private void endSurge() {
    endTimer = null;
    load.setRateFactor(NO_SURGE_FACTOR);
  }
}
