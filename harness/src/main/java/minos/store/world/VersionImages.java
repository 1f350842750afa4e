package minos.store.world;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.Engine;
import minos.docker.image.ImageDefaults;
import minos.store.description.StoreVersion;

/**
 * The images for all versions of a store that a run needs.
 *
 * @param defaults by the name of the version
 */
record VersionImages(Map<String, ImageDefaults> defaults) {
  /** Builds or pulls the images, unless the engine has them. */
  static VersionImages ensure(
      Iterable<StoreVersion> versions, Engine engine, StartProgress progress) throws ClusterFailed {
    Map<String, ImageDefaults> defaults = new TreeMap<>();
    for (StoreVersion version : versions) {
      defaults.put(version.name(), version.image().orElseThrow().ensure(engine, progress));
    }
    return new VersionImages(defaults);
  }

  ImageDefaults of(StoreVersion version) {
    return Objects.requireNonNull(defaults.get(version.name()));
  }
}
