package minos.scenario;

import java.util.List;
import java.util.Optional;
import minos.cluster.SystemUnderTest;
import minos.execution.TemporaryResultsFolder;
import minos.fault.schedule.FaultScript;
import minos.outcome.Finding;
import minos.results.FileAccessException;
import minos.results.RecordedRun;
import minos.results.Scenario;
import minos.run.Test;
import minos.run.Workload;
import minos.shrink.RealTrials;
import minos.shrink.ShrinkDeadline;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;

/** Shrinks a failed run of a suite, silently, to find its trigger and its regression test. */
public record OccurrenceShrinker(
    RecordedRun recorded, Workload workload, SystemUnderTest system, ShrinkDeadline deadline) {

  /**
   * Returns the occurrence with a scenario; that is the whole run if nothing smaller fails in time.
   */
  public Occurrence shrink(Occurrence seen) throws FileAccessException {
    if (deadline.isOver()) {
      return whole(seen, 0);
    }

    Optional<Finding> wanted =
        RecordedFailure.findings(recorded, workload, deadline).stream()
            .filter(it -> shows(it, seen))
            .findFirst();
    if (wanted.isEmpty()) {
      return whole(seen, 0);
    }
    try (TemporaryResultsFolder files = TemporaryResultsFolder.create()) {
      RecordedFailure.Shrunk shrunk =
          RecordedFailure.of(recorded, wanted.get(), workload, system)
              .shrink(true, files, deadline, RealTrials.Listener.NONE);

      return shrunk
          .scenario(Optional.of(wanted.get().symptomClass().fingerprint()))
          .map(it -> shrunkTo(it, shrunk, seen))
          .orElseGet(() -> whole(seen, (int) shrunk.runs()));
    }
  }

  private boolean shows(Finding finding, Occurrence seen) {
    return Symptom.of(finding, seen.symptom().store(), workload.name()).equals(seen.symptom());
  }

  /**
   * @param passed runs with parts of it
   */
  private Occurrence whole(Occurrence seen, int passed) {
    Test test = recorded.testAsFarAsRun();
    Optional<FaultScript> faults =
        RecordedFailure.schedule(recorded, system).script(false).map(FaultScript::withoutConflicts);
    Test scripted =
        test.with(test.faults().scripted(faults))
            .checkingNodes(seen.symptom().kind() == Finding.Kind.CRASH);
    return seen.with(Optional.of(Scenario.of(scripted, 0, passed, Optional.empty())));
  }

  private static Occurrence shrunkTo(
      Scenario scenario, RecordedFailure.Shrunk shrunk, Occurrence seen) {
    // If it does not fail again, the runs with fewer faults may have passed by luck.
    boolean isMinimal = shrunk.isMinimal() && scenario.failed() > 0;
    return new Occurrence(
        seen.symptom(),
        seen.why(),
        scenario.faultGroups(),
        isMinimal,
        isMinimal ? shrunk.otherTriggers() : List.of(),
        Optional.of(scenario));
  }
}
