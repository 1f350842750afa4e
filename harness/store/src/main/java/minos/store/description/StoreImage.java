package minos.store.description;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.Engine;
import minos.docker.ImageBuild;
import minos.docker.Images;
import minos.docker.image.BuiltImages;
import minos.docker.image.ImageDefaults;
import minos.docker.image.ImagePuller;
import minos.log.MinosLog;
import minos.store.compose.ComposeService;

/**
 * The container image of a described store.
 *
 * @param name the name of the image
 * @param build how to build it; empty if it is pulled
 * @param location the file and line that name it, for errors
 */
public record StoreImage(String name, Optional<ImageBuild> build, String location) {
  private static final MinosLog LOG = MinosLog.of(StoreImage.class);

  /**
   * Creates an image that has to be built. Its name combines the store's name with a hash of the
   * build folder, since other projects may have a store with the same name.
   */
  public static StoreImage fromBuild(String store, ImageBuild build, String location) {
    String slug = store.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    int hash = build.context().toAbsolutePath().normalize().hashCode() + optionsHash(build);
    String name = "minos-store-%s-%06x".formatted(slug, hash & 0xffffff);
    return new StoreImage(name, Optional.of(build), location);
  }

  /** A hash of the build options, since services may build different images from one folder. */
  private static int optionsHash(ImageBuild build) {
    boolean hasDefaultOptions = build.equals(new ImageBuild(build.context()));
    return hasDefaultOptions
        ? 0
        : List.of(build.dockerfile(), build.arguments(), build.target()).hashCode();
  }

  static StoreImage of(ComposeService service, String store) {
    String location = service.location().toString();
    return service
        .image()
        .build()
        .map(build -> fromBuild(store, build, location))
        .orElseGet(() ->
            new StoreImage(
                service.image().name().orElseThrow(), /* build= */ Optional.empty(), location));
  }

  /**
   * If the image has a build, builds it, unless this process has built it from the same files.
   * Otherwise pulls it if it is missing.
   */
  public ImageDefaults buildOrPull(Engine engine, StartProgress progress) throws ClusterFailed {
    try {
      if (build.isPresent()) {
        BuiltImages.buildIfChanged(
            name,
            build.get().context(),
            () -> Images.id(engine, name),
            () ->
                Images.build(
                    engine,
                    name,
                    build.get(),
                    Images.steps(name, progress, line -> LOG.info("{}", line))));
      } else {
        ImagePuller.pullIfMissing(engine, name, progress);
      }
    } catch (ClusterFailed e) {
      throw new ClusterFailed(location + ": " + e.getMessage(), e);
    }
    return ImageDefaults.of(engine, name);
  }
}
