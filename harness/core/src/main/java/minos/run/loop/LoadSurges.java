package minos.run.loop;

import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Raises the load while a fault begins or ends, so that many operations on the same object are open
 * at that moment. The usual rate in between leaves time to read what the fault has done, before
 * further writes hide it.
 */
final class LoadSurges {
  /** How long before a fault begins or ends the load rises. */
  static final long BEFORE_NANOS = 100_000_000;

  /** How long the load stays high after that. */
  static final long AFTER_NANOS = 100_000_000;

  /** Some changes take many seconds, such as the restart of a slow server. */
  private static final long DURING_NANOS_MAX = 500_000_000;

  private final OperationStarter load;
  private final int factor;
  private final Time time;
  private Time.@Nullable Timer begin;
  private Time.@Nullable Timer end;

  /**
   * @param factor how many times as high the rate is during a surge; 1 for none
   */
  LoadSurges(OperationStarter load, int factor, Time time) {
    this.load = load;
    this.factor = factor;
    this.time = time;
  }

  /** Plans a surge around the next begin or end of a fault, instead of the one planned before. */
  void expectChangeIn(long nanos) {
    if (factor == 1) {
      return;
    }
    if (begin != null) {
      begin.cancel();
    }
    begin =
        time.after(Math.max(0, nanos - BEFORE_NANOS), () -> surgeFor(BEFORE_NANOS + AFTER_NANOS));
  }

  /** Keeps the load high, since the change takes effect at some moment before it is complete. */
  void changeBegan() {
    surgeFor(DURING_NANOS_MAX);
  }

  void changeCompleted() {
    surgeFor(AFTER_NANOS);
  }

  private void surgeFor(long nanos) {
    if (factor == 1) {
      return;
    }
    if (end == null) {
      load.surge(factor);
    } else {
      end.cancel();
    }
    end = time.after(nanos, this::calmDown);
  }

  private void calmDown() {
    end = null;
    load.surge(1);
  }
}
