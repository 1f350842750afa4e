package minos.gallery;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.cluster.StartProgress;
import minos.cluster.World;
import minos.disk.Disk;
import minos.gallery.fetch.PackagesUnavailableException;
import minos.gallery.fetch.StoreCache;
import minos.history.Op;
import minos.local.ClassPaths;
import minos.sim.SimSystem;
import minos.sim.SimulatedStore;

/**
 * One version of a Java library from the gallery, run in the simulation. The first cluster start
 * fetches the library and compiles its adapter: a {@link SimSystem} that calls the library.
 */
final class SimulatedGallerySystem extends SimulatedStore {
  /** Cached, so that later runs reuse the JIT-compiled code. */
  private static final Map<String, Class<?>> ADAPTERS = new HashMap<>();

  private final GalleryStore store;
  private final GalleryVersion version;
  private final StoreCache cache;

  SimulatedGallerySystem(GalleryStore store, GalleryVersion version, StoreCache cache) {
    super(
        store.systemName(version.name()),
        setup -> create(store, version, withCurrentJdk(cache), setup.progress()));
    this.store = store;
    this.version = version;
    this.cache = withCurrentJdk(cache);
  }

  /**
   * Puts the running JDK first on the search path. The default {@code javac} may be too old for
   * Minos's classes.
   */
  private static StoreCache withCurrentJdk(StoreCache cache) {
    return new StoreCache(
        cache.root(),
        Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + cache.searchPath());
  }

  private static SimSystem<?> create(
      GalleryStore store, GalleryVersion version, StoreCache cache, StartProgress progress)
      throws ClusterFailed {
    String name = store.systemName(version.name());
    try {
      return (SimSystem<?>)
          loadAdapter(store, version, cache, progress).getConstructor().newInstance();
    } catch (PackagesUnavailableException e) {
      throw new ClusterFailed("cannot fetch " + name + ": " + e.getMessage(), e);
    } catch (IOException | ReflectiveOperationException e) {
      throw new ClusterFailed("cannot load the adapter of " + name + ": " + e, e);
    }
  }

  private static synchronized Class<?> loadAdapter(
      GalleryStore store, GalleryVersion version, StoreCache cache, StartProgress progress)
      throws PackagesUnavailableException, IOException, ClassNotFoundException {
    String key = cache.root() + " " + store.systemName(version.name());
    Class<?> adapter = ADAPTERS.get(key);
    if (adapter == null) {
      String minosClassPath = ClassPaths.of(SimSystem.class, Disk.class, Cluster.class, Op.class);
      Path folder =
          cache.ensureFetched(
              store.name(),
              version.packages(),
              store.folder(),
              Optional.of(minosClassPath),
              progress);
      adapter = new LibraryLoader(folder.resolve("lib")).loadClass(version.adapterClassName());
      ADAPTERS.put(key, adapter);
    }
    return adapter;
  }

  @Override
  public String summary() {
    return store.summary(version);
  }

  @Override
  public boolean tellsWhoLeads() {
    return true;
  }

  /** The options that find the known bug; a version without a known bug gets the default faults. */
  @Override
  public Map<String, String> defaultOptions() {
    return store.bugs(version).stream().map(GalleryBug::options).findFirst().orElse(Map.of());
  }

  @Override
  public Optional<KnownBug> explain(ObservedViolation violation) {
    return store.matchingBug(version, violation);
  }

  @Override
  public Optional<String> unavailable(World world) {
    return cache.unavailableReason(store.name(), version.packages());
  }

  /**
   * Loads a folder's classes and jars in isolation, since the class path may hold another version
   * of the library. Only Minos and SLF4J are shared.
   */
  private static final class LibraryLoader extends URLClassLoader {
    LibraryLoader(Path folder) throws IOException {
      super(new URL[] {folder.toUri().toURL()}, getPlatformClassLoader());
      try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
        for (Path jar : jars) {
          addURL(jar.toUri().toURL());
        }
      }
      setDefaultAssertionStatus(false); // so that a seed gives the same run in tests and in the CLI
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      return name.startsWith("minos.") || name.startsWith("org.slf4j.")
          ? SimSystem.class.getClassLoader().loadClass(name)
          : super.findClass(name);
    }
  }
}
