package minos.execution;

import minos.check.online.LinearizabilityMonitor.Progress;
import minos.run.RunStatus;

/** Receives the progress of a run. Called on the run's thread; must return quickly. */
public interface RunListener {
  /** A listener that ignores all calls. */
  RunListener NONE =
      new RunListener() {
        @Override
        public void phase(String what) {}

        @Override
        public void status(RunStatus status) {}

        @Override
        public void checked(Progress progress) {}

        @Override
        public void notice(String what) {}

        @Override
        public void warning(String what) {}
      };

  /** Called when a phase begins, with its description: {@code starting 5 nodes}. */
  void phase(String what);

  /**
   * Called with the progress of a step that may take long; see {@link minos.cluster.StartProgress}.
   * May be called often, from any thread.
   */
  default void progress(String step, String share) {
    phase(step);
  }

  /** Called about once a second of the run's own time. */
  void status(RunStatus status);

  /** How much of the run has been checked; called before each status. */
  void checked(Progress progress);

  /** Called with information that the user asked for, in one line. */
  void notice(String what);

  /** Called with a warning in one line; the run continues. */
  void warning(String what);
}
