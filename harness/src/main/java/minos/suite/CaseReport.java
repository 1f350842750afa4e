package minos.suite;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import minos.quarantine.Quarantine;

/**
 * The result of a case.
 *
 * @param reason a sentence without its full stop; empty if the first attempt passed
 * @param attempts in order; the last one counts, and there is none after a violation
 */
public record CaseReport(
    SuiteCase testCase, CaseStatus status, String reason, List<CaseRunResult> attempts) {

  /** The report of a case that did not run. */
  public static CaseReport notRun(SuiteCase one, String why) {
    return new CaseReport(one, CaseStatus.NOT_RUN, why, List.of());
  }

  /** The report of a case whose world is not available. */
  public static CaseReport unavailable(SuiteCase one, String why) {
    return new CaseReport(one, CaseStatus.UNAVAILABLE, why, List.of());
  }

  /**
   * @param attempts at least one
   * @param quarantine of the suite; expired entries have no effect
   */
  public static CaseReport of(
      SuiteCase one, List<CaseRunResult> attempts, List<Quarantine> quarantine, LocalDate today) {
    CaseRunResult last = attempts.getLast();
    if (one.ifAvailable() && last.ending() == CaseRunResult.Ending.FAULT_UNAVAILABLE) {
      return unavailable(one, last.reason());
    }
    if (one.replay().isPresent() && last.finding().isEmpty()) {
      return replayWithoutFinding(one, attempts);
    }
    CaseStatus standing = status(one, last);
    CaseReport report = new CaseReport(one, standing, reason(one, standing, attempts), attempts);
    return quarantineOf(one, quarantine, today).map(report::excusedBy).orElse(report);
  }

  /** The entry that covers any failure of a case. */
  public static Optional<Quarantine> quarantineOf(
      SuiteCase one, List<Quarantine> quarantine, LocalDate today) {
    return quarantine.stream()
        .filter(
            entry -> entry.cases().filter(one::matchesName).isPresent() && !entry.isExpired(today))
        .findFirst();
  }

  /** A replay that proves nothing leaves its finding open, but does not fail the suite. */
  private static CaseReport replayWithoutFinding(SuiteCase one, List<CaseRunResult> attempts) {
    return missed(attempts) > 0
        ? new CaseReport(
            one,
            CaseStatus.PASSED,
            "%d of %d runs were valid".formatted(missed(attempts), attempts.size()),
            attempts)
        : new CaseReport(
            one,
            CaseStatus.UNAVAILABLE,
            one.group() + ": " + attempts.getLast().reason(),
            attempts);
  }

  /** A copy that does not fail the suite. */
  public CaseReport excusedBy(Quarantine entry) {
    return status.isBad()
        ? new CaseReport(
            testCase, CaseStatus.QUARANTINED, entry.sentence() + "; result: " + reason, attempts)
        : this;
  }

  /** A copy in which the finding of one attempt is changed. */
  public CaseReport withFinding(int attempt, UnaryOperator<CaseRunResult.Finding> change) {
    List<CaseRunResult> all = new ArrayList<>(attempts);
    CaseRunResult run = all.get(attempt);
    all.set(attempt, run.with(change.apply(run.finding().orElseThrow())));
    return new CaseReport(testCase, status, reason, List.copyOf(all));
  }

  public Optional<CaseRunResult> last() {
    return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
  }

  /** The folder of the last attempt, relative to the results. */
  public Optional<String> folder() {
    return last().flatMap(CaseRunResult::folder);
  }

  /** What the last attempt found. */
  public Optional<CaseRunResult.Finding> finding() {
    return last().flatMap(CaseRunResult::finding);
  }

  /** The command that repeats the last attempt. */
  public String command() {
    return last().flatMap(CaseRunResult::command).orElseGet(testCase::command);
  }

  /** All reasons for the result, the most important first. */
  public List<String> why() {
    return Stream.concat(
            Stream.of(reason).filter(text -> !text.isEmpty()),
            last().stream().flatMap(attempt -> attempt.why().stream()))
        .distinct()
        .toList();
  }

  private static CaseStatus status(SuiteCase one, CaseRunResult last) {
    boolean flawed = one.expects() == SuiteCase.Expectation.INVALID;
    return switch (last.ending()) {
      case VALID -> flawed ? CaseStatus.MISSED : CaseStatus.PASSED;
      case INVALID -> flawed && isExpected(one, last) ? CaseStatus.PASSED : CaseStatus.VIOLATION;
      case UNKNOWN -> CaseStatus.UNKNOWN;
      case ERROR, FAULT_UNAVAILABLE -> CaseStatus.ERROR;
    };
  }

  private static boolean isExpected(SuiteCase one, CaseRunResult last) {
    return !one.expectsKnownBug()
        || last.finding().flatMap(CaseRunResult.Finding::knownBug).isPresent();
  }

  /** How many of the attempts of a case that has a bug did not find it. */
  public static int missed(List<CaseRunResult> attempts) {
    return (int) attempts.stream().filter(it -> it.ending() == CaseRunResult.Ending.VALID).count();
  }

  private static String reason(SuiteCase one, CaseStatus standing, List<CaseRunResult> attempts) {
    String first = attempts.getLast().why().stream().findFirst().orElse("");
    return switch (standing) {
      case PASSED -> passed(one, attempts);
      case MISSED ->
          "the %s%s, so the suite may also miss other bugs"
              .formatted(
                  one.expectsKnownBug()
                      ? "known bug was not found"
                      : "planted flaw was not detected",
                  missed(attempts) == 1 ? "" : " in " + missed(attempts) + " runs");
      case VIOLATION, UNKNOWN, ERROR, QUARANTINED, UNAVAILABLE, NOT_RUN -> first;
    };
  }

  private static String passed(SuiteCase one, List<CaseRunResult> attempts) {
    if (attempts.size() == 1) {
      return "";
    }
    int missed = one.expects() == SuiteCase.Expectation.INVALID ? missed(attempts) : 0;
    return "passed on attempt "
        + attempts.size()
        + (missed == 0 ? "" : ", with seed " + one.afterMissed(missed).option(SuiteCase.SEED));
  }
}
