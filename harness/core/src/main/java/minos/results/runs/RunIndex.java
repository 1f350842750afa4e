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
  private Map<String, RunSummary> cachedByPath = new HashMap<>();
  private boolean isCacheLoaded;

  public RunIndex(Path results) {
    this.results = results;
  }

  /** A folder that may hold a run. */
  private record CandidateFolder(String path, long modifiedMillis) {}

  /**
   * All current runs, the newest first.
   *
   * @throws FileAccessException if the folder exists and cannot be read
   */
  public synchronized List<RunSummary> runs() throws FileAccessException {
    // Read the cache while scanning the folders: with many runs, both take equally long.
    CompletableFuture<Map<String, RunSummary>> cacheLoad =
        isCacheLoaded
            ? CompletableFuture.completedFuture(cachedByPath)
            : CompletableFuture.supplyAsync(() -> RunCache.read(results));
    List<CandidateFolder> candidates = scanFolders();
    cachedByPath = cacheLoad.join();
    isCacheLoaded = true;
    Map<String, RunSummary> current = new HashMap<>();
    List<CandidateFolder> uncached = new ArrayList<>();
    for (CandidateFolder candidate : candidates) {
      RunSummary cached = cachedByPath.get(candidate.path());
      if (cached != null && cached.modifiedMillis() == candidate.modifiedMillis()) {
        current.put(candidate.path(), cached);
      } else {
        uncached.add(candidate);
      }
    }
    uncached.parallelStream()
        .map(candidate ->
            RunSummaryReader.readSummary(results, candidate.path(), candidate.modifiedMillis()))
        .flatMap(Optional::stream)
        .toList()
        .forEach(summary -> current.put(summary.path(), summary));
    boolean isCacheOutdated = !uncached.isEmpty() || current.size() != cachedByPath.size();
    cachedByPath = current;
    if (isCacheOutdated) {
      RunCache.write(results, current.values());
    }
    return current.values().stream()
        .sorted(
            Comparator.comparing(RunSummary::started).thenComparing(RunSummary::path).reversed())
        .toList();
  }

  /** Finds run folders: {@code <test>/<timestamp>}, and any top-level folder with a run.json. */
  private List<CandidateFolder> scanFolders() throws FileAccessException {
    List<CandidateFolder> candidates = new ArrayList<>();
    try {
      for (Path testFolder : RunFolder.testFoldersIn(results)) {
        if (Files.exists(testFolder.resolve("run.json"))) {
          addCandidate(/* pathPrefix= */ "", testFolder, candidates);
        } else {
          addRunsOfTest(testFolder, candidates);
        }
      }
    } catch (IOException e) {
      throw FileAccessException.readError(results, e);
    }
    return candidates;
  }

  private void addRunsOfTest(Path testFolder, List<CandidateFolder> candidates) throws IOException {
    String pathPrefix = testFolder.getFileName() + "/";
    try (DirectoryStream<Path> runs = Files.newDirectoryStream(testFolder)) {
      for (Path run : runs) {
        if (RunFolder.hasTimestampName(run)) {
          addCandidate(pathPrefix, run, candidates);
        }
      }
    }
  }

  private static void addCandidate(String pathPrefix, Path run, List<CandidateFolder> candidates)
      throws IOException {
    BasicFileAttributes attributes =
        Files.readAttributes(run, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (attributes.isDirectory()) {
      candidates.add(
          new CandidateFolder(
              pathPrefix + run.getFileName(), attributes.lastModifiedTime().toMillis()));
    }
  }

  /**
   * The latest runs of the same test that began before the given run, the newest first.
   *
   * @param maxCount maximum number of runs
   */
  public static List<RunSummary> runsBefore(RunFolder run, int maxCount)
      throws FileAccessException {
    Path folder = run.path().toAbsolutePath();
    Path testFolder = Optional.ofNullable(folder.getParent()).orElse(folder);
    String runName = folder.getFileName().toString();
    return RunFolder.foldersIn(testFolder).reversed().stream()
        .filter(other ->
            RunFolder.hasTimestampName(other)
                && other.getFileName().toString().compareTo(runName) < 0)
        .limit(maxCount)
        .map(other ->
            RunSummaryReader.readSummary(
                testFolder, other.getFileName().toString(), /* modifiedMillis= */ 0))
        .flatMap(Optional::stream)
        .toList();
  }
}
