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
 * A report row for cases that differ only in their seeds.
 *
 * @param storeAndWorkloadId {@code <suite>.<store>.<workload>}
 * @param title what the cases test
 * @param casesRun the number of cases that ran
 * @param otherResults counts of the non-passing cases: {@code 1 unknown, 2 not run}
 * @param faults the fault counts, summed over the last attempt of each case
 * @param recoveryMillis the median of the runs' slowest recoveries from a fault; empty if none was
 *     measured
 */
record CaseGroupRow(
    String storeAndWorkloadId,
    String store,
    String title,
    long passed,
    long casesRun,
    String otherResults,
    CaseRunResult.FaultCounts faults,
    OptionalLong recoveryMillis) {
  /** Groups cases in order of first appearance. */
  static List<CaseGroupRow> of(List<CaseReport> cases) {
    Map<List<String>, List<CaseReport>> groups = new LinkedHashMap<>();
    for (CaseReport each : cases) {
      List<String> group =
          List.of(each.testCase().systemAndWorkloadId(), each.testCase().nameWithoutSeeds());
      groups.computeIfAbsent(group, any -> new ArrayList<>()).add(each);
    }
    return groups.values().stream().map(CaseGroupRow::row).toList();
  }

  private static CaseGroupRow row(List<CaseReport> cases) {
    List<CaseStatus> statuses = cases.stream().map(CaseReport::status).toList();
    List<CaseRunResult.Metrics> metrics =
        cases.stream()
            .flatMap(each -> each.lastAttempt().stream())
            .map(CaseRunResult::metrics)
            .toList();
    return new CaseGroupRow(
        cases.getFirst().testCase().storeAndWorkloadId(),
        cases.getFirst().testCase().store(),
        cases.getFirst().testCase().titleWithoutSeeds(),
        statuses.stream().filter(each -> each == CaseStatus.PASSED).count(),
        statuses.stream().filter(each -> !each.isSkipped()).count(),
        SuiteReport.formatCounts(statuses.stream().filter(each -> each != CaseStatus.PASSED)),
        metrics.stream()
            .map(CaseRunResult.Metrics::faults)
            .reduce(CaseRunResult.FaultCounts.NONE, CaseRunResult.FaultCounts::plus),
        median(
            metrics.stream()
                .map(CaseRunResult.Metrics::recoveryMillis)
                .filter(recovery -> !recovery.isEmpty())
                .mapToLong(recovery -> Collections.max(recovery.values()))));
  }

  private static OptionalLong median(LongStream values) {
    long[] sorted = values.sorted().toArray();
    return sorted.length == 0 ? OptionalLong.empty() : OptionalLong.of(sorted[sorted.length / 2]);
  }
}
