package minos.run.series;

import java.util.List;
import java.util.Optional;

/** Decides which runs a {@link TestRunner} performs. It is called on one thread. */
public interface TestSource<J extends Job<R, E>, R, E extends Exception> {
  /**
   * A run to start now, beside the active ones. The series ends when there is none, and none is
   * active.
   */
  Optional<J> next(List<J> active) throws E;

  /** Takes the result of a run, and the real time that it took. */
  void onEnd(J job, R result, long nanos) throws E;

  /** Called about twice a second while no run ends. */
  default void onWait(List<J> active) throws E {}
}
