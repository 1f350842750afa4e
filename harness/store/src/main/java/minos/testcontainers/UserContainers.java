package minos.testcontainers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import minos.cluster.ClusterFailed;
import minos.host.ParallelTasks;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.lifecycle.Startable;

/** The containers of a user's test. Minos stops a container only if Minos started it. */
sealed interface UserContainers {
  int count();

  /**
   * Starts the containers that are not running.
   *
   * @param cleanUps receives the actions that stop them again, even if the start fails
   * @return the ids of all containers
   */
  List<String> start(List<Runnable> cleanUps) throws ClusterFailed;

  /** Separate containers, one per node. */
  record Individual(List<GenericContainer<?>> containers) implements UserContainers {
    @Override
    public int count() {
      return containers.size();
    }

    @Override
    public List<String> start(List<Runnable> cleanUps) {
      List<GenericContainer<?>> unstarted =
          containers.stream().filter(it -> it.getContainerId() == null).toList();
      Set<GenericContainer<?>> toStart = new LinkedHashSet<>();
      unstarted.forEach(node -> addUnstarted(node, toStart));
      cleanUps.add(() -> stop(List.copyOf(toStart)));
      // Start all together, since a server may need its peers to become ready. Separate start()
      // calls would also duplicate shared dependencies.
      startAll(unstarted, new HashMap<>()).join();
      return containers.stream().map(GenericContainer::getContainerId).toList();
    }

    /**
     * Starts each after its dependencies, and completes when no start is under way. {@code
     * Startables.deepStart} completes at the first failure, so the clean-up would miss containers
     * that start later.
     */
    private static CompletableFuture<Void> startAll(
        Collection<? extends Startable> startables,
        Map<Startable, CompletableFuture<Void>> starts) {
      for (Startable each : startables) {
        if (!starts.containsKey(each)) {
          starts.put(
              each,
              startAll(each.getDependencies(), starts)
                  .thenRunAsync(each::start, Thread.ofPlatform().daemon()::start));
        }
      }
      return CompletableFuture.allOf(
          startables.stream().map(starts::get).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Collects unstarted containers, including dependencies. Skips Startables that are not
     * containers, since they do not tell whether they run.
     */
    private static void addUnstarted(Startable startable, Set<GenericContainer<?>> unstarted) {
      if (startable instanceof GenericContainer<?> container
          && container.getContainerId() == null) {
        unstarted.add(container);
      }
      startable.getDependencies().forEach(dependency -> addUnstarted(dependency, unstarted));
    }

    private static void stop(List<GenericContainer<?>> started) {
      List<Network> networks =
          started.stream()
              .filter(it -> it.getContainerId() != null)
              .<Network>map(GenericContainer::getNetwork)
              .filter(Objects::nonNull)
              .distinct()
              .toList();
      ParallelTasks.forEach(started, RuntimeException.class, GenericContainer::stop);
      // Remove unused networks: Docker has subnets for only about 30, and each run may create one.
      networks.stream().filter(Individual::isUnused).forEach(Network::close);
    }

    private static boolean isUnused(Network network) {
      return DockerClientFactory.lazyClient()
          .listContainersCmd()
          .withShowAll(true)
          .withNetworkFilter(List.of(network.getId()))
          .exec()
          .isEmpty();
    }
  }

  /** Services of a compose file, one per node. */
  record ComposeServices(ComposeContainer compose, List<String> services)
      implements UserContainers {
    @Override
    public int count() {
      return services.size();
    }

    @Override
    public List<String> start(List<Runnable> cleanUps) throws ClusterFailed {
      if (services.stream().allMatch(service -> findRunning(service).isEmpty())) {
        cleanUps.add(compose::stop);
        compose.start();
      }
      List<String> ids = new ArrayList<>();
      for (String service : services) {
        ids.add(
            findRunning(service)
                .orElseThrow(() ->
                    new ClusterFailed(
                        "the compose file has no running service '%s'; name a service, or one of its containers such as '%<s-2'"
                            .formatted(service)))
                .getContainerId());
      }
      return ids;
    }

    private Optional<ContainerState> findRunning(String service) {
      return compose
          .getContainerByServiceName(service)
          .or(() -> compose.getContainerByServiceName(service + "-1")) // its first container
          .filter(ContainerState::isRunning);
    }
  }
}
