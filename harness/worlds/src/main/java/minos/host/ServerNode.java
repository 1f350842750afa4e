package minos.host;

import java.util.regex.Pattern;
import minos.cluster.Node;

/** A node that is a real server, in any world. */
public interface ServerNode extends Node {
  /**
   * Sets whether the node counts as {@link State#LOST} while it is down, so that neither a fault
   * nor healing starts it.
   */
  void keepDown(boolean down);

  /** Allows the server to exit with code 0, as a job does; the node is then {@link State#LOST}. */
  void allowToFinish();

  /**
   * Declares which of the server's own exits are not failures, such as an exit after losing its
   * quorum.
   *
   * @param pattern is searched for in the description of an exit, which contains the exit code and
   *     the last output
   */
  void expectExits(Pattern pattern);
}
