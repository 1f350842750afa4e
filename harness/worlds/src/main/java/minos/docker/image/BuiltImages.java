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
 * Builds each image once in this process, as long as its files stay the same. The engine would keep
 * every step, too, but only after it has received the whole folder, which takes minutes for a large
 * one in each case of a suite.
 */
public final class BuiltImages {
  private static final Map<String, AtomicReference<Built>> BY_NAME = new ConcurrentHashMap<>();

  private BuiltImages() {}

  /** Builds an image, and returns its id. */
  public interface Builder {
    String build() throws ClusterFailed;
  }

  private record Built(Optional<String> id, List<String> files) {}

  /**
   * @param present finds the id that the engine has under this name
   */
  public static void ensure(
      String name, Path context, Supplier<Optional<String>> present, Builder builder)
      throws ClusterFailed {
    AtomicReference<Built> last = BY_NAME.computeIfAbsent(name, any -> new AtomicReference<>());
    synchronized (last) {
      Optional<List<String>> files = files(context);
      if (files.isEmpty() || !new Built(present.get(), files.get()).equals(last.get())) {
        last.set(new Built(Optional.of(builder.build()), files.orElse(List.of())));
      }
    }
  }

  /** The name, size and time of each file; empty if some cannot be read. */
  private static Optional<List<String>> files(Path context) {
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
