package minos.suite.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.results.PassedReplays;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.triage.FindingMatcher;

/** The attempts of each case, by the index of the case. */
final class CaseAttempts {
  private final SuiteConfig config;
  private final Map<Integer, List<CaseRunResult>> attempts = new TreeMap<>();

  private final Map<String, TriggerAvoidance> avoidanceByStore = new HashMap<>();

  CaseAttempts(SuiteConfig config) {
    this.config = config;
  }

  void add(int index, CaseRunResult attempt) {
    attempts.computeIfAbsent(index, none -> new ArrayList<>()).add(attempt);
    config.matcher().add(config.cases().get(index), attempt);
  }

  /** Notes whether accepted findings have ended a run. */
  void noteTriggers(int index, SuiteCase asRun, CaseRunResult attempt) {
    SuiteCase planned = config.cases().get(index);
    FindingMatcher matcher = config.matcher();
    if (planned.replay().isEmpty()) {
      avoidance(index)
          .add(
              attempts(index).size() == 1 && planned.faults().equals(asRun.faults()),
              attempt.ending() == CaseRunResult.Ending.VALID,
              FindingMatcher.unexpectedOccurrences(planned, attempt).stream()
                  .filter(it -> matcher.quarantineOf(it).isPresent())
                  .map(matcher::suspectedGroups)
                  .toList());
    }
  }

  /** The groups of faults that the next attempt goes without. */
  List<String> takeGroupsToOmit(int index) {
    SuiteCase testCase = config.cases().get(index);
    if (testCase.faults().isEmpty() || testCase.expectation() != SuiteCase.Expectation.VALID) {
      return List.of();
    }
    if (attempts(index).isEmpty()) {
      return avoidance(index).takeForNewCase();
    }
    return report(index).status() == CaseStatus.QUARANTINED
        ? avoidance(index).likeliestGroups()
        : List.of();
  }

  boolean mayRetryWithFewerFaults(int index) {
    return report(index).status() == CaseStatus.QUARANTINED
        && avoidance(index).allowsRetry(attempts(index).size());
  }

  private TriggerAvoidance avoidance(int index) {
    return avoidanceByStore.computeIfAbsent(
        config.cases().get(index).store(), any -> new TriggerAvoidance());
  }

  /** The cases with at least one attempt. */
  Set<Integer> attemptedCases() {
    return attempts.keySet();
  }

  /** The attempts of a case, the oldest first. */
  List<CaseRunResult> attempts(int index) {
    return attempts.getOrDefault(index, List.of());
  }

  /**
   * Whether to run a case again. A run outside the simulation is retried after an error or an
   * unknown verdict, up to the retry limit. A case that missed its expected bug is also retried,
   * since the bug may be flaky.
   *
   * <p>A crash or similar store failure is not retried, since a passing retry would hide it. The
   * exception is a crash at the start: the retry shows whether the store can start at all, and the
   * crash still decides the case.
   */
  boolean shouldRetry(int index) {
    SuiteCase testCase = config.cases().get(index);
    boolean expectsBug = testCase.expectation() == SuiteCase.Expectation.INVALID;
    CaseRunResult last = attempts(index).getLast();
    if (testCase.replay().isPresent()) {
      return shouldReplayAgain(testCase, attempts(index));
    }
    if (testCase.isOptional() && last.isFaultUnavailable()) {
      return false;
    }
    // An accepted failure leads to a run with fewer faults, which is no retry.
    long tries =
        attempts(index).stream()
            .filter(
                it -> it.ending() == CaseRunResult.Ending.ERROR || !isAcceptedFailure(testCase, it))
            .count();
    boolean hasRetryLeft = !testCase.isSimulated() && tries <= config.suite().retries();
    boolean storeFailed = last.finding().isPresent() || last.metrics().wasUnavailable();
    return switch (last.ending()) {
      case INVALID -> false;
      case VALID -> expectsBug && CaseReport.countValid(attempts(index)) < testCase.validRunLimit();
      case UNKNOWN -> hasRetryLeft && (expectsBug || !storeFailed);
      case ERROR -> hasRetryLeft;
    };
  }

  private boolean isAcceptedFailure(SuiteCase testCase, CaseRunResult run) {
    return FindingMatcher.unexpectedOccurrences(testCase, run).stream()
        .anyMatch(it -> config.matcher().quarantineOf(it).isPresent());
  }

  /**
   * A replay is a case that runs an earlier finding's scenario. It repeats until one of these
   * holds: the finding reproduces, another finding fails the suite, enough runs have passed, or too
   * many runs have proved nothing.
   */
  private boolean shouldReplayAgain(SuiteCase testCase, List<CaseRunResult> runs) {
    FindingMatcher matcher = config.matcher();
    if (runs.stream().anyMatch(run -> matcher.reproducesFinding(testCase, run))) {
      return false;
    }
    boolean failsSuite =
        runs.stream()
            .flatMap(run -> run.occurrences().stream())
            .anyMatch(it -> matcher.quarantineOf(it).isEmpty());
    PassedReplays passed = passes(testCase, runs);
    long broken =
        runs.stream()
            .filter(it -> it.ending() != CaseRunResult.Ending.VALID)
            .filter(it -> matcher.asPass(testCase, it).runs() == 0)
            .count();
    // The more runs a replay needs, the more may go wrong, so each pass earns one more retry.
    boolean hasRetryLeft =
        broken <= passed.runs() + config.suite().retries() && runs.size() < passed.runsMax();
    return !failsSuite && matcher.passesLeft(testCase, passed) > 0 && hasRetryLeft;
  }

  private PassedReplays passes(SuiteCase testCase, List<CaseRunResult> runs) {
    return runs.stream()
        .map(run -> config.matcher().asPass(testCase, run))
        .reduce(PassedReplays.NONE, PassedReplays::plus);
  }

  /**
   * Whether a replay should start beside its active runs. An open bug mostly shows in the first, so
   * that one runs alone.
   */
  boolean needsReplayBeside(int index, int activeRuns) {
    SuiteCase testCase = config.cases().get(index);
    PassedReplays passed = passes(testCase, attempts(index));
    return passed.runs() > 0
        && shouldRetry(index)
        && activeRuns < config.matcher().passesLeft(testCase, passed);
  }

  /** The case with the seed of its next attempt. */
  SuiteCase nextAttempt(int index, int activeRuns) {
    SuiteCase testCase = config.cases().get(index);
    // A retry after an error or an unknown verdict keeps its seed, unless the case is a replay.
    int usedSeeds =
        testCase.replay().isPresent()
            ? attempts(index).size() + activeRuns
            : CaseReport.countValid(attempts(index));
    return testCase.forNextAttempt(usedSeeds);
  }

  /** The report of a case after its last attempt. */
  CaseReport report(int index) {
    return config.matcher().caseReport(config.cases().get(index), attempts(index));
  }
}
