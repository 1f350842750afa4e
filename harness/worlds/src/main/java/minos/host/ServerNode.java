package minos.host;

import java.util.regex.Pattern;
import minos.cluster.Node;

/** A node that is a real server, in any world. */
public interface ServerNode extends Node {
  /**
   * While {@code down} is set, the stopped node counts as {@link State#LOST}, so faults and healing
   * do not restart it.
   */
  void keepDown(boolean down);

  /**
   * Allows the server to exit with code 0, like a batch job. The node then counts as {@link
   * State#LOST}.
   */
  void allowCleanExit();

  /**
   * Declares exits that are not failures, such as an exit after quorum loss.
   *
   * @param pattern matches part of the description of such an exit: its exit code and last output
   */
  void expectExits(Pattern pattern);

  /** Sets what runs whenever the server has been launched from now on. It must not block. */
  void onLaunch(Runnable listener);
}
