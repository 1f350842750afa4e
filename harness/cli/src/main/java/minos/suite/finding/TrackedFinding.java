package minos.suite.finding;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import minos.quarantine.Quarantine;
import minos.results.ConfirmationRule;
import minos.results.PassedReplays;
import minos.results.Scenario;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.suite.finding.FindingHistory.Entry;

/**
 * A finding tracked across nights (suite runs), as stored in its folder.
 *
 * @param formerFingerprint the fingerprint under which version 0.5.0 had stored it before, if any
 * @param sampleOccurrence the occurrence with the best scenario (a fault script that reproduces the
 *     finding); replays run that scenario, which has a file of its own
 * @param quarantine a description of its quarantine entry in the latest night, if any
 */
@JsonPropertyOrder({"fingerprint", "status", "title", "formerly", "quarantine"})
public record TrackedFinding(
    String fingerprint,
    @JsonProperty("formerly") Optional<String> formerFingerprint,
    @JsonUnwrapped @JsonIgnoreProperties(value = "scenario", allowSetters = true)
        Occurrence sampleOccurrence,
    @JsonUnwrapped Span span,
    @JsonUnwrapped FindingHistory history,
    Optional<String> quarantine) {

  /**
   * The period in which a bug was present. A new period begins if a fixed bug returns.
   *
   * @param lastGoodCommit the last commit known to be free of the bug; empty if too few earlier
   *     runs passed
   * @param failedSetups those of the cases that failed; version 0.5.0 stored none
   */
  public record Span(
      @JsonProperty("lastCommitWithout") Optional<String> lastGoodCommit,
      Instant firstSeen,
      Optional<String> firstCommit,
      Instant lastSeen,
      Optional<String> lastCommit,
      @JsonProperty("failedIn") @JsonInclude(NON_EMPTY) List<CaseSetup> failedSetups) {
    public Span(Optional<String> lastGoodCommit, Night first, Night last, List<CaseSetup> setups) {
      this(lastGoodCommit, first.started(), first.commit(), last.started(), last.commit(), setups);
    }

    public Night first() {
      return new Night(firstSeen, firstCommit);
    }

    public Night last() {
      return new Night(lastSeen, lastCommit);
    }
  }

  public Symptom key() {
    return sampleOccurrence.key();
  }

  public Symptom symptom() {
    return sampleOccurrence.symptom();
  }

  public String store() {
    return symptom().store();
  }

  /**
   * Whether version 0.5.0 stored this finding, and would have taken the occurrence for it. That
   * version had other signatures, so only a replay of the scenario can tell for sure.
   */
  public boolean mayContinueAs(Occurrence occurrence) {
    boolean isOfOldVersion =
        symptom().needsFaultsToIdentify()
            || (span.failedSetups().isEmpty()
                && formerFingerprint.isEmpty()
                && sampleOccurrence.symptomClass().isEmpty());
    return isOfOldVersion
        && store().equals(occurrence.symptom().store())
        && symptom().kind() == occurrence.symptom().kind()
        && occurrence.symptomClass().stream().allMatch(symptom().signature()::equals);
  }

  /** Findings that showed in the same night were told apart, and stay apart. */
  public boolean beganAfter(TrackedFinding other) {
    return span.firstSeen().isAfter(other.span.lastSeen());
  }

  @JsonProperty
  public String title() {
    return sampleOccurrence.describe();
  }

  @JsonProperty
  public FindingStatus status() {
    return history.status();
  }

  public boolean isOpen() {
    return status() != FindingStatus.GONE;
  }

  /** Whether the entry quarantines cases by name, and covered this finding in its latest night. */
  public boolean hasCaseQuarantine(Quarantine entry) {
    return entry.casePattern().isPresent() && quarantine.equals(Optional.of(entry.description()));
  }

  /** Whether the scenario has failed, and had not stopped failing before the cases did. */
  public boolean isReproducible() {
    return replayFailureRate().failed() > 0
        && replaysNeededAfter(history.failingPeriod().passedReplaysInARow()) > 0;
  }

  /**
   * Whether the bug of the scenario is fixed after these further passes, even if cases have failed
   * meanwhile.
   */
  public boolean isScenarioRuledOutBy(PassedReplays more) {
    return replaysNeededAfter(history.sinceNewOrReturned().passedReplaysInARow().plus(more)) <= 0;
  }

  /** By the same rule as {@code minos replay}. */
  private long replaysNeededAfter(PassedReplays passed) {
    return replayedScenario().map(it -> it.rule().passesNeeded(passed)).orElse(Long.MAX_VALUE)
        - passed.runs();
  }

  /** The passes since the last failure, and how many the finding needs to count as gone. */
  public record Passes(int count, long needed, boolean areReplays) {}

  /** The passes so far, if one of them would have failed with a chance of nine in ten. */
  public Optional<Passes> probableFix() {
    boolean areReplays = isDecidedByReplays();
    FailureRate rate = areReplays ? replayFailureRate() : caseFailureRate();
    int count = areReplays ? passedReplayCount() : passedCaseCount();
    // Laplace's rule: one failure in one run does not mean that every run fails.
    double chanceToPass = (rate.passed() + 1.0) / (rate.runs() + 2);
    if (!isOpen() || rate.failed() == 0 || Math.pow(chanceToPass, count) > 0.1) {
      return Optional.empty();
    }
    // Cases without the finding's faults do not count, so at least one more is needed.
    long needed =
        areReplays
            ? count + replaysUntilGone()
            : rate.passesToRuleOut(ConfirmationRule.FALSE_CONFIRMATION_RISK);
    return Optional.of(new Passes(count, Math.max(count + 1L, needed), areReplays));
  }

  public boolean isDecidedByReplays() {
    return isReproducible() && passedReplayCount() > 0;
  }

  private int passedCaseCount() {
    return history.sinceLastFailure().sum(Entry::regularRuns).runs();
  }

  /** How many more replays must pass before the finding counts as gone. */
  public long replaysUntilGone() {
    return replaysUntilGoneAfter(PassedReplays.NONE);
  }

  public long replaysUntilGoneAfter(PassedReplays tonight) {
    return replaysNeededAfter(history.sinceLastFailure().passedReplays().plus(tonight));
  }

  /** The number of replays that have passed since the last failure. */
  public int passedReplayCount() {
    return history.sinceLastFailure().sum(Entry::replays).runs();
  }

  /**
   * Whether a case is like those that failed. For a finding of 0.5.0, only its scenario can tell.
   */
  public boolean couldShowIn(CaseSetup setup) {
    if (!span.failedSetups().isEmpty()) {
      return span.failedSetups().contains(setup);
    }
    return sampleOccurrence.scenario().stream()
        .map(Scenario::test)
        .allMatch(it ->
            setup.equals(
                CaseSetup.of(
                    it.clients().workload(),
                    setup.nodes(),
                    RunDescription.of(it).get(RunOptions.VAR))));
  }

  /** How often the finding occurs in the cases of the suite. */
  public FailureRate caseFailureRate() {
    return history.failingPeriod().sum(Entry::regularRuns);
  }

  /**
   * Whether enough runs have passed to rule the bug out, given its failure rate. Counts replays if
   * the scenario is reproducible and at least one replay has passed. Otherwise counts the runs of
   * regular cases.
   *
   * @param passesWithItsFaults how many cases since its last failure had the faults of that one
   */
  public boolean isRuledOut(int passesWithItsFaults) {
    FindingHistory passedNights = history.sinceLastFailure();
    if (isDecidedByReplays()) {
      return replaysUntilGone() <= 0;
    }
    int passedCaseRuns = Math.min(passesWithItsFaults, passedCaseCount());
    boolean passedInAllKeptNights =
        passedCaseRuns > 0 && passedNights.nights().size() == Night.NIGHTS_KEPT;
    return passedCaseRuns
            >= caseFailureRate().passesToRuleOut(ConfirmationRule.FALSE_CONFIRMATION_RISK)
        || passedInAllKeptNights;
  }

  private FailureRate replayFailureRate() {
    return replayedScenario().map(FailureRate::of).orElse(FailureRate.NONE);
  }

  /** The scenario, with the rate that shrinking and the nights have measured together. */
  private Optional<Scenario> replayedScenario() {
    // The latest passes may follow a fix, while another bug fails the cases.
    FindingHistory failing = history.failingPeriod().untilLastFailedReplay();
    return sampleOccurrence
        .scenario()
        .map(it -> it.withReplays(failing.sum(Entry::replays).failed(), failing.passedReplays()));
  }

  public TrackedFinding with(FindingHistory other) {
    return new TrackedFinding(
        fingerprint, formerFingerprint, sampleOccurrence, span, other, quarantine);
  }

  public TrackedFinding with(Occurrence other) {
    return new TrackedFinding(fingerprint, formerFingerprint, other, span, history, quarantine);
  }

  public TrackedFinding with(Span other) {
    return new TrackedFinding(
        fingerprint, formerFingerprint, sampleOccurrence, other, history, quarantine);
  }

  public TrackedFinding withQuarantine(Optional<String> description) {
    return new TrackedFinding(
        fingerprint, formerFingerprint, sampleOccurrence, span, history, description);
  }
}
