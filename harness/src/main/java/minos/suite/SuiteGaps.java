package minos.suite;

import java.util.List;
import java.util.stream.Stream;
import minos.fault.BugClass;
import minos.fault.FamilyTrait;
import minos.fault.FaultGroups;
import minos.fault.Situation;
import minos.run.Coverage;
import minos.untested.NotTested;
import minos.untested.Subjects;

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
            .filter(run -> run.finding().isPresent() && !run.notTested().isEmpty())
            .toList();
    return NotTested.union(passedRuns.stream().map(CaseRunResult::notTested).toList()).stream()
        .filter(gap -> !wasTestedByAny(passedRuns, gap))
        // Failed runs count for faults: a fault that always breaks the store is in no passed run.
        .filter(gap -> gap.kind() != NotTested.Kind.FAULTS || !wasTestedByAny(failedRuns, gap))
        .toList();
  }

  private static boolean wasTestedByAny(List<CaseRunResult> runs, NotTested gap) {
    return runs.stream().anyMatch(run -> wasTestedBy(run, gap));
  }

  private static boolean wasTestedBy(CaseRunResult run, NotTested gap) {
    if (!couldHaveTested(run, gap)) {
      return false;
    }
    // The gap may be a Situation: a cluster state that takes several faults. Only runs with the
    // dense schedule list those as gaps, so check whether this run reached it.
    return Stream.of(Situation.values())
        .filter(situation -> situation.description().equals(gap.subject()))
        .findFirst()
        .map(situation -> run.metrics().situations().containsKey(situation.label()))
        .orElseGet(() -> !gap.isUntestedInRunWith(run.notTested()));
  }

  /**
   * Whether the gap applies to the run. A run lists only gaps that apply: a run without faults does
   * not list "failover", although it did not test it.
   */
  private static boolean couldHaveTested(CaseRunResult run, NotTested gap) {
    return switch (gap.subject()) {
      case Subjects.FAILOVER ->
          run.metrics().faultGroups().stream().anyMatch(FaultGroups::canCauseFailover);
      case Subjects.MANY_CHANGES -> run.metrics().ok() >= Coverage.ACKED_WRITES_MIN;
      default -> hadPeers(run) || !isFaultBetweenPeers(gap);
    };
  }

  private static boolean hadPeers(CaseRunResult run) {
    return run.notTested().stream().noneMatch(it -> it.subject().equals(Subjects.REPLICATION));
  }

  private static boolean isFaultBetweenPeers(NotTested gap) {
    return Stream.of(BugClass.values())
        .map(BugClass::topic)
        .filter(topic -> topic.name().equals(gap.subject()))
        .anyMatch(topic -> topic.family().has(FamilyTrait.NEEDS_PEERS));
  }
}
