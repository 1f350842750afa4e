package minos.results.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.results.FileAccessException;
import minos.results.RunFolder;

/** Finds earlier runs of the same test. */
public final class EarlierRuns {
  private EarlierRuns() {}

  /**
   * The latest runs that began before this one, the newest first.
   *
   * @param most maximum number
   */
  public static List<RunSummary> before(RunFolder run, int most) throws FileAccessException {
    Path folder = run.path().toAbsolutePath();
    Path test = Optional.ofNullable(folder.getParent()).orElse(folder);
    String own = folder.getFileName().toString();
    try (Stream<Path> folders = Files.list(test)) {
      return folders
          .filter(
              other -> RunIndex.isRun(other) && other.getFileName().toString().compareTo(own) < 0)
          .filter(other -> Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS))
          .sorted(Comparator.reverseOrder())
          .limit(most)
          .map(other -> RunSummaryReader.of(test, other.getFileName().toString(), 0))
          .flatMap(Optional::stream)
          .toList();
    } catch (IOException e) {
      throw FileAccessException.reading(test, e);
    }
  }
}
