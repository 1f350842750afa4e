package minos.cli.ci;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import minos.check.Validity;
import minos.check.aggregate.CheckFindings;
import minos.check.knossos.SecondOpinion;
import minos.cluster.KnownBug;
import minos.cluster.SystemUnderTest;
import minos.fault.Fault;
import minos.fault.FaultGroups;
import minos.fault.FaultRecord;
import minos.fault.FaultUnavailableException;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.StoreFailure;
import minos.outcome.stack.Signature;
import minos.report.FaultPeriod;
import minos.report.Paint;
import minos.report.picture.Contradiction;
import minos.report.run.RunReport;
import minos.report.run.ViolationCircumstances;
import minos.report.statistics.Percentiles;
import minos.results.FinishedRun;
import minos.run.StoreMemory;
import minos.run.trust.CrashFindings;
import minos.suite.CaseRunResult;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.time.WallClock;

/** Converts the outcome of a run to the result that a suite records for its case. */
public final class CaseRunResultFactory {
  private CaseRunResultFactory() {}

  /**
   * Returns the result of a run that reached a verdict.
   *
   * @param resultsFolder the base folder for the run's relative path
   * @param wallNanos real time from start to verdict
   */
  public static CaseRunResult of(
      RunReport report, String store, Path resultsFolder, long wallNanos) {
    return of(report, store, resultsFolder, wallNanos, new StoreMemory());
  }

  /** Likewise, for one of several runs that share a memory. */
  public static CaseRunResult of(
      RunReport report, String store, Path resultsFolder, long wallNanos, StoreMemory memory) {
    FinishedRun finished = report.finished();
    Validity validity = finished.outcome().validity();
    Optional<StoreFailure> failure = finished.outcome().storeFailure();
    boolean hasFinding =
        validity == Validity.INVALID
            || failure.filter(it -> isStoreToBlame(it, finished)).isPresent();
    return new CaseRunResult(
        switch (validity) {
          case VALID -> CaseRunResult.Ending.VALID;
          case UNKNOWN -> CaseRunResult.Ending.UNKNOWN;
          case INVALID -> CaseRunResult.Ending.INVALID;
        },
        /* isFaultUnavailable= */ false,
        reasons(report, failure),
        Optional.of(finished.info().repeatCommand(report.folder())),
        Optional.of(relativePath(resultsFolder, finished.folder().path())),
        hasFinding ? failure(report, store) : unavailability(finished, store, report),
        SecondOpinion.findIn(finished.verdict()).map(opinion -> opinion.comparison().label()),
        new CaseRunResult.Times(
            WallClock.now(), Duration.ofNanos(wallNanos), Duration.ofNanos(finished.checkNanos())),
        metrics(report, finished.faults(), memory),
        finished.coverage().notTested());
  }

  /** The result of a run that ended without a verdict. A crash at the start is its finding. */
  public static CaseRunResult of(Exception failure, SystemUnderTest system, long wallNanos) {
    Optional<Finding> crash = CrashFindings.atStart(failure);
    CaseRunResult result =
        CaseRunResult.error(
            FaultUnavailableException.isCauseOf(failure),
            WallClock.now(),
            (crash.isPresent() ? "SERVER FAILED: " : "Minos could not run this case: ")
                + failure.getMessage(),
            Duration.ofNanos(wallNanos));
    return crash.map(it -> result.with(startFinding(it, system.storeName()))).orElse(result);
  }

  /**
   * A store that served too little fails its case without a retry, so a team must be able to accept
   * that.
   */
  private static CaseRunResult.Failure unavailability(
      FinishedRun finished, String store, RunReport report) {
    if (finished.outcome().validity() != Validity.UNKNOWN || !wasUnavailable(finished)) {
      return CaseRunResult.Failure.NONE;
    }
    String anomaly = "served too little";
    Signature signature = new Signature(anomaly, /* frames= */ List.of()).asWeak();
    Occurrence occurrence =
        new Occurrence(
            new Symptom(
                store, Finding.Kind.UNAVAILABILITY, signature, /* needsFaultsToIdentify= */ false),
            report.reasons().getFirst(),
            faultGroups(finished.faults(), /* untilNanos= */ Long.MAX_VALUE),
            /* symptomClass= */ Optional.empty());
    return new CaseRunResult.Failure(
        anomaly,
        /* circumstances= */ "",
        signature.fingerprint(),
        /* firstSeen= */ Optional.empty(),
        /* knownBug= */ Optional.empty(),
        List.of(occurrence));
  }

