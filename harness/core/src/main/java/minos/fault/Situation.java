package minos.fault;

import minos.text.Labelled;

/**
 * A cluster state reached only by several faults in the right order. Runs count how often they
 * reach each, and choose faults that lead to the rarest.
 */
public enum Situation implements Labelled {
  /** DIFF is ZooKeeper's word for catching up from the log. */
  LED_AFTER_DIFF("a leader that had caught up from the log"),
  LED_AFTER_SNAPSHOT("a leader that had caught up by a snapshot"),
  /** A lagging node catches up from a leader that had lagged earlier. */
  SERVED_LAGGING_NODE("a catch-up from a leader that had lagged itself"),
  STRUCK_IN_CATCH_UP("a crash in a catch-up"),
  STRUCK_IN_ELECTION("a crash in an election"),
  STRUCK_IN_RECOVERY("a crash in a recovery");

  private final String description;

  Situation(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }

  /** Whether reaching it needs a fault at a system call. */
  public boolean needsSystemCallFault() {
    return this == STRUCK_IN_CATCH_UP || this == STRUCK_IN_ELECTION || this == STRUCK_IN_RECOVERY;
  }
}
