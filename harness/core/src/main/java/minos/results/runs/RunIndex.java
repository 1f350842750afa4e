package minos.results.runs;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import minos.results.FileAccessException;
import minos.results.RunFolder;

/**
 * Lists all runs of a results folder. Summaries are cached in {@code .runs.tsv}, which may be
 * deleted; an entry is valid until a file is added to the run's folder or removed from it.
 */
public final class RunIndex {

  private final Path results;
  private Map<String, RunSummary> known = new HashMap<>();
  private boolean read;

  public RunIndex(Path results) {
    this.results = results;
  }

  /** A folder that may hold a run. */
  private record Found(String path, long modified) {}

  /**
   * All current runs, the newest first.
   *
   * @throws FileAccessException if the folder exists and cannot be read
   */
  public synchronized List<RunSummary> runs() throws FileAccessException {
    // In parallel, because both take equally long if there are many runs.
    CompletableFuture<Map<String, RunSummary>> before =
        read
            ? CompletableFuture.completedFuture(known)
            : CompletableFuture.supplyAsync(() -> RunCache.read(results));
    List<Found> found = found();
    known = before.join();
    read = true;
    Map<String, RunSummary> now = new HashMap<>();
    List<Found> fresh = new ArrayList<>();
    for (Found each : found) {
      RunSummary kept = known.get(each.path());
      if (kept != null && kept.modified() == each.modified()) {
        now.put(each.path(), kept);
      } else {
        fresh.add(each);
      }
    }
    fresh.parallelStream()
        .map(each -> RunSummaryReader.of(results, each.path(), each.modified()))
        .flatMap(Optional::stream)
        .toList()
        .forEach(summary -> now.put(summary.path(), summary));
    boolean changed = !fresh.isEmpty() || now.size() != known.size();
    known = now;
    if (changed) {
      RunCache.write(results, now.values());
    }
    return now.values().stream()
        .sorted(
            Comparator.comparing(RunSummary::started).thenComparing(RunSummary::path).reversed())
        .toList();
  }

  /**
   * Finds run folders: those named by a time inside a test's folder, and those with a run.json
   * directly in the results folder.
   */
  private List<Found> found() throws FileAccessException {
    List<Found> found = new ArrayList<>();
    try {
      for (Path test : RunFolder.foldersIn(results)) {
        if (Files.exists(test.resolve("run.json"))) {
          add("", test, found);
        } else {
          addAll(test, found);
        }
      }
    } catch (IOException e) {
      throw FileAccessException.reading(results, e);
    }
    return found;
  }

  private void addAll(Path test, List<Found> found) throws IOException {
    String parent = test.getFileName() + "/";
    try (DirectoryStream<Path> runs = Files.newDirectoryStream(test)) {
      for (Path run : runs) {
        if (RunFolder.isRun(run)) {
          add(parent, run, found);
        }
      }
    }
  }

  private static void add(String parent, Path run, List<Found> found) throws IOException {
    BasicFileAttributes attributes =
        Files.readAttributes(run, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (attributes.isDirectory()) {
      found.add(new Found(parent + run.getFileName(), attributes.lastModifiedTime().toMillis()));
    }
  }

  /**
   * The latest runs of the same test that began before this one, the newest first.
   *
   * @param most maximum number
   */
  public static List<RunSummary> before(RunFolder run, int most) throws FileAccessException {
    Path folder = run.path().toAbsolutePath();
    Path test = Optional.ofNullable(folder.getParent()).orElse(folder);
    String own = folder.getFileName().toString();
    return RunFolder.foldersIn(test).reversed().stream()
        .filter(
            other -> RunFolder.isRun(other) && other.getFileName().toString().compareTo(own) < 0)
        .limit(most)
        .map(other -> RunSummaryReader.of(test, other.getFileName().toString(), 0))
        .flatMap(Optional::stream)
        .toList();
  }
}
