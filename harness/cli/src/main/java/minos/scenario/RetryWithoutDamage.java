package minos.scenario;

import java.util.List;
import java.util.Optional;
import minos.execution.RunRequest;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.outcome.RunCheck;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.VerdictJson;
import minos.run.FaultSelection;
import minos.shrink.RecordedSchedules;
import minos.shrink.WeakerFaults;

/**
 * Finds out why a node with a damaged file exited or did not restart. The node may have rejected
 * the file, which is correct, or it may have hit a bug. A retry with random faults would usually
 * miss the bug. So the retry repeats the recorded faults, with plain kills in place of the damage.
 */
public final class RetryWithoutDamage {
  private RetryWithoutDamage() {}

  /**
   * Returns a copy of {@code retry} that injects the recorded faults without their damage; {@code
   * retry} itself if all damaged nodes restarted and kept running.
   *
   * @param unknownRun the run that is retried because its verdict was unknown
   */
  public static RunRequest of(RunRequest retry, RunFolder unknownRun) throws FileAccessException {
    List<FaultRecord> records = FaultsJson.readRecords(unknownRun);
    // An aborted run has unhealed faults, too, but without errors.
    boolean hasFailedHealing =
        records.stream().anyMatch(it -> !it.healed() && !it.errors().isEmpty());
    boolean hasFailedRestart =
        hasFailedHealing && !FaultRecord.unhealedDamagedNodes(records).isEmpty();
    boolean hasExitedLater =
        VerdictJson.read(unknownRun).filter(it -> it.hasDoubtFrom(RunCheck.DAMAGE)).isPresent();
    if (!hasFailedRestart && !hasExitedLater) {
      return retry;
    }
    // Unlike the entries of a user's script, the records name the nodes that were hit.
    List<FaultScript.Entry> applied =
        records.stream().flatMap(it -> FaultScript.Entry.of(it).stream()).toList();
    History history = RunFolder.readHistory(unknownRun.historyFile());
    List<FaultScript.Entry> faults =
        RecordedSchedules.extract(retry.test(), history, applied, /* retriesFinalReads= */ true)
            .faults()
            .stream()
            .map(WeakerFaults::withoutDamage)
            .toList();
    FaultScript script = new FaultScript(FaultScript.SHRUNK_SOURCE, faults).withoutConflicts();
    FaultSelection selected = retry.test().faults();
    // withScript replaces the names given with --faults, so restore them. With "--faults
    // available", the verdict then does not become unknown just because the retry misses one of the
    // recorded crash points.
    return retry.with(
        retry.test().with(selected.withScript(Optional.of(script)).withNames(selected.names())));
  }
}
