package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that is remembered from night to night: the content of {@code --findings}.
 *
 * @param passed for each store, the oldest night first
 */
public record FindingMemory(List<TrackedFinding> findings, List<PassedRuns> passed) {
  public static final FindingMemory EMPTY = new FindingMemory(List.of(), List.of());

  /** The chance of blaming too late a commit, if the bug is as rare as its counts allow. */
  private static final double RANGE_DOUBT = 0.1;

  /** Forgets the counts of a night, so that one that is resumed or merged again counts once. */
  public FindingMemory without(Night night) {
    return new FindingMemory(
        findings.stream().map(it -> it.with(it.history().without(night))).toList(),
        passed.stream().filter(it -> !it.night().started().equals(night.started())).toList());
  }

  public Optional<TrackedFinding> find(FindingKey key) {
    return findings.stream().filter(it -> it.key().equals(key)).findFirst();
  }

  public Optional<TrackedFinding> find(String fingerprint) {
    return findings.stream().filter(it -> it.fingerprint().equals(fingerprint)).findFirst();
  }

  public FindingMemory and(PassedRuns tonight) {
    Stream<PassedRuns> ofOthers = passed.stream().filter(it -> !it.store().equals(tonight.store()));
    return new FindingMemory(
        findings,
        Stream.concat(ofOthers, Night.append(passedIn(tonight.store()), tonight).stream())
            .toList());
  }

  /**
   * The latest commit that was free of a bug. The night before its first occurrence may have missed
   * it: for one that shows in 6 of 30 runs, this goes back until 24 runs with its faults have
   * passed.
   */
  public Optional<String> lastCommitWithout(TrackedFinding finding) {
    Night first = finding.span().first();
    Optional<Night> gone =
        finding.history().lastGone().filter(it -> it.started().isBefore(first.started()));
    List<PassedRuns> nights = passedIn(finding.store());
    long needed = finding.caseRate().passesToRuleOut(RANGE_DOUBT);
    for (PassedRuns earlier : nights.reversed()) {
      Night night = earlier.night();
      if (night.started().isBefore(first.started()) && !night.commit().equals(first.commit())) {
        needed -= earlier.with(finding.example().faults());
        if (needed <= 0 || gone.equals(Optional.of(night))) {
          return night.commit();
        }
      }
    }
    // The nights that gave an earlier answer may be forgotten by now.
    return nights.size() < Night.KEPT
        ? Optional.empty()
        : finding.span().lastCommitWithout().or(() -> gone.flatMap(Night::commit));
  }

  private List<PassedRuns> passedIn(String store) {
    return passed.stream().filter(it -> it.store().equals(store)).toList();
  }
}
