package minos.cli.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.triage.FindingMatcher;

/** The attempts of each case, by the index of the case. */
final class CaseAttempts {
  private final SuiteRunner.Rules rules;
  private final Map<Integer, List<CaseRunResult>> attempts = new TreeMap<>();

  CaseAttempts(SuiteRunner.Rules rules) {
    this.rules = rules;
  }

  void attempted(int index, CaseRunResult attempt) {
    attempts.computeIfAbsent(index, none -> new ArrayList<>()).add(attempt);
    rules.matcher().add(rules.cases().get(index), attempt);
  }

  /** The cases with at least one attempt. */
  Set<Integer> attempted() {
    return attempts.keySet();
  }

  /** The attempts of a case, the oldest first. */
  List<CaseRunResult> attempts(int index) {
    return attempts.getOrDefault(index, List.of());
  }

  /**
   * Whether to run a case again: after an error or an unknown verdict, if it was not simulated and
   * has retries left; or if it has not found its bug, which shows only in some runs.
   *
   * <p>A store that failed without a wrong answer, such as a server that crashed, is not tried
   * again: the next run may pass, and would hide that.
   */
  boolean shouldRetry(int index) {
    SuiteCase one = rules.cases().get(index);
    boolean hasBug = one.expects() == SuiteCase.Expectation.INVALID;
    CaseRunResult last = attempts(index).getLast();
    if (one.replay().isPresent()) {
      return shouldReplayAgain(one, attempts(index));
    }
    boolean isRetryLeft = !one.isSimulated() && attempts(index).size() <= rules.suite().retries();
    return switch (last.ending()) {
      case INVALID -> false;
      case VALID -> hasBug && CaseReport.missed(attempts(index)) < one.attempts();
      case UNKNOWN -> isRetryLeft && (hasBug || last.finding().isEmpty());
      case ERROR, FAULT_UNAVAILABLE -> isRetryLeft;
    };
  }

  /** Until its finding shows, or another that fails the suite, or enough runs have passed. */
  private boolean shouldReplayAgain(SuiteCase one, List<CaseRunResult> runs) {
    FindingMatcher matcher = rules.matcher();
    int passed = CaseReport.missed(runs);
    return !matcher.showsReplayedFinding(one, runs.getLast())
        && runs.getLast().occurrences().stream()
            .allMatch(it -> matcher.quarantineOf(one, it).isPresent())
        && passed < one.attempts()
        && runs.size() - passed <= passed + rules.suite().retries();
  }

  /** The case with the seed of its next attempt. */
  SuiteCase next(int index) {
    SuiteCase one = rules.cases().get(index);
    return one.afterMissed(
        one.replay().isPresent() ? attempts(index).size() : CaseReport.missed(attempts(index)));
  }

  /** The report of a case after its last attempt. */
  CaseReport outcome(int index) {
    return rules.matcher().report(rules.cases().get(index), attempts(index));
  }
}
