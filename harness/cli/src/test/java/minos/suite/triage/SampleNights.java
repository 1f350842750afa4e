package minos.suite.triage;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.World;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;
import minos.quarantine.Quarantine;
import minos.results.Scenario;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SampleCases;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingSummary;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;

/** Nights of made-up runs; night 3 tests the commit {@code c3}. */
public final class SampleNights {
  public static final Symptom MISSING =
      new Symptom(
          "raft-kv", Finding.Kind.CONTRADICTION, new Signature("missing write", List.of()), true);
  public static final Symptom CRASH =
      new Symptom(
          "raft-kv", Finding.Kind.CRASH, new Signature("KeyError", List.of("recover")), false);

  private SampleNights() {}

  public static Occurrence seen(Symptom symptom, String... faults) {
    return new Occurrence(
        symptom,
        "It had a " + symptom.describe(),
        List.of(faults),
        /* symptomClass= */ Optional.empty());
  }

  /** Its scenario has failed in 10 of 10 runs. */
  public static Occurrence shrunk(Symptom symptom, String... trigger) {
    minos.run.Test test =
        minos.run.Test.of(
            RunDescription.EMPTY.with(RunOptions.WORLD, World.SIM).with(RunOptions.SEED, 1L));
    return new Occurrence(
        symptom,
        "wrong",
        List.of(trigger),
        true,
        List.of(),
        Optional.of(Scenario.of(test, 10, 10, Optional.empty())),
        Optional.empty());
  }

  /** A contradiction with this cause, which its history shows as a missing write. */
  public static Occurrence caused(String cause, Occurrence of) {
    return new Occurrence(
        new Symptom("raft-kv", MISSING.kind(), new Signature(cause, List.of()), false),
        "",
        of.faultGroups(),
        of.isMinimal(),
        List.of(),
        of.scenario(),
        Optional.of(MISSING.signature()));
  }

  /** A run with kills; valid if it has no occurrence. */
  public static CaseRunResult run(Occurrence... occurrences) {
    return occurrences.length == 0
        ? SampleCases.attempt(CaseRunResult.Ending.VALID)
        : SampleCases.attempt(CaseRunResult.Ending.INVALID, "wrong")
            .with(
                new CaseRunResult.Failure(
                    "stale read",
                    "",
                    "1a2b3c4d",
                    Optional.empty(),
                    Optional.empty(),
                    List.of(occurrences)));
  }

  public static CaseReport failed(Occurrence... occurrences) {
    return SampleCases.report(SampleCases.real("kill", 1), run(occurrences));
  }

  public static CaseReport passed(int runs) {
    return repeated(SampleCases.real("kill", 2), runs, run());
  }

  public static CaseReport replays(Occurrence finding, int times, CaseRunResult result) {
    SuiteCase.Replay replay = new SuiteCase.Replay(finding.key().fingerprint(), false);
    return repeated(SampleCases.real("scenario", 1).withReplay(Optional.of(replay)), times, result);
  }

  static CaseReport repeated(SuiteCase one, int times, CaseRunResult result) {
    return SampleCases.report(
        one, Collections.nCopies(times, result).toArray(CaseRunResult[]::new));
  }

  public static SuiteReport report(int night, List<Quarantine> quarantine, CaseReport... cases) {
    return new SuiteReport(
        new SuiteReport.Request(
            "nightly", "n.yaml", "0", Optional.empty(), Optional.empty(), Optional.empty()),
        SampleCases.NIGHT.plus(Duration.ofDays(night)),
        Duration.ZERO,
        true,
        Map.of(),
        List.of(),
        List.of(cases),
        FindingSummary.of(Optional.of("c" + night), quarantine));
  }
}
