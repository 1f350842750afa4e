package minos.process;

import java.util.concurrent.CompletableFuture;
import minos.cluster.FaultNotInjected;

/** One execution of a node's program. */
public interface RunningProgram {

  ProcessTree processTree();

  /** Completes with true when the program is ready, or with false if it exits first. */
  CompletableFuture<Boolean> ready();

  /** Why the program is not ready yet, for messages. */
  String notReadyReason();

  /**
   * Verifies that the node no longer serves clients after its program was killed or paused.
   *
   * @throws FaultNotInjected if some other process serves its clients
   */
  default void requireNotServing() throws FaultNotInjected {}

  /** See {@link minos.cluster.capability.HasRealProcess#isKnownToServe()}. */
  default boolean isKnownToServe() {
    return true;
  }

  /** Releases the resources of the program after it has ended. */
  void releaseResources();
}
