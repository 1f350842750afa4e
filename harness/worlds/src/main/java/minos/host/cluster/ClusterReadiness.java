package minos.host.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.local.MachineLoad;
import minos.time.Attempt;
import minos.time.Polling;
import minos.time.Time;

/** Waits until running servers are ready for clients. */
public record ClusterReadiness(Servers servers, Time time, StartProgress progress) {
  /**
   * The extra wait on an overloaded machine is at most this many times the timeout, so a one-second
   * timeout never becomes minutes.
   */
  private static final int EXTRA_TIMEOUTS_MAX = 5;

  /** A wait for a startup condition. */
  public interface Wait {
    /** Returns false on timeout. */
    boolean awaitAtMost(Duration timeout) throws ClusterFailed;
  }

  /**
   * Waits up to a timeout, and longer if the machine is overloaded.
   *
   * @return empty on success; otherwise a message that says how long it waited
   */
  public static Optional<String> awaitAllowingForLoad(
      Duration timeout, Supplier<Optional<MachineLoad>> load, Wait wait) throws ClusterFailed {
    if (wait.awaitAtMost(timeout)) {
      return Optional.empty();
    }
    Optional<MachineLoad> heavyLoad = load.get().filter(MachineLoad::isHeavy);
    Duration extraTime =
        heavyLoad
            .map(heavy ->
                Collections.min(
                    List.of(heavy.extraStartTime(), timeout.multipliedBy(EXTRA_TIMEOUTS_MAX))))
            .orElse(Duration.ZERO);
    if (wait.awaitAtMost(extraTime)) {
      return Optional.empty();
    }
    String loadNote =
        heavyLoad.map(heavy -> " (the machine is overloaded: " + heavy + ")").orElse("");
    return Optional.of(
        "%d s after the start%s".formatted(timeout.plus(extraTime).toSeconds(), loadNote));
  }

  /**
   * Waits for a startup step; fails immediately if a server exits.
   *
   * @param step the progress text shown during the wait
   * @param isDone may block
   * @return see {@link #awaitAllowingForLoad}
   */
  public Optional<String> await(
      String step, Duration timeout, Polling.Condition<ClusterFailed> isDone) throws ClusterFailed {
    progress.at(step, /* progress= */ "");
    return awaitAllowingForLoad(
        timeout, servers::machineLoad, maxWait -> pollUntil(maxWait, isDone));
  }

  /** Polls a condition, and meanwhile runs the event loop, which watches and restarts servers. */
  private boolean pollUntil(Duration timeout, Polling.Condition<ClusterFailed> isDone)
      throws ClusterFailed {
    AtomicBoolean isWaitAbandoned = new AtomicBoolean();
    List<Attempt<Boolean>> results = new ArrayList<>(); // gets one element when the polling ends
    time.offload(
        () ->
            Polling.untilWithLongPauses(
                timeout,
                () -> {
                  if (isWaitAbandoned.get() || isDone.holds()) {
                    return true;
                  }
                  servers.requireRunning();
                  return false;
                }),
        results::add);
    try {
      time.runUntil(() -> !results.isEmpty());
    } finally {
      isWaitAbandoned.set(true);
    }
    return results.getFirst().orThrow(ClusterFailed.class);
  }
}
