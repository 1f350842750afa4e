package minos.results;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.cluster.BrokenOff;
import minos.cluster.ClusterFailed;

/**
 * Runs whose Minos process was killed, found by their fault journals. Cleaning up heals their
 * faults, removes their clusters and records that in the journal.
 *
 * @param runs the killed runs that are not yet cleaned up
 */
public record KilledRuns(List<ActiveFaultJournalFile.UnfinishedRun> runs) {
  /** Heals faults and removes clusters. */
  public interface Cleanup {
    /**
     * Cleans up after these runs.
     *
     * @return what was done, one line each
     * @throws ClusterFailed if anything could not be healed or removed
     */
    List<String> removeLeftovers(List<BrokenOff> abandonedRuns) throws ClusterFailed;
  }

  /** Searches a results folder, which may be missing. */
  public static KilledRuns find(Path results) throws FileAccessException {
    List<ActiveFaultJournalFile.UnfinishedRun> killed = new ArrayList<>();
    for (Path testFolder : RunFolder.testFoldersIn(results)) {
      for (Path run : RunFolder.foldersIn(testFolder)) {
        Path journal = run.resolve(ActiveFaultJournalFile.FILE);
        Optional<ActiveFaultJournalFile.UnfinishedRun> unfinished =
            Files.exists(journal)
                ? ActiveFaultJournalFile.readUnfinished(journal)
                : Optional.empty();
        unfinished.ifPresent(killed::add);
      }
    }
    return new KilledRuns(List.copyOf(killed));
  }

  /**
   * Cleans up after all killed runs, and removes leftover clusters that have no journal but carry
   * the labels of Minos.
   *
   * @return what was found and done, one line each
   * @throws ClusterFailed if anything is left; the next cleanup retries
   */
  public List<String> cleanUp(Cleanup cleanup) throws ClusterFailed, FileAccessException {
    List<String> lines =
        new ArrayList<>(runs.stream().map(ActiveFaultJournalFile.UnfinishedRun::describe).toList());
    List<BrokenOff> abandonedRuns =
        runs.stream().flatMap(run -> run.toAbandonedRun().stream()).toList();
    lines.addAll(cleanup.removeLeftovers(abandonedRuns));
    for (ActiveFaultJournalFile.UnfinishedRun run : runs) {
      run.recordCleanup("healed and removed by a later start");
      lines.add(run.runName() + ": verified that none of its faults is active");
    }
    return lines;
  }
}
