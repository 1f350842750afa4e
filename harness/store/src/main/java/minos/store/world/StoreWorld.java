package minos.store.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.host.cluster.Servers;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.time.Time;

/**
 * An environment that can run a store's servers, such as containers or pods. Found by {@link
 * ServiceLoader}.
 */
public interface StoreWorld {
  /** The servers that a world has prepared; none has been started yet. */
  record PreparedServers(Servers servers, ClusterPlaceholders placeholders, Upgrade upgrade) {}

  /** Prepares a stopped server to restart with another version. */
  interface Upgrade {
    Upgrade NONE =
        (node, version) -> {
          throw new FaultNotInjected("Minos cannot change the version of " + node);
        };

    void prepareVersion(String node, StoreVersion version) throws FaultNotInjected;
  }

  static List<StoreWorld> all() {
    return ServiceLoader.load(StoreWorld.class, StoreWorld.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  static StoreWorld of(World world) {
    return all().stream()
        .filter(it -> it.world().equals(world))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("a described store cannot run in " + world.label()));
  }

  World world();

  /** The description keys that {@link #canRun} requires, for messages. */
  default String neededKeys() {
    return world().runsImages() ? "'image' or 'build'" : "'command'";
  }

  /** Whether the description has the keys that this world needs. */
  default boolean canRun(StoreDescription store) {
    return store.roles().stream()
        .allMatch(role -> world().runsImages() ? role.hasImage() : role.hasCommand());
  }

  /** Why this world cannot be used on this machine; empty if it can. */
  default Optional<String> unavailableReason() {
    return Optional.empty();
  }

  /** Whether two clusters of the store can run at the same time. */
  default boolean canRunInParallel(StoreDescription store) {
    return true;
  }

  /**
   * The faults that cannot be injected here, with the reasons. Ignores the description's custom
   * faults.
   *
   * @param store empty for the limits that apply to every store
   */
  Map<Capability, String> unavailableFaults(Optional<StoreDescription> store);

  /** How faults are injected here; see {@link minos.cluster.SystemUnderTest#means}. */
  default Map<Capability, String> faultMechanisms() {
    return Map.of();
  }

  /** See {@link minos.cluster.SystemUnderTest#removeLeftovers}. */
  default List<String> removeLeftovers(List<BrokenOff> abandonedRuns) throws ClusterFailed {
    return List.of();
  }

  /** Prepares the servers; on failure, cleans up and throws. */
  PreparedServers prepare(StoreDescription store, Setup setup, Time time) throws ClusterFailed;

  /** The world in which to retry a failed start, if this world may have caused the failure. */
  default Optional<StoreWorld> fallback(Servers failed, ClusterFailed failure) {
    return Optional.empty();
  }

  /**
   * Whether startup waits for a leader. Applies only if the store defines {@code leads}: a request
   * that succeeds only on the leader.
   */
  default boolean waitsForLeader() {
    return true;
  }

  /** Adds the relevant part of the description to a start failure. */
  default ClusterFailed explainFailure(ClusterFailed failure, StoreDescription store, Setup setup) {
    return failure;
  }
}