  private static CaseRunResult.Failure startFinding(Finding crash, String store) {

    return new CaseRunResult.Failure(
        StoreFailure.SERVER_FAILED.displayName(),
        Paint.harmless("at its start with " + crash.signature().describe()),
        crash.fingerprint(),
        /* firstSeen= */ Optional.empty(),
        /* knownBug= */ Optional.empty(),
        List.of(Occurrence.of(crash, store, /* workload= */ "", /* faultGroups= */ List.of())));
  }

  /**
   * Whether the store is certainly to blame. A failed server always counts against the store. Other
   * failures, such as a late recovery, count only if the machine was not overloaded.
   */
  private static boolean isStoreToBlame(StoreFailure failure, FinishedRun finished) {
    return failure == StoreFailure.SERVER_FAILED
        || !finished.outcome().hasDoubtFrom(RunCheck.OVERLOAD);
  }

  static String relativePath(Path resultsFolder, Path folder) {
    return resultsFolder
        .toAbsolutePath()
        .normalize()
        .relativize(folder.toAbsolutePath().normalize())
        .toString()
        .replace('\\', '/');
  }

  /**
   * The verdict's reasons, plus a note if a planted bug (flaw) went undetected. CI shows only the
   * first reason, so it is prefixed with the kind of failure.
   */
  private static List<String> reasons(RunReport report, Optional<StoreFailure> failure) {
    List<String> reasons = new ArrayList<>(report.reasons());
    failure.ifPresent(it ->
        reasons.set(0, it.displayName().toUpperCase(Locale.ROOT) + ": " + reasons.getFirst()));
    report
        .outcome()
        .cause()
        .ifPresent(cause -> reasons.set(0, reasons.getFirst() + " " + cause.sentence()));
    report.missedFlawNote().ifPresent(flawNote -> reasons.add("Flaw " + flawNote + "."));
    return List.copyOf(reasons);
  }

  private static CaseRunResult.Failure failure(RunReport report, String store) {
    Finding first = report.outcome().distinctFindings().getFirst();
    return new CaseRunResult.Failure(
        anomaly(first, report),
        circumstances(first, report),
        first.identity(workload(report.finished())).fingerprint(),
        /* firstSeen= */ Optional.empty(),
        report.info().knownBug().map(KnownBug::toString),
        occurrences(report.finished(), store));
  }

  private static String anomaly(Finding first, RunReport report) {
    if (first.check() == RunCheck.LOG_REPORTS && first.hasSpecificSignature()) {
      return first.kind().displayName();
    }
    String name =
        report
            .outcome()
            .storeFailure()
            .map(StoreFailure::displayName)
            .or(() -> report.contradiction().map(Contradiction::anomaly))
            .orElse(
                first.check() == RunCheck.HISTORY
                    ? "not linearizable"
                    : "failed check of " + first.check().label());
    return name.equals(CheckFindings.DEFAULT_ANOMALY)
        ? name + " in " + workload(report.finished())
        : name;
  }

  private static String circumstances(Finding first, RunReport report) {
    if (first.kind() != Finding.Kind.CONTRADICTION && first.hasSpecificSignature()) {
      return Paint.harmless(
          first.kind() == Finding.Kind.HANG
              ? "in " + String.join(", ", first.signature().frames())
              : "with " + first.signature().describe());
    }
    return report
        .contradiction()
        .map(it ->
            ViolationCircumstances.describe(
                it, report.faultPeriods(), report.nodeActivity().nodes()))
        .orElse("");
  }

  private static String workload(FinishedRun finished) {
    return finished.info().test().clients().workload();
  }

