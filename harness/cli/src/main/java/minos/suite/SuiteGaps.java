package minos.suite;

import java.util.List;
import minos.untested.NotTested;

/** Finds a suite's gaps: what none of its cases has tested. */
final class SuiteGaps {
  private SuiteGaps() {}

  static List<NotTested> of(String store, List<CaseReport> allCases) {
    List<CaseReport> cases =
        allCases.stream()
            .filter(each -> each.testCase().store().equals(store))
            .filter(each -> each.testCase().replay().isEmpty())
            .toList();
    List<CaseRunResult> passedRuns =
        cases.stream()
            .filter(each -> each.status() == CaseStatus.PASSED)
            .flatMap(each -> each.lastAttempt().stream())
            .filter(run -> run.ending() == CaseRunResult.Ending.VALID)
            .toList();
    List<CaseRunResult> failedRuns =
        cases.stream()
            .flatMap(each -> each.lastAttempt().stream())
            .filter(run -> run.finding().isPresent())
            .toList();
    return NotTested.union(passedRuns.stream().map(CaseRunResult::notTested).toList()).stream()
        .filter(gap -> !wasTestedByAny(passedRuns, gap))
        // Failed runs count for faults: a fault that always breaks the store is in no passed run.
        .filter(gap -> gap.kind() != NotTested.Kind.FAULTS || !wasTestedByAny(failedRuns, gap))
        .toList();
  }

  /** Only a run that says so has tested a subject. A weak run may not even list it as a gap. */
  private static boolean wasTestedByAny(List<CaseRunResult> runs, NotTested gap) {
    return runs.stream().anyMatch(run -> run.metrics().tested().contains(gap.subject()));
  }
}
