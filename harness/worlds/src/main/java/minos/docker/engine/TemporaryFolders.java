package minos.docker.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.local.OwnerProcess;

/**
 * Creates temporary folders whose names contain the id of their process, so that leftovers can be
 * found.
 */
public final class TemporaryFolders {
  private static final String SUFFIX_SEPARATOR = "+";

  /**
   * Matches {@code minos-PURPOSE-OWNER+DIGITS}. Group 1 is the label of the {@link OwnerProcess}:
   * {@code PID@START_TIME@MACHINE}.
   */
  private static final Pattern NAME_PATTERN = Pattern.compile("minos-[a-z]+-(\\d+@\\d+@.+)\\+\\d+");

  private TemporaryFolders() {}

  /** Creates a folder owned by this process. */
  public static Path create(String prefix) throws ClusterFailed {
    try {
      return Files.createTempDirectory(prefix + OwnerProcess.self().label() + SUFFIX_SEPARATOR);
    } catch (IOException e) {
      throw new ClusterFailed("cannot create a temporary folder: " + e.getMessage(), e);
    }
  }

  /** Folders whose process has ended without removing them. */
  static List<Path> findAbandoned() {
    Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    try (Stream<Path> folders = Files.list(parent)) {
      return folders.filter(TemporaryFolders::isAbandoned).sorted().toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static boolean isAbandoned(Path folder) {
    Matcher name = NAME_PATTERN.matcher(folder.getFileName().toString());
    return name.matches()
        && OwnerProcess.parse(name.group(1)).filter(OwnerProcess::hasExited).isPresent();
  }
}
