package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.fault.FaultGroups;
import minos.quarantine.Quarantine;

/**
 * The findings section of a suite's report.
 *
 * @param quarantine the quarantine entries of the suite and of its stores
 * @param folder the value of {@code --findings}
 * @param findings the open and newly fixed findings, first those whose status has changed
 * @param warnings messages that do not affect the verdict
 */
public record FindingSummary(
    Optional<String> commit,
    List<Quarantine> quarantine,
    Optional<String> folder,
    List<TrackedFinding> findings,
    List<String> warnings) {
  public static final FindingSummary NONE =
      of(/* commit= */ Optional.empty(), /* quarantine= */ List.of());

  /** Creates the initial summary, before failures are matched to findings. */
  public static FindingSummary of(Optional<String> commit, List<Quarantine> quarantine) {
    return new FindingSummary(
        commit,
        quarantine,
        /* folder= */ Optional.empty(),
        /* findings= */ List.of(),
        /* warnings= */ List.of());
  }

  public Optional<TrackedFinding> find(String fingerprint) {
    return findings.stream().filter(it -> it.fingerprint().equals(fingerprint)).findFirst();
  }

  /** Describes what goes untested because of quarantined findings, in one line per finding. */
  public List<String> notTested(String store) {
    return findings.stream()
        .filter(it ->
            it.store().equals(store)
                && it.key().symptom().needsFaultsToIdentify()
                && it.quarantine().isPresent())
        .filter(it -> quarantine.stream().anyMatch(entry -> entry.covers(store, it.fingerprint())))
        .map(FindingSummary::describeGap)
        .toList();
  }

  private static String describeGap(TrackedFinding finding) {
    List<String> triggeringFaults = finding.key().trigger().orElse(List.of());
    if (triggeringFaults.isEmpty()) {
      return "other bugs that show as '%s': they would count as the quarantined %s"
          .formatted(finding.key().symptom().describe(), finding.fingerprint());
    }
    String triggers =
        finding.sampleOccurrence().triggers().stream()
            .map(FindingSummary::describeTrigger)
            .collect(Collectors.joining(", "));
    return "%s: omitted from cases that have other faults, so that the quarantined %s does not mask other bugs"
        .formatted(triggers, finding.fingerprint());
  }

  private static String describeTrigger(List<String> faultGroups) {
    return faultGroups.stream()
        .map(FaultGroups::displayName)
        .collect(Collectors.joining(" together with "));
  }
}
