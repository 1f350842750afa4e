package minos.host.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.local.MachineLoad;
import minos.time.Attempt;
import minos.time.Polling;
import minos.time.Time;

/** Waits until servers that are running serve clients. */
public final class ClusterReadiness {
  private ClusterReadiness() {}

  /** Waits for something during the start. */
  public interface Wait {
    /** Returns false if the limit has passed. */
    boolean atMost(Duration limit) throws ClusterFailed;
  }

  /**
   * Waits up to a limit, and longer if the machine turns out to be overloaded.
   *
   * @return how long it has waited in vain, in words; empty if it has not
   */
  public static Optional<String> lateness(
      Duration limit, Supplier<Optional<MachineLoad>> load, Wait wait) throws ClusterFailed {
    if (wait.atMost(limit)) {
      return Optional.empty();
    }
    Optional<MachineLoad> heavy = load.get().filter(MachineLoad::isHeavy);
    Duration more = heavy.map(MachineLoad::delay).orElse(Duration.ZERO);
    return wait.atMost(more)
        ? Optional.empty()
        : Optional.of(
            "%d s after the start%s"
                .formatted(
                    limit.plus(more).toSeconds(),
                    heavy.map(it -> " (the machine is overloaded: " + it + ")").orElse("")));
  }

  /** Fails at once if a server exits, instead of waiting for the others. */
  static void await(Servers servers, StoreAdapter store, Time time, StartProgress progress)
      throws ClusterFailed {
    progress.at("waiting until the nodes serve", "");
    Optional<String> late =
        lateness(store.startLimit(), servers::load, limit -> isReady(servers, store, time, limit));
    if (late.isPresent()) {
      throw servers.notReady(store.whyNotReady() + ", " + late.get());
    }
    servers.ready(store.restarts());
    try {
      store.proveReady();
    } catch (FaultNotInjected e) {
      throw new ClusterFailed("a fault of this run is not available: " + e.getMessage(), e);
    }
  }

  /** Runs the event loop meanwhile, on which servers are watched and restarted. */
  private static boolean isReady(Servers servers, StoreAdapter store, Time time, Duration limit)
      throws ClusterFailed {
    AtomicBoolean abandoned = new AtomicBoolean();
    List<Attempt<Boolean>> polled = new ArrayList<>();
    time.offload(
        () ->
            Polling.untilAnswered(
                limit,
                () -> {
                  if (abandoned.get() || store.isReady()) {
                    return true;
                  }
                  servers.requireRunning();
                  return false;
                }),
        polled::add);
    try {
      time.runUntil(() -> !polled.isEmpty());
    } finally {
      abandoned.set(true);
    }
    return polled.getFirst().orThrow(ClusterFailed.class);
  }
}
