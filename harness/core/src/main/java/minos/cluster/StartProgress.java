package minos.cluster;

/** Receives the progress of a cluster's start. Called from any thread; must be quick. */
@FunctionalInterface
public interface StartProgress {
  /** A listener that ignores all calls. */
  StartProgress NONE = (step, progress) -> {};

  /**
   * Reports progress.
   *
   * @param step the current step: {@code building image minos-node}
   * @param progress progress of the step, such as {@code 3 of 9}; empty if unknown
   */
  void at(String step, String progress);

  /** Reports a message that should stay visible, whereas a step may be replaced by the next. */
  default void notice(String what) {
    at(what, "");
  }
}
