package minos.cluster.capability;

import java.util.function.Consumer;
import minos.cluster.StoreEvent;

/** Tells a run what the servers of a store do, so that faults can follow it. */
public interface EventSource {
  /** Reports events from now on. The listener is called on any thread, and must be quick. */
  default void watch(Consumer<StoreEvent> listener) {}

  /** Says that a new leader should be noticed within milliseconds, for the next moment. */
  default void expectElection() {}
}
