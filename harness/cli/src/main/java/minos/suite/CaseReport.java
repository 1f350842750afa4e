package minos.suite;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import minos.quarantine.Quarantine;

/**
 * The result of one test case of a suite.
 *
 * @param reason a sentence without a final period; empty if the first attempt passed
 * @param attempts the runs of the case, in order. The last one decides, and a violation is never
 *     retried
 */
public record CaseReport(
    SuiteCase testCase, CaseStatus status, String reason, List<CaseRunResult> attempts) {

  /** The report of a case that did not run. */
  public static CaseReport notRun(SuiteCase testCase, String why) {
    return new CaseReport(testCase, CaseStatus.NOT_RUN, why, /* attempts= */ List.of());
  }

  /** The report of a case that cannot run in this environment. */
  public static CaseReport unavailable(SuiteCase testCase, String why) {
    return new CaseReport(testCase, CaseStatus.UNAVAILABLE, why, /* attempts= */ List.of());
  }

  /**
   * Creates the report of a case from its attempts.
   *
   * @param attempts at least one
   * @param quarantine the suite's quarantine entries; expired entries have no effect
   */
  public static CaseReport of(
      SuiteCase testCase,
      List<CaseRunResult> attempts,
      List<Quarantine> quarantine,
      LocalDate today) {
    CaseRunResult last = attempts.getLast();
    if (testCase.isOptional() && last.isFaultUnavailable()) {
      return unavailable(testCase, last.reason());
    }
    if (testCase.replay().isPresent() && last.finding().isEmpty()) {
      return replayWithoutFinding(testCase, attempts);
    }
    // If the cluster started in another attempt, the error was a crash, not a wrong description.
    boolean crashedAtStart =
        last.ending() == CaseRunResult.Ending.ERROR
            && last.finding().isPresent()
            && attempts.stream().anyMatch(it -> it.ending() != CaseRunResult.Ending.ERROR);
    CaseStatus caseStatus = crashedAtStart ? CaseStatus.UNKNOWN : status(testCase, last);
    CaseReport report =
        new CaseReport(testCase, caseStatus, reason(testCase, caseStatus, attempts), attempts);
    return quarantineOf(testCase, quarantine, today).map(report::quarantinedBy).orElse(report);
  }

  /**
   * Returns the unexpired quarantine entry for the case's name. Such an entry covers any failure of
   * the case.
   */
  public static Optional<Quarantine> quarantineOf(
      SuiteCase testCase, List<Quarantine> quarantine, LocalDate today) {
    return quarantine.stream()
        .filter(entry -> entry.casePattern().filter(testCase::matchesName).isPresent())
        .filter(entry -> !entry.isExpired(today))
        .findFirst();
  }

  /**
   * Reports a replay of an earlier finding that did not fail again. Without a valid attempt, the
   * replay counts as unavailable: the finding stays open; see {@link SuiteReport#notRunProblems}.
   */
  private static CaseReport replayWithoutFinding(SuiteCase testCase, List<CaseRunResult> attempts) {
    int valid = countValid(attempts);
    if (valid > 0) {
      String count = "%d of %d runs were valid".formatted(valid, attempts.size());
      return new CaseReport(testCase, CaseStatus.PASSED, count, attempts);
    }
    String why = testCase.nameWithoutSeeds() + ": " + attempts.getLast().reason();
    return new CaseReport(testCase, CaseStatus.UNAVAILABLE, why, attempts);
  }

  /** A copy with the status QUARANTINED if the case fails the suite; otherwise unchanged. */
  public CaseReport quarantinedBy(Quarantine entry) {
    return status.failsSuite()
        ? new CaseReport(
            testCase, CaseStatus.QUARANTINED, entry.description() + "; result: " + reason, attempts)
        : this;
  }

  /** A copy in which the finding of one attempt is changed. */
  public CaseReport withFinding(int attempt, UnaryOperator<CaseRunResult.Failure> change) {
    List<CaseRunResult> all = new ArrayList<>(attempts);
    CaseRunResult run = all.get(attempt);
    all.set(attempt, run.with(change.apply(run.finding().orElseThrow())));
    return new CaseReport(testCase, status, reason, List.copyOf(all));
  }

  public Optional<CaseRunResult> lastAttempt() {
    return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
  }

  /** The folder of the last attempt, relative to the results. */
  public Optional<String> folder() {
    return lastAttempt().flatMap(CaseRunResult::folder);
  }

  /** What the last attempt found. */
  public Optional<CaseRunResult.Failure> finding() {
    return lastAttempt().flatMap(CaseRunResult::finding);
  }

  /** The command that repeats the last attempt. */
  public String command() {
    return lastAttempt().flatMap(CaseRunResult::command).orElseGet(testCase::command);
  }

  /** All reasons for the result, the most important first. */
  public List<String> allReasons() {
    return Stream.concat(
            Stream.of(reason).filter(text -> !text.isEmpty()),
            lastAttempt().stream().flatMap(attempt -> attempt.reasons().stream()))
        .distinct()
        .toList();
  }

  private static CaseStatus status(SuiteCase testCase, CaseRunResult last) {
    boolean expectsViolation = testCase.expectation() == SuiteCase.Expectation.INVALID;
    return switch (last.ending()) {
      case VALID -> expectsViolation ? CaseStatus.MISSED : CaseStatus.PASSED;
      case INVALID ->
          expectsViolation && isExpectedViolation(testCase, last)
              ? CaseStatus.PASSED
              : CaseStatus.VIOLATION;
      case UNKNOWN -> CaseStatus.UNKNOWN;
      case ERROR -> CaseStatus.ERROR;
    };
  }

  private static boolean isExpectedViolation(SuiteCase testCase, CaseRunResult last) {
    return !testCase.expectsKnownBug()
        || last.finding().flatMap(CaseRunResult.Failure::knownBug).isPresent();
  }

  /** Counts the valid attempts. If the case expects a violation, these missed it. */
  public static int countValid(List<CaseRunResult> attempts) {
    return (int) attempts.stream().filter(it -> it.ending() == CaseRunResult.Ending.VALID).count();
  }

  private static String reason(
      SuiteCase testCase, CaseStatus caseStatus, List<CaseRunResult> attempts) {
    String firstReason = attempts.getLast().reasons().stream().findFirst().orElse("");
    return switch (caseStatus) {
      case PASSED -> passedReason(testCase, attempts);
      case MISSED ->
          "the %s%s, so the suite may also miss other bugs"
              .formatted(
                  testCase.expectsKnownBug()
                      ? "known bug was not found"
                      : "planted flaw was not detected",
                  countValid(attempts) == 1 ? "" : " in " + countValid(attempts) + " runs");
      case VIOLATION, UNKNOWN, ERROR, QUARANTINED, UNAVAILABLE, NOT_RUN -> firstReason;
    };
  }

  private static String passedReason(SuiteCase testCase, List<CaseRunResult> attempts) {
    if (attempts.size() == 1) {
      return "";
    }
    // After each attempt that missed an expected violation, the next attempt got a new seed.
    int missed = testCase.expectation() == SuiteCase.Expectation.INVALID ? countValid(attempts) : 0;
    String seedNote =
        missed == 0 ? "" : ", with seed " + testCase.forNextAttempt(missed).option(SuiteCase.SEED);
    return "passed on attempt "
        + attempts.size()
        + seedNote
        + (missed == 0 ? "; attempt 1: " + attempts.getFirst().reason() : "");
  }
}
