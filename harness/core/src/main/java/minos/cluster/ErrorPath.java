package minos.cluster;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.CallPoint.Action;
import minos.text.Labelled;

/**
 * A crash point with one answer that Linux can give there. A store touches its disk in few places,
 * so Minos tries all its error paths in turn.
 *
 * @param point a kind of system call, such as {@code fsync wal/*.log after write}
 */
public record ErrorPath(String point, Answer answer) implements Comparable<ErrorPath> {
  private static final Comparator<ErrorPath> ORDER =
      Comparator.comparing((ErrorPath path) -> filePatternOf(path.point()))
          .thenComparing(ErrorPath::point)
          .thenComparing(ErrorPath::answer);

  /** In the order in which a run tries them: those that no other fault gives come first. */
  public enum Answer implements Labelled {
    FAILED_SYNC(Action.FAILED_SYNC),
    TORN_WRITE(Action.TORN_WRITE),
    SHORT_WRITE(Action.SHORT_WRITE),
    NO_SPACE(Action.FAIL),
    FULL_DISK(Action.FULL_DISK),
    IO_ERROR(Action.IO_ERROR),
    /** Before the call, so a power loss at the next one covers the state after it. */
    POWER_LOSS(Action.POWER_LOSS),
    KILL_AFTER(Action.KILL),
    KILL_BEFORE(Action.KILL);

    private final Action action;

    Answer(Action action) {
      this.action = action;
    }

    /** Empty for a stall, which is no error. */
    public static Optional<Answer> of(CallPoint fault) {
      if (fault.action() == Action.KILL) {
        return Optional.of(fault.isAfterCall() ? KILL_AFTER : KILL_BEFORE);
      }
      return fault.action() == Action.NO_SPACE
          ? Optional.of(NO_SPACE)
          : Stream.of(values()).filter(it -> it.action == fault.action()).findFirst();
    }

    public Action action() {
      return action;
    }

    /** The fault that gives this answer at a kind of call. */
    public CallPoint at(String kind, long holdMillis, CallPoint.Timing timing) {
      return new CallPoint(kind, /* isAfterCall= */ this == KILL_AFTER, holdMillis, action, timing);
    }
  }

  /** The path that a fault has taken, once its call is known. */
  public static Optional<ErrorPath> of(CallPoint fault) {
    return Answer.of(fault).map(answer -> new ErrorPath(fault.kind(), answer));
  }

  /** The file name pattern of a point: {@code *.wal} for {@code fsync *.wal after write}. */
  public static String filePatternOf(String point) {
    return point.replaceAll("^\\S+ | after \\S+$", "");
  }

  @Override
  public int compareTo(ErrorPath other) {
    return ORDER.compare(this, other);
  }
}