  private static List<Occurrence> occurrences(FinishedRun finished, String store) {
    Map<Symptom, Occurrence> occurrences = new LinkedHashMap<>();
    for (Finding finding : finished.outcome().distinctFindings()) {
      boolean countsAgainstStore =
          finding.isViolation()
              || StoreFailure.forCheck(finding.check())
                  .map(failure -> isStoreToBlame(failure, finished))
                  .orElse(true);
      if (countsAgainstStore) {
        Occurrence occurrence =
            Occurrence.of(
                finding,
                store,
                workload(finished),
                faultGroups(finished.faults(), seenAtNanos(finding)));
        occurrences.putIfAbsent(occurrence.symptom(), occurrence);
      }
    }
    return List.copyOf(occurrences.values());
  }

  /**
   * When the finding appeared, or {@code Long.MAX_VALUE} if that is unknown. Later faults cannot
   * have caused it.
   */
  private static long seenAtNanos(Finding finding) {
    if (finding.check() != RunCheck.HISTORY) {
      return Long.MAX_VALUE;
    }
    return finding.evidence().counterexample().stream()
        .flatMap(example -> example.core().stream())
        .mapToLong(operation -> operation.completion().orElse(operation.invocation()).time())
        .max()
        .orElse(Long.MAX_VALUE);
  }

  private static List<String> faultGroups(List<FaultRecord> faults, long untilNanos) {
    return FaultGroups.of(
        faults.stream()
            .filter(fault -> fault.injectedNanos() != null && !fault.hitNoNode())
            .filter(fault -> fault.requestedNanos() <= untilNanos)
            .map(FaultRecord::fault));
  }

  private static CaseRunResult.FaultCounts faultCounts(List<FaultRecord> records) {
    List<FaultRecord> faultsWithTarget =
        records.stream().filter(fault -> !fault.hitNoNode()).toList();
    return new CaseRunResult.FaultCounts(
        faultsWithTarget.size(),
        faultsWithTarget.stream().filter(FaultRecord::proven).count(),
        faultsWithTarget.stream().filter(FaultRecord::healed).count());
  }

  private static CaseRunResult.Metrics metrics(
      RunReport report, List<FaultRecord> faults, StoreMemory memory) {
    Map<String, Long> slowestRecoveryMillisByFamily = new TreeMap<>();
    for (FaultPeriod period : report.faultPeriods()) {
      report
          .availability()
          .impactOf(period)
          .nanosToFirstOk()
          .ifPresent(nanos ->
              slowestRecoveryMillisByFamily.merge(
                  period.family(), TimeUnit.NANOSECONDS.toMillis(nanos), Math::max));
    }
    Map<String, Integer> situations = new TreeMap<>();
    report
        .finished()
        .coverage()
        .background()
        .situations()
        .forEach((situation, count) -> situations.put(situation.label(), count));
    Percentiles latencies = report.statistics().overallLatency();

    return new CaseRunResult.Metrics(
        report.statistics().ok(),
        report.statistics().fail(),
        report.statistics().info(),
        Optional.of(latencies.p99Nanos() / 1_000).filter(any -> latencies.count() > 0),
        faultCounts(faults),
        slowestRecoveryMillisByFamily,
        faultGroups(faults, /* untilNanos= */ Long.MAX_VALUE),
        situations,
        List.copyOf(report.finished().coverage().tested()),
        wasUnavailable(report.finished()),
        Optional.of(report.finished().countedRounds()),
        memory.addToTable(report.finished().coverage().background().errorPaths()).labels());
  }

  /**
   * An overloaded machine, a fault that stayed, or a damaged file would be other causes. A change
   * of members is not: the store must serve with any members, and only a store that serves can undo
   * it.
   */
  private static boolean wasUnavailable(FinishedRun finished) {
    Outcome outcome = finished.outcome();
    List<FaultRecord> stayed =
        finished.faults().stream().filter(it -> !it.healed() && !it.hitNoNode()).toList();
    return (outcome.hasDoubtFrom(RunCheck.PROGRESS)
            || outcome.hasDoubtFrom(RunCheck.REPLICAS)
            || (outcome.hasDoubtFrom(RunCheck.RECOVERY) && !stayed.isEmpty()))
        && !outcome.hasDoubtFrom(RunCheck.OVERLOAD)
        && !outcome.hasDoubtFrom(RunCheck.DAMAGE)
        && stayed.stream().allMatch(it -> it.fault().family() == Fault.Family.MEMBERS);
  }
}
