package minos.gallery;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.gallery.fetch.PackagesUnavailableException;
import minos.gallery.fetch.StoreCache;
import minos.store.DescribedStoreSystem;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.text.TextFiles;
import minos.time.Time;
import minos.yaml.MalformedYamlException;

/**
 * One version of a store in the gallery of real stores with known bugs. Its packages are fetched
 * when its first cluster starts.
 */
final class GallerySystem extends DescribedStoreSystem {
  private final GalleryStore store;
  private final GalleryVersion version;
  private final StoreCache cache;
  private final StoreDescription storeDescription;

  GallerySystem(GalleryStore store, GalleryVersion version, StoreCache cache) {
    this(
        store,
        version,
        cache,
        readDescription(store.folder().resolve(version.descriptionFile()), version.variables()));
  }

  private GallerySystem(
      GalleryStore store,
      GalleryVersion version,
      StoreCache cache,
      StoreDescription storeDescription) {
    super(storeDescription);
    this.store = store;
    this.version = version;
    this.cache = cache;
    this.storeDescription = storeDescription;
  }

  private static StoreDescription readDescription(Path file, Map<String, String> variables) {
    try {
      return StoreDescriptionParser.reread(
          StoreDescriptionParser.read(file),
          new StoreChoices(variables, /* nodeCounts= */ Map.of()));
    } catch (MalformedYamlException | TextFiles.EncodingException | IOException e) {
      throw new IllegalStateException(
          file + " comes with Minos but cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public SystemUnderTest choosing(StoreChoices choices) {
    Map<String, String> variables = new TreeMap<>(version.variables());
    variables.putAll(choices.variables());
    return new GallerySystem(
        store,
        version,
        cache,
        StoreDescriptionParser.reread(
            storeDescription, new StoreChoices(variables, choices.nodeCounts())));
  }

  @Override
  public String storeName() {
    return name();
  }

  @Override
  public boolean needsProgram() {
    return false;
  }

  @Override
  public SystemUnderTest bringing(List<String> program) {
    return this; // A store of the gallery ignores --program.
  }

  @Override
  public String name() {
    return store.systemName(version.name());
  }

  @Override
  public String summary() {
    return store.summary(version);
  }

  /** The options that find the version's known bug, or show that it is fixed. */
  @Override
  public Map<String, String> defaultOptions() {
    Map<String, String> options =
        new LinkedHashMap<>(
            Map.of("in", (store.needsContainers() ? World.DOCKER : World.PROCESS).label()));
    Optional<Map<String, String>> bugOptions =
        store.bugs(version).stream().map(GalleryBug::options).findFirst();
    options.putAll(bugOptions.or(this::controlRunOptions).orElseGet(super::defaultOptions));
    return options;
  }

  /** The options of this version's first control run: a run in which a bug must not show. */
  private Optional<Map<String, String>> controlRunOptions() {
    return store.bugs().stream()
        .map(GalleryBug::controlRun)
        .filter(run -> run.version().equals(version.name()))
        .map(GalleryBug.CleanRun::options)
        .findFirst();
  }

  @Override
  public Optional<KnownBug> explain(ObservedViolation violation) {
    return store.matchingBug(version, violation);
  }

  @Override
  public Set<World> worlds() {
    return store.needsContainers() ? Set.of(World.DOCKER, World.KUBERNETES) : super.worlds();
  }

  @Override
  public Optional<String> unavailable(World world) {
    return cache
        .unavailableReason(store.name(), version.packages())
        .or(() -> super.unavailable(world));
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    Path folder;
    try {
      folder =
          cache.ensureFetched(store.name(), version.packages(), store.folder(), setup.progress());
      FetchedJdbcDrivers.register(folder.resolve("lib"));
    } catch (PackagesUnavailableException e) {
      throw new ClusterFailed("cannot fetch " + name() + ": " + e.getMessage(), e);
    } catch (IOException | SQLException e) {
      throw new ClusterFailed("cannot use the JDBC driver of " + name() + ": " + e.getMessage(), e);
    }
    // Use the cache's copy of the description, so that its paths point to the fetched packages.
    return new DescribedStoreSystem(
            readDescription(folder.resolve(version.descriptionFile()), /* variables= */ Map.of()))
        .choosing(new StoreChoices(variables(), roles().counts()))
        .start(setup, time);
  }

  @Override
  public int minNodes() {
    return store.minNodes();
  }
}
