package minos.suite.triage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.CaseSetup;
import minos.suite.finding.FailureRate;
import minos.suite.finding.Occurrence;
import minos.suite.finding.PassedRuns;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;

/** The runs of one night, grouped by their findings. */
final class NightRuns {
  private final SuiteReport report;
  private final Map<Symptom, List<CaseOccurrence>> failuresByKey = new LinkedHashMap<>();

  record CaseOccurrence(SuiteCase testCase, Occurrence occurrence) {}

  NightRuns(SuiteReport report, Function<Occurrence, Symptom> keyOf) {
    this.report = report;
    for (CaseReport caseReport : report.cases()) {
      SuiteCase testCase = caseReport.testCase();
      for (CaseRunResult run : caseReport.attempts()) {
        for (Occurrence occurrence : FindingMatcher.unexpectedOccurrences(testCase, run)) {
          failuresByKey
              .computeIfAbsent(keyOf.apply(occurrence), key -> new ArrayList<>())
              .add(new CaseOccurrence(testCase, occurrence));
        }
      }
    }
  }

  Set<Symptom> keys() {
    return failuresByKey.keySet();
  }

  List<CaseOccurrence> failures(Symptom key) {
    return failuresByKey.getOrDefault(key, List.of());
  }

  /**
   * How often a finding showed, in the regular cases that are like its failed ones and had its
   * trigger.
   */
  FailureRate caseRate(TrackedFinding finding) {
    List<CaseSetup> failedTonight = failedSetups(finding.key());
    Predicate<SuiteCase> isAlike =
        it ->
            it.replay().isEmpty()
                && (finding.couldShowIn(it.setup()) || failedTonight.contains(it.setup()));
    Occurrence example = finding.sampleOccurrence();

    int passed =
        passedRuns(finding.store(), isAlike)
            .countWithFaults(example.isMinimal() ? example.faultGroups() : List.of());
    return new FailureRate(failedTonight.size(), failedTonight.size() + passed);
  }

  /** One for each failure in a regular case. */
  List<CaseSetup> failedSetups(Symptom key) {
    return failures(key).stream()
        .map(CaseOccurrence::testCase)
        .filter(it -> it.replay().isEmpty())
        .map(SuiteCase::setup)
        .toList();
  }

  /** The groups of faults that came before each failure of a finding; empty without a failure. */
  Optional<List<String>> commonFaultGroups(Symptom key) {
    return failures(key).stream()
        .map(it -> it.occurrence().possibleCauses())
        .reduce((one, other) -> one.stream().filter(other::contains).toList());
  }

  boolean hadFaultGroup(String group) {
    return report.cases().stream()
        .flatMap(it -> it.attempts().stream())
        .anyMatch(it -> it.metrics().faultGroups().contains(group));
  }

  PassedRuns passedRuns(String store, Predicate<SuiteCase> caseFilter) {
    List<CaseRunResult.Metrics> valid =
        report.cases().stream()
            .filter(
                each -> each.testCase().store().equals(store) && caseFilter.test(each.testCase()))
            .flatMap(each -> each.attempts().stream())
            .filter(run -> run.ending() == CaseRunResult.Ending.VALID)
            .map(CaseRunResult::metrics)
            .toList();
    Map<String, Integer> situations = new TreeMap<>();
    valid.forEach(run ->
        run.situations().forEach((label, count) -> situations.merge(label, count, Integer::sum)));
    return PassedRuns.of(
            report.night(), store, valid.stream().map(CaseRunResult.Metrics::faultGroups).toList())
        .withReached(situations, report.errorPathsOf(store));
  }
}
