package minos.suite.schedule;

import java.util.List;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.report.AttemptJson;

/** What the scheduler of a suite asks for. */
public sealed interface SuiteEffect {
  record Start(ScheduledRun run, List<CaseRunResult> earlierAttempts) implements SuiteEffect {}

  /** Store an attempt, so that the suite can be resumed. */
  record Save(AttemptJson.Line attempt) implements SuiteEffect {}

  record ShowRetry(SuiteCase testCase, CaseRunResult failed) implements SuiteEffect {}

  record ShowResult(CaseReport report) implements SuiteEffect {}

  /** The ways to end all active runs. Each run still reports its end. */
  enum EndRuns implements SuiteEffect {
    /** Stop their clients; the second time, their checks. */
    STOP,
    /** Their results are not needed. */
    CANCEL,
    /** Remove their clusters. */
    ABORT
  }
}
