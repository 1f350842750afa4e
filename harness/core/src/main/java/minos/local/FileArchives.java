package minos.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Packs local files with tar, for another machine. */
public final class FileArchives {
  private static final Duration TAR_TIMEOUT = Duration.ofMinutes(15);
  private static final long BYTES_MAX = 2L << 30;

  private FileArchives() {}

  /**
   * A project folder's entries. Skips {@code results} and hidden files, but keeps {@code .minos}.
   *
   * @throws IOException if their total size exceeds 2 GB
   */
  public static List<String> projectFiles(Path folder) throws IOException {
    List<String> names =
        Folders.children(folder).stream()
            .map(child -> child.getFileName().toString())
            .filter(name -> !name.equals("results"))
            .filter(name -> !name.startsWith(".") || name.equals(".minos"))
            .toList();
    long bytes = 0;
    for (String name : names) {
      try (Stream<Path> files = Files.walk(folder.resolve(name))) {
        for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
          bytes += each.next().toFile().length();
          if (bytes > BYTES_MAX) {
            throw new IOException(folder + " has more than 2 GB");
          }
        }
      } catch (UncheckedIOException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return names;
  }

  /**
   * Creates a tar archive.
   *
   * @param files the files and folders to pack, relative to {@code folder}
   */
  public static void pack(Path folder, List<String> files, Path archive) throws IOException {
    requireSuccess(
        LocalProgram.of("tar", "-cf", archive.toString(), "--null", "-T", "-")
            .inFolder(folder)
            .run(
                TAR_TIMEOUT,
                files.stream().map(file -> file + "\0").collect(Collectors.joining())));
  }

  public static void unpack(Path archive, Path folder) throws IOException {
    requireSuccess(
        LocalProgram.of("tar", "-xf", archive.toString(), "--no-same-owner")
            .inFolder(Files.createDirectories(folder))
            .run(TAR_TIMEOUT));
  }

  private static void requireSuccess(CommandResult tar) throws IOException {
    if (!tar.succeeded()) {
      throw new IOException("tar " + tar.failureMessage());
    }
  }
}
