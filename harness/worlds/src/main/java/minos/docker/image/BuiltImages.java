package minos.docker.image;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;

/**
 * Builds each image once per process, unless its files change. Docker's build cache is not enough,
 * because each build first uploads the whole context. That can take minutes per suite case.
 */
public final class BuiltImages {
  private static final Map<String, AtomicReference<BuildState>> LAST_BUILD_BY_NAME =
      new ConcurrentHashMap<>();

  private BuiltImages() {}

  /** Builds an image, and returns its id. */
  public interface Builder {
    String build() throws ClusterFailed;
  }

  private record BuildState(Optional<String> id, List<String> fileStats) {}

  /**
   * Builds an image, unless this process has built it from the same files.
   *
   * @param currentId looks up the id that the engine currently has under this name
   */
  public static void buildIfChanged(
      String name, Path context, Supplier<Optional<String>> currentId, Builder builder)
      throws ClusterFailed {
    AtomicReference<BuildState> lastBuild =
        LAST_BUILD_BY_NAME.computeIfAbsent(name, any -> new AtomicReference<>());
    synchronized (lastBuild) {
      Optional<List<String>> fileStats = fileStats(context);
      boolean isUpToDate =
          fileStats.isPresent()
              && new BuildState(currentId.get(), fileStats.get()).equals(lastBuild.get());
      if (!isUpToDate) {
        String imageId = builder.build();
        lastBuild.set(new BuildState(Optional.of(imageId), fileStats.orElse(List.of())));
      }
    }
  }

  /** The path, size and mtime of each file; empty on an I/O error. */
  private static Optional<List<String>> fileStats(Path context) {
    try (Stream<Path> all = Files.walk(context)) {
      return Optional.of(
          all.map(Path::toFile)
              .filter(File::isFile)
              .map(file -> file + " " + file.length() + " " + file.lastModified())
              .sorted()
              .toList());
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
  }
}
