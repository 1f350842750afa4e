package minos.report.picture;

import minos.history.Columns;
import minos.history.Op;

/**
 * The times of a recorded history as reports show them. Times of day are long and say little about
 * a run, so they count from the first event.
 *
 * @param zero the recorded time that is shown as 0
 * @param apart nanoseconds between two events if the history has no times to show; otherwise 0
 */
public record RecordedTimes(long zero, long apart) {
  /** Reports show milliseconds. */
  private static final long SHOWN_NANOS = 1_000_000;

  private static final long DAY_NANOS = 86_400_000_000_000L;

  public static RecordedTimes of(Columns history) {
    long first = history.events() == 0 ? 0 : history.time(0);
    return new RecordedTimes(first < DAY_NANOS ? 0 : first, 0);
  }

  /** The times for charts, which also need a place for the events of a history without times. */
  public static RecordedTimes drawn(Columns history) {
    return isTimed(history) ? of(history) : new RecordedTimes(0, SHOWN_NANOS);
  }

  /** Whether reports can tell the events apart by their times. */
  public static boolean isTimed(Columns history) {
    return history.events() == 0
        || history.time(history.events() - 1) - history.time(0) >= SHOWN_NANOS;
  }

  public Contradiction of(Contradiction recorded) {
    return new Contradiction(
        recorded.key(),
        recorded.core().stream().map(this::of).toList(),
        recorded.refused(),
        recorded.rule(),
        recorded.sentence(),
        recorded.keyedSentence(),
        recorded.details());
  }

  public OperationSpan of(OperationSpan recorded) {
    Op ended = recorded.ended();
    return new OperationSpan(of(recorded.invoked()), ended == null ? null : of(ended));
  }

  private Op of(Op op) {
    long time = apart > 0 ? op.index() * apart : op.time() - zero;
    return new Op(
        op.index(), time, op.process(), op.type(), op.f(), op.key(), op.value(), op.extra());
  }
}
