package minos.report.picture;

import minos.history.Columns;
import minos.history.Op;

/**
 * Converts a recorded history's times for display. Epoch timestamps are hard to read, so they
 * become relative to the first event.
 *
 * @param originNanos the recorded time that is shown as 0
 * @param eventSpacingNanos the artificial gap between events in a history without usable times;
 *     otherwise 0
 */
public record RecordedTimes(long originNanos, long eventSpacingNanos) {
  /** Reports show milliseconds. */
  private static final long RESOLUTION_NANOS = 1_000_000;

  private static final long DAY_NANOS = 86_400_000_000_000L;

  public static RecordedTimes forDisplay(Columns history) {
    long first = history.events() == 0 ? 0 : history.time(0);
    boolean isEpochTime = first >= DAY_NANOS;
    return new RecordedTimes(isEpochTime ? first : 0, /* eventSpacingNanos= */ 0);
  }

  /** Returns the conversion for charts, which spaces events evenly if the history has no times. */
  public static RecordedTimes forCharts(Columns history) {
    return hasUsableTimes(history)
        ? forDisplay(history)
        : new RecordedTimes(/* originNanos= */ 0, RESOLUTION_NANOS);
  }

  /** Whether the history is empty or spans at least 1 ms, the resolution of reports. */
  public static boolean hasUsableTimes(Columns history) {
    return history.events() == 0
        || history.time(history.events() - 1) - history.time(0) >= RESOLUTION_NANOS;
  }

  public Contradiction forDisplay(Contradiction recorded) {
    return new Contradiction(
        recorded.key(),
        recorded.operations().stream().map(this::forDisplay).toList(),
        recorded.illegalIndex(),
        recorded.anomaly(),
        recorded.sentence(),
        recorded.sentenceWithKey(),
        recorded.details());
  }

  public OperationSpan forDisplay(OperationSpan recorded) {
    Op completion = recorded.completion();
    return new OperationSpan(
        forDisplay(recorded.invocation()), completion == null ? null : forDisplay(completion));
  }

  private Op forDisplay(Op op) {
    long time = eventSpacingNanos > 0 ? op.index() * eventSpacingNanos : op.time() - originNanos;
    return new Op(
        op.index(), time, op.process(), op.type(), op.f(), op.key(), op.value(), op.extra());
  }
}
