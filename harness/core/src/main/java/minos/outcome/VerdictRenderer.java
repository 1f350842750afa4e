package minos.outcome;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.Reasons;

/**
 * Renders an outcome as a tree of verdicts: one for the history, and one for the run with a part
 * for each check.
 */
record VerdictRenderer(Outcome outcome) {
  /**
   * Renders the whole tree. Unless the history is invalid, run-level reasons come first, since they
   * may explain the rest.
   */
  Verdict render() {
    Verdict history = outcome.historyVerdict();
    Verdict run = renderRun();
    if (outcome.isViolatedOutsideHistory()) {
      return new Verdict(outcome.validity(), run.checker(), run.reasons(), List.of(history, run));
    }
    List<String> reasons =
        history.validity() == Validity.INVALID
            ? Reasons.concat(history.reasons(), run.reasons())
            : Reasons.concat(run.reasons(), history.reasons());
    return new Verdict(outcome.validity(), history.checker(), reasons, List.of(history, run));
  }

  Verdict renderRun() {
    // A store failure is a failed server or a cluster that did not recover.
    Comparator<Finding> storeFailuresLast =
        Comparator.comparing(it -> StoreFailure.forCheck(it.check()).isPresent());
    List<Finding> findings =
        outcome.findings().stream()
            .filter(finding -> finding.check() != RunCheck.HISTORY)
            .sorted(storeFailuresLast.thenComparing(Finding::check))
            .toList();
    List<Verdict> parts =
        Stream.of(RunCheck.values()).filter(this::hasSubVerdict).map(this::renderCheck).toList();
    return new Verdict(
        Outcome.validity(findings, outcome.doubts()),
        RunCheck.RUN.label(),
        reasons(findings, outcome.doubtsToReport()),
        parts);
  }

  private boolean hasSubVerdict(RunCheck check) {
    return check != RunCheck.HISTORY
        && check != RunCheck.RUN
        && (outcome.checks().contains(check)
            || outcome.hasDoubtFrom(check)
            || !outcome.findingsOf(check).isEmpty());
  }

  private Verdict renderCheck(RunCheck check) {
    List<Finding> findings = outcome.findingsOf(check);
    List<Doubt> doubts = outcome.doubts().stream().filter(doubt -> doubt.check() == check).toList();
    Validity validity = Outcome.validity(findings, doubts);
    List<String> reasons = reasons(findings, doubts);
    // verdict.json reports a crash or a hang as a nested verdict.
    List<Verdict> failureVerdicts =
        findings.isEmpty()
            ? List.of()
            : StoreFailure.forCheck(check).stream()
                .map(it ->
                    new Verdict(
                        validity, it.label(), List.of(reasons.getFirst()), /* parts= */ List.of()))
                .toList();
    return new Verdict(
        validity,
        check.label(),
        reasons,
        failureVerdicts,
        findings.stream().flatMap(it -> it.evidence().counterexample().stream()).findFirst());
  }

  private static List<String> reasons(List<Finding> findings, List<Doubt> doubts) {
    return Reasons.of(
        Stream.concat(
                findings.stream().flatMap(it -> it.reasons().stream()),
                doubts.stream().map(Doubt::reason))
            .toList());
  }
}
