package minos.cluster.capability;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import minos.cluster.Sighting;
import minos.cluster.Traced;

/** What only a cluster can do whose messages or nodes run inside Minos. */
public interface ClusterInternals {
  /**
   * Reports messages and events of the nodes from now on, on the event loop of the run.
   *
   * @return whether the cluster supports this
   */
  default boolean trace(Consumer<Traced> viewer) {
    return false;
  }

  /**
   * The number of messages that nodes have sent to each other or to services of Minos; empty if
   * unknown.
   */
  default OptionalLong messages() {
    return OptionalLong.empty();
  }

  /**
   * Called when all faults are healed; also ends disturbances that the simulated network has
   * without faults.
   */
  default void clearUp() {}

  /** The first violation of the system's own invariants, if they are checked during the run. */
  default Optional<Sighting> sighting() {
    return Optional.empty();
  }

  /**
   * The first call of a simulated node's code from another thread, in words; such a run shows
   * nothing.
   */
  default Optional<String> foreignCall() {
    return Optional.empty();
  }

  /**
   * How often nodes with a planted flaw have behaved differently from correct ones so far. As long
   * as this is 0, no test can detect the flaw. Empty if there is no flaw, or if it is unknown.
   */
  default OptionalLong flawDeviations() {
    return OptionalLong.empty();
  }

  /**
   * Why the nodes do not reach a stable state although there are no faults and no requests: no
   * leader, different data, or pending requests. Empty if they have settled, or if that is unknown.
   */
  default Optional<String> unrest() {
    return Optional.empty();
  }
}
