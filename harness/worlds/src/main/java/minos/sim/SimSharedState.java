package minos.sim;

import java.util.concurrent.atomic.AtomicReference;
import minos.cluster.Sighting;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * What all processes of a cluster share.
 *
 * @param thread of the event loop
 * @param sighting the first violation of an invariant
 * @param foreignCall the first call from another thread, in words
 */
record SimSharedState(
    Time time,
    SimNetwork network,
    PowerFailurePolicy grid,
    long seed,
    Thread thread,
    AtomicReference<@Nullable Sighting> sighting,
    AtomicReference<@Nullable String> foreignCall) {
  SimSharedState(Time time, SimNetwork network, PowerFailurePolicy grid, long seed) {
    this(
        time,
        network,
        grid,
        seed,
        Thread.currentThread(),
        new AtomicReference<>(),
        new AtomicReference<>());
  }

  /** The current settings, which change when all faults are healed. */
  SimSettings settings() {
    return network.settings();
  }

  /** Keeps other threads away from the event loop, which has no locks. */
  void requireLoopThread(String process, String method) {
    if (!Thread.currentThread().equals(thread)) {
      String what =
          "%s called %s on the thread '%s'"
              .formatted(process, method, Thread.currentThread().getName());
      foreignCall.compareAndSet(null, what);
      throw new IllegalStateException(what + "; a simulated program must not use threads");
    }
  }
}
