package minos.cli.options;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Chooses the default results folder.
 *
 * @param preferred {@code ./results}, unless the launcher sets another folder
 * @param temporary the fallback if {@code preferred} is not writable. It is fixed per user, so
 *     later commands find the runs
 */
record DefaultResultsFolder(Path preferred, Path temporary) {

  static DefaultResultsFolder of(String standard, Path tempRoot, String user) {
    return new DefaultResultsFolder(
        Path.of(standard),
        tempRoot.resolve("minos-results-" + user.replaceAll("[^A-Za-z0-9_.-]", "_")));
  }

  /** The folder to read runs from. */
  Path forReading() {
    return !isWritable(preferred) && Files.isDirectory(temporary) ? temporary : preferred;
  }

  /** The folder to write runs to; creates the temporary folder if needed. */
  Path prepareForWriting() {
    if (isWritable(preferred)) {
      return preferred;
    }
    try {
      if (!Files.exists(temporary, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectory(temporary);
      }
      return isOwnedByUser(temporary) ? temporary : Files.createTempDirectory("minos-results-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the folder, or its nearest existing ancestor, is writable. */
  private static boolean isWritable(Path folder) {
    Path existing = folder.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return Files.isDirectory(existing) && Files.isWritable(existing);
  }

  /**
   * Whether the folder belongs to this user. Another user could have created it, since its parent
   * is the shared temporary folder.
   */
  private static boolean isOwnedByUser(Path folder) throws IOException {
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) || !Files.isWritable(folder)) {
      return false;
    }
    Path probeFile = Files.createTempFile(folder, "owner", "");
    try {
      return Files.getOwner(probeFile).equals(Files.getOwner(folder));
    } finally {
      Files.delete(probeFile);
    }
  }
}
