package minos.host.cluster;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;

/**
 * A pattern for absolute paths of files; {@code *}, {@code ?} and <code>{a,b}</code> match parts of
 * names.
 */
public record FileGlob(String text) {
  /** The innermost folder that contains all matching files, or the file itself. */
  public Path root() {
    Path root = Path.of("/");
    for (Path part : Path.of(text)) {
      if (part.toString().matches(".*[*?\\[{].*")) {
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

  /** A file's path relative to the innermost folder that contains all matching files. */
  public Path relativeCopyPath(Path file) {
    return root().equals(file) ? file.getFileName() : root().relativize(file);
  }
}
