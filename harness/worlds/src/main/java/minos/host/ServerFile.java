package minos.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file to create before a server starts, unless the file exists. The server may modify it.
 *
 * @param path the path as the server sees it
 */
public record ServerFile(Path path, Content content, boolean isExecutable) {
  /** Provides the bytes of a file. */
  public interface Content {
    byte[] read() throws IOException;
  }

  /**
   * Describes copies of files under {@code source}, at the same relative paths under {@code
   * target}.
   */
  public static List<ServerFile> copies(List<Path> files, Path source, Path target) {
    return files.stream()
        .map(file ->
            new ServerFile(
                target.resolve(source.relativize(file)),
                () -> Files.readAllBytes(file),
                Files.isExecutable(file)))
        .toList();
  }
}
