package minos.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Creates, lists and deletes folders. */
public final class Folders {
  private Folders() {}

  /** Creates a temporary folder that only this user can enter. */
  public static Path createTemporary(String prefix) {
    try {
      return Files.createTempDirectory(prefix);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary folder: " + e.getMessage(), e);
    }
  }

  /** Deletes a folder or a file, if it exists; does not follow links. */
  public static void delete(Path folder) throws IOException {
    deleteUnless(folder, /* isKept= */ file -> false);
  }

  /**
   * Deletes everything except the paths that the predicate keeps. Keeping a folder does not keep
   * its contents.
   */
  public static void deleteUnless(Path folder, Predicate<Path> isKept) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(isKept.negate()).sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      } catch (UncheckedIOException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
  }

  /** Deletes as much of a temporary folder as possible. */
  public static void deleteTemporary(Path folder) {
    try {
      delete(folder);
    } catch (IOException e) {
      // The operating system's cleanup of temporary files removes the rest.
    }
  }

  /** Minos's folder in this user's cache, as defined by the XDG specification. */
  public static Path userCache(Map<String, String> environment) {
    String cache = environment.getOrDefault("XDG_CACHE_HOME", "");
    return (cache.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache))
        .resolve("minos");
  }

  /** The entries of a folder, sorted by name. */
  public static List<Path> children(Path folder) throws IOException {
    try (Stream<Path> children = Files.list(folder)) {
      return children.sorted().toList();
    }
  }

  /** The regular files below a folder, and links to such files, sorted by path. */
  public static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
