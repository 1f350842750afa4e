package minos.execution;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.knossos.SecondOpinionChecker;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.history.format.FieldNames;
import minos.history.format.HistoryTooLongException;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.log.MinosLog;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.UnwrittenValues;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.VerdictJson;
import minos.results.logs.NodeLogs;
import minos.run.Coverage;
import minos.run.DescribedStore;
import minos.run.RunChecker;
import minos.run.TimedCheck;
import minos.run.series.Neighbourhood;
import minos.run.trust.RunTrustCheck;
import minos.secret.Masker;
import minos.untested.NotTested;

/** Checks the recorded history of a run, and stores the verdict. */
final class CheckPhase {
  private static final MinosLog LOG = MinosLog.of(CheckPhase.class);

  private final RunRequest request;
  private final RunListener listener;
  private final TimedCheck timedCheck;
  private volatile boolean checking;
  private volatile boolean stopRequested;

  /** A history with its verdict, and with another violation if one is behind wrong values. */
  record CheckedHistory(
      History history, Verdict verdict, Optional<UnwrittenValues.Rest> rest, long checkNanos) {
    Outcome addTo(Outcome outcome) {
      Outcome whole = outcome.withHistoryVerdict(verdict, history.operations());
      return rest.map(it -> whole.withFindingsOfRest(it.outcome())).orElse(whole);
    }
  }

  CheckPhase(RunRequest request, RunListener listener) {
    this.request = request;
    this.listener = listener;
    this.timedCheck = new TimedCheck(request.test().limits());
  }

  /** Cancels a running history check, and skips {@link #checkRepeatability}. Thread-safe. */
  void cancelAndSkipRerun() {
    stopRequested = true;
    if (checking) {
      timedCheck.cancel();
    }
  }

  /** Cancels a running check. One that starts later has its usual time limit. Thread-safe. */
  void cancel() {
    timedCheck.cancel();
  }

  FinishedRun checkAndStore(
      RunFolder folder, LoadPhase.Result loadResult, Optional<Neighbourhood.Stay> stay)
      throws FileAccessException {
    folder.write("faults.json", FaultsJson.toJson(loadResult.faults()));
    listener.onPhase("checking the history");
    checking = true;
    CheckedHistory checked = checkHistory(folder, loadResult.liveChecker());
    NodeLogs logs = NodeLogs.of(folder, loadResult.info(), checked.history());
    LogLineCheck logLineCheck =
        new LogLineCheck(
            request.system().profile().logLineRules(),
            loadResult.faults(),
            request.test().deployment().world());
    AntithesisAssertions assertions = new AntithesisAssertions(logLineCheck::isExcusedByFault);
    Outcome outcome =
        checkRepeatability(logLineCheck.addTo(loadResult.outcome(), logs), checked.history());
    if (request.system().logFormat().isPresent()) {
      outcome =
          ServerLogCheck.addTo(
              outcome, request.system().logFormat().get(), logs, loadResult.faults());
    }
    if (!request.test().isSimulated()) {
      assertions.read(logs);
      outcome =
          outcome
              .withFindings(SanitizerReports.findIn(logs))
              .withFindings(deadThreads(outcome, logLineCheck).findIn(logs))
              .withFindings(assertions.findings())
              .withDoubts(AntithesisAssertions.lostOutputDoubts(logs))
              .withDoubts(RunTrustCheck.conditionalWriteDoubts(checked.history().operations()));
    }
    outcome = checked.addTo(outcome.mapStrings(Masker::maskOutput));
    RunLineage lineage =
        new RunLineage(folder, loadResult, checked, outcome, request.runnableTest().workload());
    outcome = unlessDisturbed(lineage.explainedOutcome(), stay);
    Coverage coverage =
        withLateGaps(loadResult.coverage(), assertions, lineage)
            .withSyncedWrites(lineage.syncedWrites());
    folder.write(
        "verdict.json",
        VerdictJson.toJson(outcome, checked.checkNanos(), coverage, loadResult.faults()));
    Verdict verdict = outcome.verdict();
    LOG.info("{} {}", verdict.validity(), verdict.reasons());
    Optional<KnownBug> matchedBug = knownBug(outcome, loadResult.faults());
    RunInfo info = matchedBug.map(loadResult.info()::withKnownBug).orElse(loadResult.info());
    if (matchedBug.isPresent()) {
      info.writeTo(folder);
    }
    return new FinishedRun(
        folder,
        info,
        checked.history(),
        outcome,
        loadResult.faults(),
        coverage,
        checked.checkNanos());
  }

  /** A finding counts only if no other cluster can have caused it. */
  private static Outcome unlessDisturbed(Outcome outcome, Optional<Neighbourhood.Stay> stay) {
    return stay.flatMap(Neighbourhood.Stay::interference)
        .filter(any -> !outcome.findings().isEmpty())
        .map(why ->
            Outcome.aborted(why)
                .withHistoryVerdict(
                    Verdict.unknown(
                        outcome.historyVerdict().checker(), "The history proves nothing."),
                    /* operations= */ List.of()))
        .orElse(outcome);
  }

