package minos.cluster;

import java.util.Optional;

/** Injects faults at the system calls of a node. */
public interface SystemCalls {
  /**
   * @param file of the call, within the data folder
   */
  record Hit(CallPoint point, String file) {}

  /** Numbers of kinds of calls, on the whole cluster. */
  record Kinds(int seen, int hit) {
    public static final Kinds NONE = new Kinds(0, 0);
  }

  /**
   * Waits for such a call, and returns when the node is gone or its thread is held.
   *
   * @return empty if none came within a few seconds
   */
  Optional<Hit> strike(CallPoint wanted) throws FaultNotInjected;

  /** Lets a held thread go on. */
  void release();

  Kinds kinds();
}
