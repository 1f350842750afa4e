package minos.sim;

import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import minos.cluster.Sighting;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** The state that all simulated processes of a cluster share. */
final class SimSharedState {
  final Time time;
  final SimNetwork network;
  final long seed;

  /** The first violation of an invariant. */
  @Nullable Sighting firstViolation;

  /** A description of the first call from another thread. */
  final AtomicReference<@Nullable String> offThreadCall = new AtomicReference<>();

  private final Thread loopThread = Thread.currentThread();
  private final double powerLossRate;
  private final RandomGenerator powerRandom;
  private long lastDrawNanos = -1;
  private boolean isPowerLoss;

  SimSharedState(Time time, SimNetwork network, RandomGenerator powerRandom, long seed) {
    this.time = time;
    this.network = network;
    this.powerLossRate = network.settings().powerLossRate();
    this.powerRandom = powerRandom;
    this.seed = seed;
  }

  /**
   * Decides whether a kill is a power failure, which loses unsynced writes. Nodes killed at the
   * same instant share one decision, as if they shared a power supply.
   */
  boolean drawPowerLoss() {
    if (lastDrawNanos != time.nanos()) {
      lastDrawNanos = time.nanos();
      isPowerLoss = powerRandom.nextDouble() < powerLossRate;
    }
    return isPowerLoss;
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
