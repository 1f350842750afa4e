package minos.cluster.capability;

import java.util.function.Consumer;
import minos.cluster.StoreEvent;

/** Reports server events to a run, so that they can trigger faults. */
public interface EventSource {
  /** Reports events from now on. The listener is called on any thread, and must be quick. */
  default void watch(Consumer<StoreEvent> listener) {}

  /** Asks for fast leader detection, within milliseconds, for a short while. */
  default void expectElection() {}
}
