package minos.scenario;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import minos.cluster.SystemUnderTest;
import minos.outcome.Finding;
import minos.quarantine.Quarantine;
import minos.store.DescribedStoreSystem;
import minos.suite.CaseRunResult;
import minos.suite.finding.Symptom;
import minos.time.WallClock;

/**
 * The findings that the description of a store accepts, for the commands that keep no memory of
 * nights.
 */
public record AcceptedFindings(String store, List<Quarantine> entries) {

  /** Leaves out the entries that have expired. */
  public static AcceptedFindings of(SystemUnderTest system) {
    LocalDate today = LocalDate.ofInstant(WallClock.now(), ZoneOffset.UTC);
    List<Quarantine> all =
        system instanceof DescribedStoreSystem store
            ? store.suiteSettings().quarantine()
            : List.of();
    return new AcceptedFindings(
        system.storeName(), all.stream().filter(it -> !it.isExpired(today)).toList());
  }

  public Optional<Quarantine> entryFor(Finding finding, String workload) {
    return entryFor(finding.identity(workload).fingerprint());
  }

  /** The entry for the first finding of a run, if the run has findings and all are accepted. */
  public Optional<Quarantine> entryFor(CaseRunResult run) {
    List<Optional<Quarantine>> found =
        run.occurrences().stream().map(it -> entryFor(it.symptom().fingerprint())).toList();
    return found.isEmpty() || found.contains(Optional.empty())
        ? Optional.empty()
        : found.getFirst();
  }

  private Optional<Quarantine> entryFor(String fingerprint) {
    return entries.stream().filter(it -> covers(it, fingerprint)).findFirst();
  }

  /** Without the entries of these findings: they are the bug that the user is working on. */
  public AcceptedFindings without(Collection<String> fingerprints) {
    return new AcceptedFindings(
        store,
        entries.stream()
            .filter(entry -> fingerprints.stream().noneMatch(it -> covers(entry, it)))
            .toList());
  }

  public AcceptedFindings without(List<Finding> findings, String workload) {
    return without(findings.stream().map(it -> it.identity(workload).fingerprint()).toList());
  }

  private boolean covers(Quarantine entry, String fingerprint) {
    return entry.covers(store, fingerprint)
        || entry.covers(store, Symptom.withStore(fingerprint, store));
  }
}
