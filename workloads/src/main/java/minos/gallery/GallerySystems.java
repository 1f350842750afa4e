package minos.gallery;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import minos.cluster.SystemUnderTest;
import minos.cluster.VersionedSystems;
import minos.gallery.fetch.StoreCache;

/** Makes each version of each store in the gallery a system under test. */
public final class GallerySystems implements VersionedSystems {
  private static final String SEPARATOR = "@";

  /** Loads the gallery when it is first needed. */
  private static final class LazyGallery {
    static final Gallery GALLERY = Gallery.bundled();
  }

  @Override
  public Map<String, String> summaries() {
    Map<String, String> summaries = new LinkedHashMap<>();
    for (GalleryStore store : LazyGallery.GALLERY.stores()) {
      for (GalleryVersion version : store.versions()) {
        summaries.put(store.systemName(version.name()), store.summary(version));
      }
    }
    return summaries;
  }

  /** Finds {@code nats@2.9.10}; a name without a version means the newest one. */
  @Override
  public Optional<SystemUnderTest> find(String name) {
    int separatorIndex = name.indexOf(SEPARATOR);
    String storeName = separatorIndex < 0 ? name : name.substring(0, separatorIndex);
    for (GalleryStore store : LazyGallery.GALLERY.stores()) {
      if (store.name().equals(storeName)) {
        GalleryVersion version =
            separatorIndex < 0
                ? store.versions().getLast()
                : store.version(name.substring(separatorIndex + 1));
        return Optional.of(system(store, version));
      }
    }
    return Optional.empty();
  }

  private static SystemUnderTest system(GalleryStore store, GalleryVersion version) {
    StoreCache cache = StoreCache.ofUser(System.getenv());
    return version.isSimulated()
        ? new SimulatedGallerySystem(store, version, cache)
        : new GallerySystem(store, version, cache);
  }
}
