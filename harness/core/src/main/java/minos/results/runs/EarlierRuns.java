package minos.results.runs;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
    return RunFolder.foldersIn(test).reversed().stream()
        .filter(other -> RunIndex.isRun(other) && other.getFileName().toString().compareTo(own) < 0)
        .limit(most)
        .map(other -> RunSummaryReader.of(test, other.getFileName().toString(), 0))
        .flatMap(Optional::stream)
        .toList();
  }
}
