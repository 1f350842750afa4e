package minos.report.run;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.knossos.SecondOpinion;
import minos.check.proof.Reason;
import minos.history.History;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.report.FaultPeriod;
import minos.report.Paint;
import minos.report.VerdictReasons;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.report.statistics.Availability;
import minos.report.statistics.OperationStatistics;
import minos.report.statistics.ReplicationStatistics;
import minos.results.FinishedRun;
import minos.results.RunInfo;
import minos.run.Test;

/**
 * Everything that a report shows about a run.
 *
 * @param spans client operations, ordered by start time
 * @param faultPeriods the faults, ordered by request time
 */
public record RunReport(
    FinishedRun finished,
    Optional<Contradiction> contradiction,
    List<OperationSpan> spans,
    List<FaultPeriod> faultPeriods,
    OperationStatistics statistics,
    ReplicationStatistics replication,
    Availability availability,
    Surroundings surroundings) {
  /** The name of the file that describes the contradiction of a run. */
  public static final String COUNTEREXAMPLE = "counterexample.txt";

  /**
   * What the results folder has beside the history.
   *
   * @param files of the run, relative to its folder
   * @param nodeActivity states and log lines of the nodes
   * @param earlierOccurrences earlier runs with the same anomaly
   */
  public record Surroundings(
      List<String> files, NodeActivity nodeActivity, EarlierOccurrences earlierOccurrences) {}

  /** Creates the report without reading or writing a file. */
  public static RunReport of(FinishedRun finished) {
    History history = finished.history();
    List<OperationSpan> spans = OperationSpan.of(history);
    OperationStatistics statistics = OperationStatistics.of(spans);
    long end = history.ops().isEmpty() ? 0 : history.ops().getLast().time();
    List<FaultPeriod> periods =
        finished.faults().stream().map(fault -> FaultPeriod.of(fault, end)).toList();
    return new RunReport(
        finished,
        Contradiction.of(finished.outcome().history())
            .or(() -> Contradiction.of(finished.verdict())),
        spans,
        periods,
        statistics,
        ReplicationStatistics.of(finished.info(), statistics, spans),
        new Availability(spans, periods),
        new Surroundings(List.of(), NodeActivity.NONE, EarlierOccurrences.NONE));
  }

  /** A copy with links to these files of the run. */
  public RunReport withFiles(List<String> linked) {
    return with(
        new Surroundings(linked, surroundings.nodeActivity(), surroundings.earlierOccurrences()));
  }

  /** A copy with the activity of the nodes and earlier occurrences. */
  public RunReport withContext(NodeActivity activity, EarlierOccurrences seen) {
    return with(new Surroundings(surroundings.files(), activity, seen));
  }

  private RunReport with(Surroundings others) {
    return new RunReport(
        finished,
        contradiction,
        spans,
        faultPeriods,
        statistics,
        replication,
        availability,
        others);
  }

  /** The folder of the run, as the user would type it. */
  public String folder() {
    return finished.folder().path().toString();
  }

  public Outcome outcome() {
    return finished.outcome();
  }

  public Verdict verdict() {
    return finished.verdict();
  }

  public RunInfo info() {
    return finished.info();
  }

  public Test test() {
    return info().test();
  }

  /** The reasons for the verdict in whole sentences, the most important first. */
  public List<String> why() {
    return VerdictReasons.of(verdict(), contradiction(), "verdict.json", this::timed);
  }

  /**
   * The {@link #why reasons} that only doubt the run, if there is a violation: faults without
   * evidence, failed servers. They do not explain the violation.
   */
  public List<String> doubts() {
    if (verdict().validity() != Validity.INVALID) {
      return List.of();
    }
    Set<String> ofRun =
        Stream.concat(
                outcome().findings().stream()
                    .filter(it -> !it.isViolation())
                    .flatMap(it -> it.reasons().stream()),
                outcome().doubts().stream().map(Doubt::reason))
            .map(this::timed)
            .map(Paint::harmless)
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
    OptionalLong deviations = info().flawDeviations();
    if (deviations.isEmpty() || verdict().validity() == Validity.INVALID) {
      return Optional.empty();
    }
    String flaw = String.join(", ", test().deployment().flaws());
    return Optional.of(
        deviations.getAsLong() == 0
            ? flaw + " was never reached: no node behaved differently from a correct one"
            : String.format(
                Locale.ROOT, "%s was reached %,d times, undetected", flaw, deviations.getAsLong()));
  }

  /** The findings that servers have shown, by a crash, a report or their stacks. */
  public List<Finding> serverFindings() {
    return outcome().distinctFindings().stream()
        .filter(it ->
            it.kind() != Finding.Kind.CONTRADICTION
                && (it.isIdentified() || !it.evidence().report().isEmpty()))
        .toList();
  }

  /** How the verdict of Knossos compares, if it checked the history, too. */
  public Optional<String> secondOpinion() {
    return SecondOpinion.in(verdict()).map(opinion -> opinion.comparison().words());
  }

  /** What charts show of this run. */
  public Timeline timeline() {
    long lastIndex = spans.isEmpty() ? -1 : spans.getLast().index();
    // Operations on ballast are not in the history.
    List<OperationSpan> drawn =
        contradiction.isPresent() && !outcome().foundBy(RunCheck.BALLAST).isEmpty()
            ? Stream.concat(
                    spans.stream(),
                    contradiction.get().core().stream().filter(span -> span.index() > lastIndex))
                .sorted(Comparator.comparingLong(OperationSpan::from))
                .toList()
            : spans;
    return new Timeline(
        drawn,
        contradiction(),
        faultPeriods,
        surroundings.nodeActivity().nodes(),
        test().clients().concurrency(),
        StoreFailureTrace.startNanos(this));
  }

  /** A checker's sentence with the times of operations instead of their indices. */
  public String timed(Reason sentence) {
    return new OperationTimes(spans).text(sentence);
  }

  /** The time at which the last operation or fault ended, in nanoseconds since the run began. */
  public long end() {
    return timeline().end();
  }
}
