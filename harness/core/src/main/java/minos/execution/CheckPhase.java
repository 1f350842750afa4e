package minos.execution;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.knossos.SecondOpinionChecker;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.cluster.ServerLogFormat;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.history.format.FieldNames;
import minos.history.format.HistoryTooLongException;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.log.MinosLog;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.RunOutcome;
import minos.results.VerdictJson;
import minos.results.logs.NodeLogs;
import minos.run.RunChecker;
import minos.run.TimedCheck;
import minos.run.trust.RunVerdicts;

/** Checks the recorded history of a run, and stores the verdict. */
final class CheckPhase {
  private static final MinosLog LOG = MinosLog.of(CheckPhase.class);

  private final RunRequest request;
  private final RunListener listener;
  private final TimedCheck check;
  private volatile boolean checking;
  private volatile boolean stopAsked;

  private record CheckedHistory(History history, Verdict verdict, long nanos) {}

  CheckPhase(RunRequest request, RunListener listener) {
    this.request = request;
    this.listener = listener;
    this.check = new TimedCheck(request.limits());
  }

  /** Ends the check if it has begun. Thread-safe. */
  void stop() {
    stopAsked = true;
    if (checking) {
      check.cancel();
    }
  }

  /** Ends the check, or keeps it from beginning. Thread-safe. */
  void cancel() {
    check.cancel();
  }

  RunOutcome checkAndStore(RunFolder folder, LoadPhase.Result ended) throws FileAccessException {
    folder.write("faults.json", FaultsJson.of(ended.faults()));
    listener.phase("checking the history");
    checking = true;
    CheckedHistory checked = checkedHistory(folder, ended.live());
    Verdict verdict =
        RunVerdicts.combine(checked.verdict(), ofRun(folder, ended, checked.history()));
    folder.write(
        "verdict.json", VerdictJson.of(verdict, checked.nanos(), ended.coverage(), ended.faults()));
    LOG.info("{} {}", verdict.validity(), verdict.reasons());
    Optional<KnownBug> known = knownBug(verdict, ended.faults());
    RunInfo info = known.map(ended.info()::withKnownBug).orElse(ended.info());
    if (known.isPresent()) {
      info.writeTo(folder);
    }
    return new RunOutcome(
        folder,
        info,
        checked.history(),
        verdict,
        ended.faults(),
        ended.coverage(),
        checked.nanos());
  }

  /**
   * The known bug of the store that explains the verdict; empty if the run is valid or found
   * something new.
   */
  private Optional<KnownBug> knownBug(Verdict verdict, List<FaultRecord> faults) {
    if (verdict.validity() == Validity.VALID) {
      return Optional.empty();
    }
    Set<String> anomalies =
        Verdicts.counterexamples(verdict).map(found -> found.certificate().rule()).collect(toSet());
    Set<String> injected =
        faults.stream().filter(FaultRecord::proven).map(it -> it.fault().label()).collect(toSet());
    String workload = request.test().clients().workload();
    return request
        .system()
        .explain(new ObservedViolation(workload, anomalies, verdict.reasons(), injected));
  }

  /** The verdict on the run itself, with those on the servers' logs and on a repetition. */
  private Verdict ofRun(RunFolder folder, LoadPhase.Result ended, History history)
      throws FileAccessException {
    Optional<ServerLogFormat> format = request.system().logFormat();
    NodeLogs logs = NodeLogs.of(folder, ended.info(), history);
    Verdict ofRun =
        new LogLineCheck(request.system().profile().logLines(), ended.faults())
            .extend(ended.runVerdict(), logs);
    if (request.runsTwice()
        && !stopAsked
        && !history.ops().isEmpty()
        && !RepeatabilityCheck.isPartOf(ofRun)) {
      listener.phase("running the seed again");
      LOG.info("running the seed again");
      ofRun = RunVerdicts.and(ofRun, new RepeatabilityCheck(request.run()).check(history));
    }
    return format.isEmpty()
        ? ofRun
        : ServerLogCheck.extend(ofRun, format.get(), logs, ended.faults());
  }

  /**
   * Checks the recorded history; if that does not fit in memory, uses the result of the live check.
   */
  private CheckedHistory checkedHistory(RunFolder folder, Optional<LiveChecker> live)
      throws FileAccessException {
    Checker own = request.run().checker();
    Checker checker = SecondOpinionChecker.of(own, request.knossos());
    try {
      History history = read(folder, FieldNames.USUAL.forOwnModel(RunChecker.hasOwnModel(own)));
      TimedCheck.TimedVerdict timed = check.check(history, checker);
      Verdict verdict = live.map(one -> one.combinedWith(timed.verdict())).orElse(timed.verdict());
      return new CheckedHistory(history, verdict, timed.nanos());
    } catch (HistoryTooLongException e) {
      String why = "No operations are shown: " + e.getMessage() + ".";
      Verdict verdict =
          live.map(one -> one.withoutRecheck(List.of(why)))
              .orElseGet(
                  () -> Verdict.unknown(checker.name(), "The history was not checked. " + why));
      return new CheckedHistory(new History(List.of()), verdict, 0);
    }
  }

  private static History read(RunFolder folder, FieldNames names)
      throws FileAccessException, HistoryTooLongException {
    try {
      return HistoryReader.read(folder.history(), names);
    } catch (HistoryTooLongException e) {
      throw e;
    } catch (IOException e) {
      throw FileAccessException.reading(folder.history(), e);
    } catch (MalformedHistoryException e) {
      throw new FileAccessException(
          "Minos wrote an invalid history, which is a bug: " + e.getMessage());
    }
  }
}
