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

  record Accepted(TrackedFinding finding, Quarantine entry, FailureRate tonight) {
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
    rates.keySet().removeAll(notAccepted);
    return rates.values();
  }

  /** The findings of a night fail different runs, but share those that pass. */
  private static FailureRate together(FailureRate one, FailureRate other) {
    int failed = one.failed() + other.failed();
    return new FailureRate(failed, failed + Math.max(one.passed(), other.passed()));
  }
}