  /** Leaves out what another finding reports, and what a fault or the description allows. */
  private DeadThreads deadThreads(Outcome outcome, LogLineCheck logLines) {
    Crashes crashes = Crashes.of(outcome);
    return new DeadThreads((line, report) -> {
      // The text of a report may go on into later errors.
      String death = line.text() + "\n" + report.signature().reason();
      return crashes.include(line)
          || crashes.have(report.signature())
          || logLines.forbids(death)
          || logLines.isExcusedByFault(line)
          || logLines.isDuringStop(line)
          || (request.system() instanceof DescribedStore store && store.expectsExit(death));
    });
  }

  private static Coverage withLateGaps(
      Coverage coverage, AntithesisAssertions assertions, RunLineage lineage) {
    // An aborted run has no list of what it did not test. Listing only the assertions would imply
    // that everything else was tested.
    if (coverage.equals(Coverage.NONE)) {
      return coverage;
    }
    Stream<NotTested> late = Stream.concat(lineage.missingSync().stream(), assertions.notTested());
    return coverage
        .withNotTested(NotTested.sorted(Stream.concat(late, coverage.notTested().stream())))
        .plusTested(assertions.tested());
  }

  /**
   * The known bug of the store that explains the verdict; empty if the run is valid or found
   * something new.
   */
  private Optional<KnownBug> knownBug(Outcome outcome, List<FaultRecord> faults) {
    if (outcome.validity() == Validity.VALID) {
      return Optional.empty();
    }

    Set<String> injectedFaults =
        faults.stream().filter(FaultRecord::proven).map(it -> it.fault().label()).collect(toSet());
    String workload = request.test().clients().workload();
    return request
        .system()
        .explain(new ObservedViolation(workload, outcome.anomalies(), injectedFaults));
  }

  /** Runs a simulation again with the same seed, to check that it yields the same history. */
  private Outcome checkRepeatability(Outcome outcome, History history) {
    boolean skipsRerun =
        !request.checksRepeatability()
            || stopRequested
            || history.ops().isEmpty()
            || outcome.hasDoubtFrom(RunCheck.REPEATABILITY);
    if (skipsRerun) {
      return outcome;
    }
    listener.onPhase("running the seed again");
    LOG.info("running the seed again");
    return outcome.withCheckResult(
        RunCheck.REPEATABILITY, new RepeatabilityCheck(request.runnableTest()).check(history));
  }

  /**
   * Checks the recorded history; if that does not fit in memory, uses the result of the check that
   * ran during the load.
   */
  CheckedHistory checkHistory(RunFolder folder, Optional<LiveChecker> live)
      throws FileAccessException {
    Checker workloadChecker = request.runnableTest().checker();
    Checker checker =
        SecondOpinionChecker.wrapIfLinearizability(workloadChecker, request.knossos());
    try {
      History history =
          readHistory(
              folder,
              FieldNames.DEFAULT.forCustomModel(RunChecker.hasCustomModel(workloadChecker)));
      TimedCheck.TimedVerdict timed = timedCheck.check(history, checker);
      Verdict verdict =
          live.map(liveChecker -> liveChecker.combinedWith(timed.verdict()))
              .orElse(timed.verdict());
      if (verdict.validity() == Validity.VALID) {
        verdict =
            AbsentKeyReading.of(history)
                .filter(it ->
                    timedCheck.check(it.history(), workloadChecker).verdict().validity()
                        != Validity.VALID)
                .map(it -> Verdict.unknown(checker.name(), it.advice()))
                .orElse(verdict);
      }
      return new CheckedHistory(
          history,
          verdict,
          timedCheck.findRest(history, verdict, workloadChecker),
          timed.elapsedNanos());
    } catch (HistoryTooLongException e) {
      String why = "No operations are shown: " + e.getMessage() + ".";
      Verdict verdict =
          live.map(liveChecker -> liveChecker.fallbackVerdict(List.of(why)))
              .orElseGet(
                  () -> Verdict.unknown(checker.name(), "The history was not checked. " + why));
      return new CheckedHistory(
          new History(List.of()), verdict, /* rest= */ Optional.empty(), /* checkNanos= */ 0);
    }
  }

  private static History readHistory(RunFolder folder, FieldNames names)
      throws FileAccessException, HistoryTooLongException {
    try {
      return HistoryReader.read(folder.historyFile(), names);
    } catch (HistoryTooLongException e) {
      throw e; // Keeps the catch clauses below from wrapping it.
    } catch (IOException e) {
      throw FileAccessException.readError(folder.historyFile(), e);
    } catch (MalformedHistoryException e) {
      throw new FileAccessException(
          "Minos wrote an invalid history, which is a bug: " + e.getMessage());
    }
  }
}
