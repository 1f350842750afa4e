package minos.host;

import java.util.regex.Pattern;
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

  /**
   * Tells which of its own exits are no failure, such as that after it has lost its quorum.
   *
   * @param pattern is searched in the description of an exit, which has its code and the last
   *     output
   */
  void expectExits(Pattern pattern);
}
