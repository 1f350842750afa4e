package minos.gallery;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.cluster.ServerLogFormat;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.gallery.fetch.PackagesUnavailableException;
import minos.gallery.fetch.StoreCache;
import minos.store.DescribedStoreSystem;
import minos.time.Time;

/**
 * One version of a store in the gallery. Its packages are fetched when its first cluster starts.
 */
final class GallerySystem implements SystemUnderTest {
  private final GalleryStore store;
  private final GalleryVersion version;
  private final StoreCache cache;
  private final DescribedStoreSystem described;

  GallerySystem(GalleryStore store, GalleryVersion version, StoreCache cache) {
    this.store = store;
    this.version = version;
    this.cache = cache;
    this.described = DescribedStoreSystem.described(store.folder().resolve(version.description()));
  }

  @Override
  public String name() {
    return store.system(version.name());
  }

  @Override
  public String summary() {
    List<GalleryBug> bugs = store.bugs(version);
    return bugs.isEmpty()
        ? "promises " + store.promise()
        : "known bug: "
            + bugs.stream().map(bug -> bug.known().violation()).collect(Collectors.joining("; "));
  }

  /** The options that find the version's known bug, or show that it is fixed. */
  @Override
  public Map<String, String> defaultOptions() {
    Map<String, String> options = new LinkedHashMap<>(Map.of("in", World.PROCESS.label()));
    store.bugs(version).stream()
        .map(GalleryBug::options)
        .findFirst()
        .or(() ->
            store.bugs().stream()
                .map(GalleryBug::clean)
                .filter(run -> run.version().equals(version.name()))
                .map(GalleryBug.CleanRun::options)
                .findFirst())
        .or(() -> Optional.of(described.defaultOptions()))
        .ifPresent(options::putAll);
    return options;
  }

  @Override
  public Optional<KnownBug> explain(ObservedViolation violation) {
    return store.bugs(version).stream()
        .filter(bug -> bug.explains(violation))
        .map(GalleryBug::known)
        .findFirst();
  }

  @Override
  public Set<World> worlds() {
    return described.worlds();
  }

  @Override
  public Optional<String> unavailable(World world) {
    return cache
        .unavailable(store.name(), version.packages())
        .or(() -> described.unavailable(world));
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    Path folder;
    try {
      folder = cache.provide(store.name(), version.packages(), store.folder(), setup.progress());
      FetchedJdbcDrivers.register(folder.resolve("lib"));
    } catch (PackagesUnavailableException e) {
      throw new ClusterFailed("cannot fetch " + name() + ": " + e.getMessage(), e);
    } catch (IOException | SQLException e) {
      throw new ClusterFailed("cannot use the JDBC driver of " + name() + ": " + e.getMessage(), e);
    }
    return DescribedStoreSystem.described(folder.resolve(version.description())).start(setup, time);
  }

  @Override
  public Optional<String> faults() {
    return described.faults();
  }

  @Override
  public Map<String, String> customFaults() {
    return described.customFaults();
  }

  @Override
  public Optional<String> workload() {
    return described.workload();
  }

  @Override
  public Optional<String> refuses(String workload) {
    return described.refuses(workload);
  }

  @Override
  public Optional<String> isolation() {
    return described.isolation();
  }

  @Override
  public boolean pipelinesRequests() {
    return described.pipelinesRequests();
  }

  @Override
  public Optional<ServerLogFormat> logFormat() {
    return described.logFormat();
  }

  @Override
  public boolean hasCostlyClients() {
    return described.hasCostlyClients();
  }

  @Override
  public boolean clientsSwitchNodes() {
    return described.clientsSwitchNodes();
  }

  @Override
  public Optional<String> promisedChecks(String workload) {
    return described.promisedChecks(workload);
  }

  @Override
  public boolean hasPeers() {
    return described.hasPeers();
  }

  @Override
  public int minNodes() {
    return store.minNodes();
  }

  @Override
  public OptionalInt definedNodes() {
    return described.definedNodes();
  }

  @Override
  public boolean tellsWhoLeads() {
    return described.tellsWhoLeads();
  }

  @Override
  public boolean runsSideBySide(World world) {
    return described.runsSideBySide(world);
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    return described.lacks(world);
  }

  @Override
  public Map<Capability, String> means(World world) {
    return described.means(world);
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> broken) throws ClusterFailed {
    return described.removeLeftovers(world, broken);
  }

  @Override
  public Optional<String> promisesNothingUnder(String family) {
    return described.promisesNothingUnder(family);
  }
}
