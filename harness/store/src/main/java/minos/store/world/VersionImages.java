package minos.store.world;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.Engine;
import minos.docker.image.ImageDefaults;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.store.description.StoreImage;
import minos.store.description.StoreVersion;

/**
 * The images that a run needs: the images of all versions if it upgrades, otherwise each node's
 * initial image.
 *
 * @param defaults what each image declares, such as its entry point, by image name
 */
record VersionImages(StoreDescription store, Map<String, ImageDefaults> defaults) {

  /** Builds or pulls the images that Docker lacks. */
  static VersionImages ensure(StoreDescription store, Setup setup, Engine engine)
      throws ClusterFailed {
    VersionImages images = new VersionImages(store, new TreeMap<>());
    for (String node : setup.nodes()) {
      RoleDescription role = store.roleOf(node);
      List<StoreVersion> neededVersions =
          setup.needsAny(Capability.UPGRADE)
              ? role.versions().all()
              : List.of(role.initialVersion(node));
      for (StoreVersion version : neededVersions) {
        StoreImage image = images.image(node, version);
        if (!images.defaults.containsKey(image.name())) {
          images.defaults.put(image.name(), image.buildOrPull(engine, setup.progress()));
        }
      }
    }
    return images;
  }

  /**
   * Like {@link #ensure}, but for pods, where a local Docker engine is optional. If the image
   * cannot be inspected locally, its entry point is unknown. The description must then give the
   * full command.
   */
  static VersionImages ensureIfPossible(StoreDescription store, Setup setup) throws ClusterFailed {
    try (Engine engine = Engine.connect()) {
      return ensure(store, setup, engine);
    } catch (ClusterFailed e) {
      VersionImages images = new VersionImages(store, new TreeMap<>());
      for (String node : setup.nodes()) {
        RoleDescription role = store.roleOf(node);
        for (StoreVersion version : role.versions().all()) {
          boolean needsEngine =
              !role.hasCommand() || images.image(node, version).build().isPresent();
          if (needsEngine) {
            throw e;
          }
          ImageDefaults unknownDefaults = new ImageDefaults(List.of(), List.of(), List.of());
          images.defaults.put(images.image(node, version).name(), unknownDefaults);
        }
      }
      return images;
    }
  }

  StoreImage image(String node, StoreVersion version) {
    return store.roleOf(node).image(node, version, store.name()).orElseThrow();
  }

  ImageDefaults defaultsOf(String node, StoreVersion version) {
    return Objects.requireNonNull(defaults.get(image(node, version).name()));
  }
}
