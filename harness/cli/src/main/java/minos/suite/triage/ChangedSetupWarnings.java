package minos.suite.triage;

import java.util.Optional;
import java.util.stream.Stream;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.TrackedFinding;

/**
 * Tells the user when a finding no longer fits the suite, as after a store or a fault was renamed.
 */
final class ChangedSetupWarnings {
  private ChangedSetupWarnings() {}

  static Stream<String> of(TrackedFinding finding, SuiteReport report, FindingMemory stored) {
    if (!finding.isOpen()) {
      return Stream.empty();
    }
    if (!report.stores().contains(finding.store())) {
      boolean hasNewName =
          stored.passedRuns().stream().noneMatch(it -> report.stores().contains(it.store()));
      return Stream.of(
              "%1$s belongs to the store '%2$s', and was not tested. If you have renamed that store, change 'store' in %1$s/finding.json."
                  .formatted(finding.fingerprint(), finding.store()))
          .filter(any -> hasNewName && report.casesFailingSuite().isEmpty());
    }
    return Stream.concat(renamedStore(finding, report, stored), staleScenario(finding, report));
  }

  private static Stream<String> renamedStore(
      TrackedFinding finding, SuiteReport report, FindingMemory stored) {
    return stored.findings().stream()
        .filter(old ->
            finding.quarantine().isEmpty()
                && old.isOpen()
                && !report.stores().contains(old.store()))
        .filter(old -> old.key().fingerprint().equals(finding.key().fingerprint()))
        .map(old ->
            "%1$s is like %2$s of the store '%3$s'. If you have renamed that store, change %2$s to %1$s in its quarantine."
                .formatted(finding.fingerprint(), old.fingerprint(), old.store()));
  }

  private static Stream<String> staleScenario(TrackedFinding finding, SuiteReport report) {
    return report.cases().stream()
        .filter(it -> it.status() == CaseStatus.UNAVAILABLE && it.attempts().isEmpty())
        .filter(it ->
            it.testCase()
                .replay()
                .map(SuiteCase.Replay::fingerprint)
                .equals(Optional.of(finding.fingerprint())))
        .map(it ->
            "%s cannot run: %s. If the store has changed, correct that file, or delete its folder to forget the finding."
                .formatted(it.testCase().location(), it.reason()));
  }
}
