package minos.report;

import minos.results.RunVerdicts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.knossos.SecondOpinion;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.execution.RunExecution;
import minos.results.RunInfo;
import minos.run.Coverage;
import minos.run.Test;

/**
 * Everything that a report shows about a run.
 *
 * @param folder as the user would type it
 * @param spans client operations, ordered by start time
 * @param faultPeriods the faults, ordered by request time
 * @param clockOffsets of nodes with clock faults
 * @param availability of the system to clients, over time
 * @param nodeActivity states and log lines of the nodes
 * @param earlierOccurrences earlier runs with the same anomaly
 * @param coverage what clients have tested
 * @param advice what they have left untested, one sentence each
 * @param checkNanos duration of the check
 * @param files of the run, relative to its folder
 */
public record RunReport(
    RunInfo info,
    String folder,
    Verdict verdict,
    List<OperationSpan> spans,
    Optional<Contradiction> contradiction,
    List<FaultPeriod> faultPeriods,
    List<ClockOffsets> clockOffsets,
    OperationStatistics statistics,
    ReplicationStatistics replication,
    Availability availability,
    NodeActivity nodeActivity,
    EarlierOccurrences earlierOccurrences,
    Coverage coverage,
    List<String> advice,
    long checkNanos,
    List<String> files) {
  /** The name of the file that describes the contradiction of a run. */
  public static final String COUNTEREXAMPLE = "counterexample.txt";

  public static RunReport of(
      RunInfo info,
      String folder,
      History history,
      Verdict verdict,
      List<FaultRecord> faults,
      Coverage coverage,
      long checkNanos,
      List<String> files) {
    List<OperationSpan> spans = OperationSpan.of(history);
    OperationStatistics statistics = OperationStatistics.of(spans);
    long end = history.ops().isEmpty() ? 0 : history.ops().getLast().time();
    List<FaultPeriod> periods = faults.stream().map(fault -> FaultPeriod.of(fault, end)).toList();
    return new RunReport(
        info,
        folder,
        verdict,
        spans,
        Contradiction.of(verdict),
        periods,
        ClockOffsets.of(history),
        statistics,
        ReplicationStatistics.of(info, statistics, spans),
        Availability.of(spans, periods),
        NodeActivity.NONE,
        EarlierOccurrences.NONE,
        coverage,
        coverage.advice(faults),
        checkNanos,
        files);
  }

  /** A copy with links to these files of the run. */
  public RunReport withFiles(List<String> linked) {
    return new RunReport(
        info,
        folder,
        verdict,
        spans,
        contradiction,
        faultPeriods,
        clockOffsets,
        statistics,
        replication,
        availability,
        nodeActivity,
        earlierOccurrences,
        coverage,
        advice,
        checkNanos,
        linked);
  }

  /** A copy with the activity of the nodes and earlier occurrences. */
  public RunReport withContext(NodeActivity activity, EarlierOccurrences seen) {
    return new RunReport(
        info,
        folder,
        verdict,
        spans,
        contradiction,
        faultPeriods,
        clockOffsets,
        statistics,
        replication,
        availability,
        activity,
        seen,
        coverage,
        advice,
        checkNanos,
        files);
  }

  public Test test() {
    return info.test();
  }

  /** The reasons for the verdict in whole sentences, the most important first. */
  public List<String> why() {
    return VerdictReasons.of(verdict, contradiction, "verdict.json").stream()
        .map(this::timed)
        .toList();
  }

  /**
   * The {@link #why reasons} that only doubt the run, if there is a violation: faults without
   * evidence, failed servers, an overloaded machine. They do not explain the violation.
   */
  public List<String> doubts() {
    if (verdict.validity() != Validity.INVALID) {
      return List.of();
    }
    Set<String> ofRun =
        verdict.parts().stream()
            .filter(part -> part.checker().equals(RunVerdicts.RUN))
            .filter(part -> part.validity() == Validity.UNKNOWN)
            .flatMap(part -> part.reasons().stream())
            .map(Paint::harmless)
            .map(this::timed)
            .collect(Collectors.toSet());
    return why().stream().filter(ofRun::contains).toList();
  }

  /** The {@link #why reasons} without the {@link #doubts}. */
  public List<String> proof() {
    List<String> doubts = doubts();
    return why().stream().filter(reason -> !doubts.contains(reason)).toList();
  }

  /**
   * Whether the planted flaw was reached, if the run did not detect it; empty if it did, if there
   * is no flaw, or if that is unknown.
   */
  public Optional<String> undetectedFlaw() {
    OptionalLong deviations = info.flawDeviations();
    if (deviations.isEmpty() || verdict.validity() == Validity.INVALID) {
      return Optional.empty();
    }
    String flaw = String.join(", ", test().deployment().flaws());
    return Optional.of(
        deviations.getAsLong() == 0
            ? flaw + " was never reached: no node behaved differently from a correct one"
            : String.format(
                Locale.ROOT, "%s was reached %,d times, undetected", flaw, deviations.getAsLong()));
  }

  /** How the verdict of Knossos compares, if it checked the history, too. */
  public Optional<String> secondOpinion() {
    return SecondOpinion.in(verdict).map(opinion -> opinion.comparison().words());
  }

  /** What charts show of this run. */
  public Timeline timeline() {
    return new Timeline(
        spans,
        contradiction,
        faultPeriods,
        nodeActivity.nodes(),
        test().clients().concurrency(),
        StoreFailureTrace.startNanos(this));
  }

  /** A checker's sentence with the times of operations instead of their indices. */
  public String timed(String sentence) {
    return IndexToTimeReplacer.of(sentence, spans);
  }

  /** The time at which the last operation or fault ended, in nanoseconds since the run began. */
  public long end() {
    return timeline().end();
  }

  /** Formats a time within a run: {@code 14.213 s}. */
  public static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}
