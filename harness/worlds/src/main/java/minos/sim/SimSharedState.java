package minos.sim;

import java.util.concurrent.atomic.AtomicReference;
import minos.cluster.Sighting;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The state that all simulated processes of a cluster share.
 *
 * @param loopThread the thread of the event loop
 * @param firstViolation the first violation of an invariant
 * @param offThreadCall a description of the first call from another thread
 */
record SimSharedState(
    Time time,
    SimNetwork network,
    PowerFailurePolicy powerFailures,
    long seed,
    Thread loopThread,
    AtomicReference<@Nullable Sighting> firstViolation,
    AtomicReference<@Nullable String> offThreadCall) {
  SimSharedState(Time time, SimNetwork network, PowerFailurePolicy powerFailures, long seed) {
    this(
        time,
        network,
        powerFailures,
        seed,
        Thread.currentThread(),
        new AtomicReference<>(),
        new AtomicReference<>());
  }

  /** The current settings, which change when all faults are healed. */
  SimSettings settings() {
    return network.settings();
  }

  /** Throws if called off the event loop thread, since the simulation is not thread-safe. */
  void requireLoopThread(String process, String method) {
    if (!Thread.currentThread().equals(loopThread)) {
      String message =
          "%s called %s on the thread '%s'"
              .formatted(process, method, Thread.currentThread().getName());
      offThreadCall.compareAndSet(null, message);
      throw new IllegalStateException(message + "; a simulated program must not use threads");
    }
  }
}
