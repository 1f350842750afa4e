package minos.results.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;

/** Removes old runs until a results folder is within its limits; failed runs last. */
public record RunPruner(Path results, Instant now) {
  /** A run without a verdict may still be active if it was written to within this time. */
  private static final Duration ACTIVE_WINDOW = Duration.ofMinutes(15);

  /**
   * The limits of a results folder; {@link Long#MAX_VALUE} for no limit.
   *
   * @param since ISO date or time in UTC; older runs are removed. Empty for no limit
   * @param runs maximum number of runs
   * @param bytes maximum total size
   */
  public record Limits(String since, long runs, long bytes) {}

  /** A run to remove, and its size. */
  public record Removal(RunSummary run, long bytes) {}

  /**
   * Chooses runs to remove, oldest first within each group: valid, unfinished, unknown, and last
   * invalid or unreadable.
   *
   * @param candidates the runs that may be removed
   */
  public List<Removal> chooseRemovals(
      List<RunSummary> all, List<RunSummary> candidates, Limits limits) throws FileAccessException {
    boolean countsBytes = limits.bytes() < Long.MAX_VALUE;
    long runCount = all.size();
    long totalBytes = 0;
    if (countsBytes) {
      for (RunSummary run : all) {
        totalBytes += sizeInBytes(run);
      }
    }
    List<Removal> removals = new ArrayList<>();
    for (RunSummary run : inRemovalOrder(candidates, limits)) {
      if (isTooOld(run, limits) || runCount > limits.runs() || totalBytes > limits.bytes()) {
        long sizeInBytes = sizeInBytes(run);
        removals.add(new Removal(run, sizeInBytes));
        runCount--;
        totalBytes -= countsBytes ? sizeInBytes : 0;
      }
    }
    return removals;
  }

  private static boolean isTooOld(RunSummary run, Limits limits) {
    return run.started().compareTo(limits.since()) < 0;
  }

  /** Runs that are too old come first: they are removed anyway. */
  private List<RunSummary> inRemovalOrder(List<RunSummary> candidates, Limits limits) {
    Comparator<RunSummary> tooOldFirst = Comparator.comparing(run -> !isTooOld(run, limits));
    return candidates.stream()
        .filter(run -> RunFolder.hasTimestampName(results.resolve(run.path())))
        .filter(run -> !mayBeActive(run))
        .sorted(tooOldFirst.thenComparingInt(RunPruner::rank).thenComparing(RunSummary::started))
        .toList();
  }

  /** Runs with the lowest rank are removed first. */
  private static int rank(RunSummary run) {
    return switch (run.verdict()) {
      case "valid" -> 0;
      case RunSummary.UNFINISHED -> 1;
      case "invalid", RunSummary.UNREADABLE -> 3;
      default -> 2;
    };
  }

  private boolean mayBeActive(RunSummary run) {
    if (!run.verdict().equals(RunSummary.UNFINISHED)) {
      return false;
    }
    Path history = results.resolve(run.path()).resolve("history.jsonl");
    try {
      Path lastWritten = Files.exists(history) ? history : results.resolve(run.path());
      return Files.getLastModifiedTime(lastWritten).toInstant().plus(ACTIVE_WINDOW).isAfter(now);
    } catch (IOException e) {
      return true;
    }
  }

  private long sizeInBytes(RunSummary run) throws FileAccessException {
    Path folder = results.resolve(run.path());
    long bytes = 0;
    try {
      for (Path file : Folders.files(folder)) {
        bytes += Files.size(file);
      }
      return bytes;
    } catch (IOException e) {
      throw FileAccessException.readError(folder, e);
    }
  }

  /** Deletes the runs, and the empty folders and broken links that they leave. */
  public void remove(List<Removal> removals) throws FileAccessException {
    for (Removal each : removals) {
      Path folder = results.resolve(each.run().path());
      try {
        Folders.delete(folder);
      } catch (IOException e) {
        throw FileAccessException.writeError(folder, e);
      }
    }
    removals.stream()
        .map(each -> results.resolve(each.run().path()).resolveSibling("")) // the parent folder
        .distinct()
        .filter(testFolder -> !testFolder.equals(results))
        .forEach(RunPruner::removeIfEmpty);
    deleteDanglingLink(results.resolve(RunFolder.LATEST));
  }

  private static void removeIfEmpty(Path testFolder) {
    deleteDanglingLink(testFolder.resolve(RunFolder.LATEST));
    try {
      Files.delete(testFolder);
    } catch (IOException e) {
      // The folder still holds other runs.
    }
  }

  /**
   * Deletes a symbolic link whose target is missing; without the link, readers find the newest run
   * by its name.
   */
  private static void deleteDanglingLink(Path link) {
    try {
      if (Files.isSymbolicLink(link) && !Files.exists(link)) {
        Files.delete(link);
      }
    } catch (IOException e) {
      // Harmless: readers fall back to the folder names.
    }
  }
}
