package minos.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import minos.text.UrlPath;

/**
 * Resolves URL paths to files in the results folder; rejects paths that lead outside it, even
 * through {@code ..} or symbolic links.
 */
record ResultsPathResolver(Path results) {
  private static final int LENGTH_MAX = 2_000;
  private static final int ASCII_DELETE = 0x7f;

  /**
   * Resolves the path of a file or folder.
   *
   * @param encoded the percent-encoded path, without a leading slash
   * @return the real path; empty if there is no such file or it may not be shown
   */
  Optional<Path> find(String encoded) {
    if (encoded.length() > LENGTH_MAX) {
      return Optional.empty();
    }
    try {
      Path root = results.toRealPath();
      Path resolved = root;
      // Decode each segment once. Reject hidden names, "..", and separators.
      for (String segment : encoded.split("/", -1)) {
        Optional<String> name = UrlPath.decode(segment);
        if (name.isEmpty() || name.get().startsWith(".") || !isSafeName(name.get())) {
          return Optional.empty();
        }
        resolved = resolved.resolve(name.get());
      }
      Path real = resolved.toRealPath();
      return real.startsWith(root) ? Optional.of(real) : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Resolves the path of a folder. */
  Optional<Path> findFolder(String encoded) {
    return find(encoded).filter(Files::isDirectory);
  }

  /** The path as part of a URL. */
  String urlPath(Path real) throws IOException {
    return UrlPath.encode(results.toRealPath().relativize(real).toString().replace('\\', '/'));
  }

  private static boolean isSafeName(String name) {
    return name.chars()
        .noneMatch(c -> c < ' ' || c == ASCII_DELETE || c == '/' || c == '\\' || c == ':');
  }
}
