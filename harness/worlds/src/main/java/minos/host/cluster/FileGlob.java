package minos.host.cluster;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;

/** A glob for absolute file paths; supports {@code *}, {@code ?} and <code>{a,b}</code>. */
public record FileGlob(String text) {
  /** The longest path prefix without wildcards. */
  public Path root() {
    Path root = Path.of("/");
    for (Path part : Path.of(text)) {
      boolean hasWildcard = part.toString().matches(".*[*?\\[{].*");
      if (hasWildcard) {
        return root;
      }
      root = root.resolve(part);
    }
    return root;
  }

  public boolean matches(Path file) {
    return matcher().matches(file);
  }

  public PathMatcher matcher() {
    return FileSystems.getDefault().getPathMatcher("glob:" + Path.of(text));
  }

  /** A file's path relative to {@link #root}; just its name if the glob has no wildcards. */
  public Path relativeCopyPath(Path file) {
    return root().equals(file) ? file.getFileName() : root().relativize(file);
  }
}
