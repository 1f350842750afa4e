package minos.suite.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteReport;

/**
 * The cases that differ only in their seeds; reports show them in one row.
 *
 * @param title describes what the cases test
 * @param casesRun the number of cases that ran
 * @param otherResults the results of the cases that did not pass: {@code 1 unknown, 2 not run}
 * @param faults the fault counts, summed over the last attempt of each case
 * @param recoveryMillis the median of each run's slowest recovery, in milliseconds; empty if no run
 *     measured a recovery
 */
record CasesDifferingInSeed(
    String classname,
    String store,
    String title,
    long passed,
    long casesRun,
    String otherResults,
    CaseRunResult.Faults faults,
    OptionalLong recoveryMillis) {
  /** Groups cases, in the order of the first case of each group. */
  static List<CasesDifferingInSeed> of(List<CaseReport> cases) {
    Map<List<String>, List<CaseReport>> groups = new LinkedHashMap<>();
    for (CaseReport each : cases) {
      List<String> group = List.of(each.testCase().classname(), each.testCase().groupName());
      groups.computeIfAbsent(group, any -> new ArrayList<>()).add(each);
    }
    return groups.values().stream().map(CasesDifferingInSeed::row).toList();
  }

  private static CasesDifferingInSeed row(List<CaseReport> cases) {
    List<CaseStatus> statuses = cases.stream().map(CaseReport::status).toList();
    List<CaseRunResult.Figures> figures =
        cases.stream()
            .flatMap(each -> each.lastAttempt().stream())
            .map(CaseRunResult::figures)
            .toList();
    return new CasesDifferingInSeed(
        cases.getFirst().testCase().storeClassname(),
        cases.getFirst().testCase().store(),
        cases.getFirst().testCase().groupTitle(),
        statuses.stream().filter(each -> each == CaseStatus.PASSED).count(),
        statuses.stream().filter(each -> !each.isSkipped()).count(),
        SuiteReport.formatCounts(statuses.stream().filter(each -> each != CaseStatus.PASSED)),
        figures.stream()
            .map(CaseRunResult.Figures::faults)
            .reduce(CaseRunResult.Faults.NONE, CaseRunResult.Faults::plus),
        median(
            figures.stream()
                .map(CaseRunResult.Figures::recoveryMillis)
                .filter(recovery -> !recovery.isEmpty())
                .mapToLong(recovery -> Collections.max(recovery.values()))));
  }

  private static OptionalLong median(LongStream values) {
    long[] sorted = values.sorted().toArray();
    return sorted.length == 0 ? OptionalLong.empty() : OptionalLong.of(sorted[sorted.length / 2]);
  }
}
