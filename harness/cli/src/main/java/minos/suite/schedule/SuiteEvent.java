package minos.suite.schedule;

import java.util.List;
import minos.suite.CaseRunResult;
import minos.suite.report.AttemptJson;

/** What happens to a running suite. */
public sealed interface SuiteEvent {
  /** Time has passed. */
  record Tick() implements SuiteEvent {}

  /** The attempts from before an interruption were read. Precedes all other events. */
  record Resumed(List<AttemptJson.Line> attempts) implements SuiteEvent {}

  record RunEnded(ScheduledRun run, CaseRunResult result) implements SuiteEvent {}

  /** The user has stopped the active runs, and may resume the suite later. */
  record Interrupted() implements SuiteEvent {}
}
