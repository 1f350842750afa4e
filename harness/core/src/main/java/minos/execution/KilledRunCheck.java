package minos.execution;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import minos.check.Validity;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Outcome;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.VerdictJson;
import minos.run.Coverage;
import minos.sighting.SightingLog;

/** Checks the history that a run had recorded when Minos was killed. */
public final class KilledRunCheck {
  private KilledRunCheck() {}

  /**
   * Returns the run if it has a violation, and stores that verdict. Any other result says nothing,
   * since the run did not end.
   *
   * @param request supplies the store and the workload; the test is the recorded one
   */
  public static Optional<FinishedRun> findViolation(RunFolder folder, RunRequest request)
      throws FileAccessException {
    Optional<Outcome> stored = VerdictJson.read(folder);
    if (stored.filter(it -> it.validity() != Validity.INVALID).isPresent()) {
      return Optional.empty();
    }
    RunInfo info = RunInfo.read(folder);
    CheckPhase.CheckedHistory checked =
        new CheckPhase(request.with(info.test()), RunListener.NONE)
            .checkHistory(folder, /* live= */ Optional.empty());
    History history = checked.history();
    Outcome outcome =
        checked.addTo(stored.orElse(Outcome.aborted("Minos was killed during this run.")));
    if (outcome.validity() != Validity.INVALID) {
      return Optional.empty();
    }
    boolean hasFaultsFile = Files.exists(folder.faultsFile());
    List<FaultRecord> faults = hasFaultsFile ? FaultsJson.readRecords(folder) : List.of();
    // A cause that ignores the faults could be an accepted one, and hide a new bug.
    if (hasFaultsFile
        || history.ops().stream().allMatch(it -> !it.isByNemesis() || it.f().equals(Op.LEADERS))) {
      var load =
          new LoadPhase.Result(
              info,
              outcome,
              faults,
              Coverage.NONE,
              /* liveChecker= */ Optional.empty(),
              new SightingLog());
      outcome =
          new RunLineage(folder, load, checked, outcome, request.runnableTest().workload())
              .explainedOutcome();
      folder.write("faults.json", FaultsJson.toJson(faults));
    }
    if (stored.isEmpty()) {
      folder.write(
          "verdict.json", VerdictJson.toJson(outcome, checked.checkNanos(), Coverage.NONE, faults));
    }
    return Optional.of(
        new FinishedRun(
            folder, info, history, outcome, faults, Coverage.NONE, checked.checkNanos()));
  }
}
