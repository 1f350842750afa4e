package minos.docker;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.MachineLoad;
import minos.docker.ContainerCluster.Service;
import minos.time.Polling;

/** Waits until a cluster whose containers are running serves clients. */
final class ClusterReadiness {
  private ClusterReadiness() {}

  /** Fails at once if a node has exited, with its last output, instead of waiting for a leader. */
  private static void requireAlive(Containers containers) throws ClusterFailed {
    try {
      Optional<String> fallen = containers.fallen();
      if (fallen.isPresent()) {
        throw new ClusterFailed("a node exited during the start: " + fallen.get());
      }
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  static void await(Containers containers, Service service) throws ClusterFailed {
    Duration limit = service.startLimit();
    if (isReady(containers, service, limit)) {
      return;
    }
    Optional<MachineLoad> load = containers.load().filter(MachineLoad::isHeavy);
    Duration more = load.map(MachineLoad::delay).orElse(Duration.ZERO);
    if (isReady(containers, service, more)) {
      return;
    }
    throw new ClusterFailed(
        "%s, %d s after the start%s; last output of n1: %s"
            .formatted(
                service.whyNotReady(),
                limit.plus(more).toSeconds(),
                load.map(it -> " (the machine is overloaded: " + it + ")").orElse(""),
                containers.nodes().getFirst().lastWords()));
  }

  /** Whether it is ready within the limit; fails at once if a node exits. */
  private static boolean isReady(Containers containers, Service service, Duration limit)
      throws ClusterFailed {
    AtomicBoolean ready = new AtomicBoolean();
    try {
      boolean unused =
          Polling.untilAnswered(
              limit,
              () -> {
                ready.set(service.isReady());
                return ready.get() || containers.fallen().isPresent();
              });
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
    if (!ready.get()) {
      requireAlive(containers);
    }
    return ready.get();
  }
}
