package minos.suite.triage;

import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.quarantine.Quarantine;
import minos.suite.finding.FailureRate;
import minos.suite.finding.FindingHistory;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.PassedRuns;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;

/**
 * Finds the accepted findings whose rate has risen: the only sign of a second bug with an accepted
 * cause.
 */
final class RateRises {
  // For five findings, chance then turns at most one night in twenty red.
  private static final double RISK_ALONE = 0.005;
  private static final double RISK_TOGETHER = 0.025;

  private RateRises() {}

  /**
   * A finding with the entry that accepts it.
   *
   * @param widerPasses the earlier passes to count in place of the finding's own; may be empty
   */
  record Accepted(
      TrackedFinding finding, Quarantine entry, FailureRate tonight, List<PassedRuns> widerPasses) {

    /**
     * A finding's own rate is that in cases like its failed ones. If it spreads to others, all
     * cases count.
     */
    static Accepted of(
        TrackedFinding finding, Quarantine entry, NightRuns runs, FindingMemory past) {
      FailureRate rate = runs.caseRate(finding);
      if (runs.failedSetups(finding.key()).stream().allMatch(finding::couldShowIn)) {
        return new Accepted(finding, entry, rate, /* widerPasses= */ List.of());
      }
      PassedRuns passed = runs.passedRuns(finding.store(), it -> it.replay().isEmpty());
      return new Accepted(
          finding, entry, withPasses(rate, passed), past.passedRunsOf(finding.store()));
    }

    /** Changing the entry accepts the present rate, also in a gate that saves no findings. */
    boolean hasChangedEntry() {
      return finding.quarantine().filter(it -> !it.equals(entry.description())).isPresent();
    }
  }

  static List<Accepted> among(List<Accepted> accepted) {
    List<Accepted> compared =
        accepted.stream()
            .filter(it -> it.finding().key().symptom().isBroad() && !it.hasChangedEntry())
            .toList();
    return compared.stream()
        .filter(it -> it.tonight().failed() > 0)
        .filter(it ->
            hasRisen(List.of(it), RISK_ALONE) || hasRisen(ofSameKind(it, compared), RISK_TOGETHER))
        .toList();
  }

  /** One bug often has several causes, none of which rises clearly on its own. */
  private static List<Accepted> ofSameKind(Accepted one, List<Accepted> all) {
    Symptom symptom = one.finding().key().symptom();
    return all.stream()
        .filter(it -> it.finding().store().equals(symptom.store()))
        .filter(it -> it.finding().key().symptom().kind() == symptom.kind())
        .toList();
  }

  private static boolean hasRisen(List<Accepted> group, double risk) {
    FailureRate tonight =
        group.stream().map(Accepted::tonight).reduce(FailureRate.NONE, RateRises::together);
    return tonight.exceeds(usualRate(group), risk);
  }

  /** The rate of some findings together, since their last accepted rise. */
  static FailureRate usualRate(List<Accepted> group) {
    FailureRate usual = FailureRate.NONE;
    for (FailureRate night : acceptedNights(group)) {
      usual = night.exceeds(usual, RISK_TOGETHER) ? night : usual.plus(night);
    }
    return usual;
  }

  /** Oldest first. A rise that nobody has accepted is left out, or running again would hide it. */
  private static Collection<FailureRate> acceptedNights(List<Accepted> group) {
    Map<Instant, FailureRate> rates = new TreeMap<>();
    Set<Instant> notAccepted = new HashSet<>();
    for (Accepted each : group) {
      for (FindingHistory.Entry night : each.finding().history().sinceNewOrReturned().nights()) {
        rates.merge(night.night().started(), night.regularRuns(), RateRises::together);
        if (night.risenUnder().equals(Optional.of(each.entry().description()))) {
          notAccepted.add(night.night().started());
        }
      }
    }
    group.stream()
        .flatMap(it -> it.widerPasses().stream())
        .forEach(passed ->
            rates.computeIfPresent(
                passed.night().started(), (any, rate) -> withPasses(rate, passed)));
    rates.keySet().removeAll(notAccepted);
    return rates.values();
  }

  private static FailureRate withPasses(FailureRate rate, PassedRuns passed) {
    return new FailureRate(rate.failed(), rate.failed() + passed.total());
  }

  /** The findings of a night fail different runs, but share those that pass. */
  private static FailureRate together(FailureRate one, FailureRate other) {
    int failed = one.failed() + other.failed();
    return new FailureRate(failed, failed + Math.max(one.passed(), other.passed()));
  }
}
