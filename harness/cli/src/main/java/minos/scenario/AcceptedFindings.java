package minos.scenario;

import java.time.LocalDate;
import java.time.ZoneOffset;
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
  public static final AcceptedFindings NONE = new AcceptedFindings("", List.of());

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
    return entryFor(Symptom.of(finding, store, workload));
  }

  /** The entry for the first finding of a run, if the run has findings and all are accepted. */
  public Optional<Quarantine> entryFor(CaseRunResult run) {
    List<Optional<Quarantine>> found =
        run.occurrences().stream().map(it -> entryFor(it.symptom())).toList();
    return found.isEmpty() || found.contains(Optional.empty())
        ? Optional.empty()
        : found.getFirst();
  }

  private Optional<Quarantine> entryFor(Symptom symptom) {
    return entries.stream()
        .filter(it ->
            it.covers(store, symptom.fingerprint())
                || it.covers(store, symptom.fingerprintWithStore()))
        .findFirst();
  }
}
