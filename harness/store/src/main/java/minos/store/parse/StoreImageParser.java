package minos.store.parse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import minos.docker.ImageBuild;
import minos.store.description.StoreImage;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;

/** Parses which container image a store description sets for its servers. */
final class StoreImageParser {
  static final List<String> KEYS = List.of("image", "build");

  private StoreImageParser() {}

  /**
   * Returns the image that {@code build} or {@code image} defines; both may name a folder with a
   * Dockerfile.
   *
   * @param store name of the store, after which an image is called that is built
   */
  static Optional<StoreImage> image(YamlFields root, String store, Path folder)
      throws MalformedYamlException {
    Optional<String> image = root.text("image");
    Optional<String> build = root.text("build");
    if (image.isPresent() && build.isPresent()) {
      throw root.error("build", "and 'image' exclude each other; keep one");
    }
    if (build.isPresent()) {
      Path context = folder.resolve(build.get());
      if (!Files.isRegularFile(context.resolve(ImageBuild.DOCKERFILE))) {
        throw root.error("build", "is '" + build.get() + "', a folder without a Dockerfile");
      }
      return Optional.of(built(root, "build", store, context));
    }
    if (image.isEmpty()) {
      return Optional.empty();
    }
    Path context = folder.resolve(image.get());
    return Optional.of(
        Files.isRegularFile(context.resolve(ImageBuild.DOCKERFILE))
            ? built(root, "image", store, context)
            : new StoreImage(image.get(), Optional.empty(), root.place("image")));
  }

  private static StoreImage built(YamlFields root, String key, String store, Path context) {
    return StoreImage.built(store, new ImageBuild(context), root.place(key));
  }
}
