package minos.scenario;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import minos.cluster.SystemUnderTest;
import minos.execution.TemporaryResultsFolder;
import minos.fault.schedule.FaultScript;
import minos.outcome.Finding;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.Scenario;
import minos.run.Test;
import minos.run.Workload;
import minos.shrink.RealTrials;
import minos.shrink.ShrinkDeadline;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;

/**
 * Shrinks a suite's failed run to find the triggering faults and build a scenario: a fault script
 * that serves as a regression test. Prints nothing.
 */
public record OccurrenceShrinker(
    RecordedRun recorded, Workload workload, SystemUnderTest system, ShrinkDeadline deadline) {

  /** An occurrence with its scenario, and the smaller run that has failed, if any. */
  public record Result(Occurrence occurrence, Optional<FinishedRun> run) {}

  /**
   * Returns the occurrence (a finding, as seen in one run) with a scenario attached. The scenario
   * is the whole run if no smaller run fails before the deadline.
   *
   * @param results receives the shrunk run
   */
  public Result shrink(Occurrence occurrence, Path results) throws FileAccessException {
    if (deadline.hasExpired()) {
      return withWholeRun(occurrence, /* passedRuns= */ 0);
    }

    Optional<Finding> targetFinding =
        RecordedFailure.recheckFindings(recorded, workload, deadline).stream()
            .filter(it -> hasSameSymptom(it, occurrence))
            .findFirst();
    if (targetFinding.isEmpty()) {
      return withWholeRun(occurrence, /* passedRuns= */ 0);
    }
    try (TemporaryResultsFolder tempFolder = TemporaryResultsFolder.create()) {
      RecordedFailure.ShrinkOutcome shrunk =
          RecordedFailure.of(recorded, targetFinding.get(), workload, system)
              .shrink(
                  Optional.of(occurrence.symptom()),
                  tempFolder,
                  deadline,
                  RealTrials.Listener.NONE);

      Optional<FinishedRun> smallest = shrunk.result().smallest().recording();
      if (smallest.isEmpty()) {
        return withWholeRun(occurrence, /* passedRuns= */ (int) shrunk.runCount());
      }
      Scenario scenario =
          shrunk
              .scenario(Optional.of(targetFinding.get().symptomClass().fingerprint()))
              .orElseThrow();
      return new Result(
          withShrunkRun(scenario, shrunk, occurrence),
          Optional.of(
              tempFolder.moveToResults(
                  smallest.get(), "Shrunk from " + recorded.folder().path() + ".", results)));
    }
  }

  private boolean hasSameSymptom(Finding finding, Occurrence occurrence) {
    // A history that is checked again has no cause.
    if (finding.kind() == Finding.Kind.CONTRADICTION) {
      return Symptom.formerSignature(finding, workload.name()).equals(occurrence.formerSignature());
    }
    return Symptom.of(finding, occurrence.symptom().store(), workload.name())
        .equals(occurrence.symptom());
  }

  /**
   * Attaches the whole run as the scenario.
   *
   * @param passedRuns the number of smaller runs that were tried and did not fail
   */
  private Result withWholeRun(Occurrence occurrence, int passedRuns) {
    Test test = recorded.testWithoutUnusedBallast();
    Optional<FaultScript> faults =
        RecordedFailure.schedule(recorded, system)
            .script(/* repeats= */ false)
            .map(FaultScript::withoutConflicts)
            .map(it ->
                new FaultScript(
                    it.source(),
                    it.entries().stream().map(FaultScript.Entry::withDamageAnywhere).toList()));
    Test scripted =
        test.with(test.faults().withScript(faults))
            // A dense run may have gone on beyond its time.
            .withTime(faults.map(it -> it.runTime(test.time())).orElse(test.time()))
            .withNodeChecks(occurrence.symptom().kind() == Finding.Kind.CRASH);
    Scenario scenario =
        Scenario.of(
            scripted, /* failedRuns= */ 0, /* runs= */ passedRuns, /* finding= */ Optional.empty());
    return new Result(occurrence.withScenario(Optional.of(scenario)), /* run= */ Optional.empty());
  }

  private static Occurrence withShrunkRun(
      Scenario scenario, RecordedFailure.ShrinkOutcome shrunk, Occurrence occurrence) {
    // If the scenario does not fail again, the runs with fewer faults may have passed by luck.
    boolean isMinimal = shrunk.hasMinimalFaultGroups() && scenario.failedRuns() > 0;
    return new Occurrence(
        occurrence.symptom(),
        occurrence.explanation(),
        scenario.faultGroups(),
        isMinimal,
        /* alternativeFaultGroups= */ List.of(),
        Optional.of(scenario),
        occurrence.formerSignature());
  }
}
