package minos.host;

import minos.cluster.Node;

/** A node that is a real server, in any world. */
public interface ServerNode extends Node {
  /**
   * Sets whether it counts as {@link State#LOST} while it is down, so that no fault and no healing
   * starts it.
   */
  void keepDown(boolean down);

  /** Lets it end with the exit code 0, as a job does; it is then {@link State#LOST}. */
  void allowToFinish();
}
