package minos.suite.finding;

import java.util.Optional;
import minos.quarantine.Quarantine;
import minos.results.Scenario;
import minos.suite.finding.FindingHistory.Entry;

/**
 * A finding over the nights: the content of its folder.
 *
 * @param formerly the provisional fingerprint of a finding that was joined with it
 * @param example the occurrence with the best scenario
 * @param quarantine the one that covered it in its latest night, in words
 */
public record TrackedFinding(
    String fingerprint,
    Optional<String> formerly,
    Occurrence example,
    Span span,
    FindingHistory history,
    Optional<String> quarantine) {

  /**
   * When a bug was there; for one that has returned, the second time.
   *
   * @param lastCommitWithout the guilty commit comes after it; empty if too few runs passed before
   */
  public record Span(Optional<String> lastCommitWithout, Night first, Night last) {}

  public FindingKey key() {
    return example.key();
  }

  public String store() {
    return example.symptom().store();
  }

  public FindingStatus status() {
    return history.status();
  }

  public boolean isOpen() {
    return status() != FindingStatus.GONE;
  }

  /** Whether an entry with {@code cases} has covered it in its latest night. */
  public boolean isCoveredByCasesOf(Quarantine entry) {
    return entry.cases().isPresent() && quarantine.equals(Optional.of(entry.sentence()));
  }

  /** Whether its scenario has ever failed when it was repeated. */
  public boolean isReproducible() {
    return example.scenario().isPresent() && scenarioRate().failed() > 0;
  }

  /** How many more replays must pass until it is gone. */
  public long replaysUntilGone() {
    return scenarioRate().passesToRuleOut(Scenario.DOUBT) - passedReplays();
  }

  /** Since its last failure. */
  public int passedReplays() {
    return history.sinceLastFailure().sum(Entry::replays).runs();
  }

  /** How often the cases of the suite show it. */
  public FailureRate caseRate() {
    return history.whileFailing().sum(Entry::cases);
  }

  /** Whether enough runs have passed for its rate: replays, or else cases of the suite. */
  public boolean isRuledOut() {
    FindingHistory passed = history.sinceLastFailure();
    if (isReproducible() && passedReplays() > 0) {
      return replaysUntilGone() <= 0;
    }
    int runs = passed.sum(Entry::cases).runs();
    return runs >= caseRate().passesToRuleOut(Scenario.DOUBT)
        || (runs > 0 && passed.nights().size() == Night.KEPT);
  }

  private FailureRate scenarioRate() {
    return example.scenarioRate().plus(history.whileFailing().sum(Entry::replays));
  }

  public TrackedFinding with(FindingHistory other) {
    return new TrackedFinding(fingerprint, formerly, example, span, other, quarantine);
  }

  public TrackedFinding with(Occurrence other) {
    return new TrackedFinding(fingerprint, formerly, other, span, history, quarantine);
  }

  public TrackedFinding with(Span other) {
    return new TrackedFinding(fingerprint, formerly, example, other, history, quarantine);
  }

  public TrackedFinding quarantined(Optional<String> how) {
    return new TrackedFinding(fingerprint, formerly, example, span, history, how);
  }
}
