package minos.report.run;

import java.time.Duration;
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
import minos.history.Op;
import minos.local.ShellText;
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
import minos.text.MinosCommandName;
import minos.time.Durations;

/**
 * Everything that a report shows about a run.
 *
 * @param spans client operations, ordered by start time
 * @param faultPeriods the faults, ordered by request time
 * @param files the run's files, relative to its folder
 * @param nodeActivity states and log lines of the nodes
 */
public record RunReport(
    FinishedRun finished,
    Optional<Contradiction> contradiction,
    List<OperationSpan> spans,
    List<FaultPeriod> faultPeriods,
    OperationStatistics statistics,
    ReplicationStatistics replication,
    Availability availability,
    List<String> files,
    NodeActivity nodeActivity,
    EarlierOccurrences earlierOccurrences) {
  /** The name of the file that describes the contradiction of a run. */
  public static final String COUNTEREXAMPLE_FILE = "counterexample.txt";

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
        Contradiction.of(finished.outcome().historyVerdict())
            .or(() -> Contradiction.of(finished.verdict())),
        spans,
        periods,
        statistics,
        ReplicationStatistics.of(finished.info(), statistics, spans),
        new Availability(spans, periods),
        /* files= */ List.of(),
        NodeActivity.NONE,
        EarlierOccurrences.NONE);
  }

  /** A copy with what the folders of the run and of earlier runs hold. */
  public RunReport withContext(
      List<String> newFiles, NodeActivity activity, EarlierOccurrences earlier) {
    return new RunReport(
        finished,
        contradiction,
        spans,
        faultPeriods,
        statistics,
        replication,
        availability,
        newFiles,
        activity,
        earlier);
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
  public List<String> reasons() {
    return VerdictReasons.of(verdict(), contradiction(), "verdict.json", this::formatWithTimes);
  }

  /**
   * For an invalid run, the {@link #reasons reasons} other than violations, such as unproven faults
   * or failed servers.
   */
  public List<String> doubts() {
    if (verdict().validity() != Validity.INVALID) {
      return List.of();
    }
    Set<String> doubtTexts =
        Stream.concat(
                outcome().findings().stream()
                    .filter(it -> !it.isViolation())
                    .flatMap(it -> it.reasons().stream()),
                outcome().doubts().stream().map(Doubt::reason))
            .map(this::formatWithTimes)
            .map(Paint::harmless)
            .collect(Collectors.toSet());
    return reasons().stream().filter(doubtTexts::contains).toList();
  }

  /** The {@link #reasons reasons} without the {@link #doubts}. */
  public List<String> mainReasons() {
    List<String> doubts = doubts();
    return reasons().stream().filter(reason -> !doubts.contains(reason)).toList();
  }

  /**
   * If a bug planted with {@code --flaw} went undetected, a note on whether it ever took effect;
   * empty if not applicable or unknown.
   */
  public Optional<String> missedFlawNote() {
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

  /** The findings that come from the servers: crashes, error reports and stack dumps. */
  public List<Finding> serverFindings() {
    return outcome().distinctFindings().stream()
        .filter(it -> it.kind() != Finding.Kind.CONTRADICTION)
        .filter(it -> it.hasSpecificSignature() || !it.evidence().report().isEmpty())
        .toList();
  }

  /** Whether Knossos agrees, as text; empty if it did not run. */
  public Optional<String> knossosOpinion() {
    return SecondOpinion.findIn(verdict()).map(opinion -> opinion.comparison().description());
  }

  /** The data for the charts of this run. */
  public Timeline timeline() {
    return new Timeline(
        spansWithBallast(),
        contradiction(),
        faultPeriods,
        nodeActivity.nodes(),
        test().clients().concurrency(),
        failingSinceNanos());
  }

  /**
   * The history's operations, plus the ballast operations of the contradiction. Ballast is
   * background load that the history does not record.
   */
  private List<OperationSpan> spansWithBallast() {
    if (contradiction.isEmpty() || outcome().findingsOf(RunCheck.BALLAST).isEmpty()) {
      return spans;
    }
    // Ballast operations are numbered after the history's operations.
    long lastHistoryIndex = spans.isEmpty() ? -1 : spans.getLast().index();
    Stream<OperationSpan> ballast =
        contradiction.get().operations().stream().filter(span -> span.index() > lastHistoryIndex);
    return Stream.concat(spans.stream(), ballast)
        .sorted(Comparator.comparingLong(OperationSpan::startTime))
        .toList();
  }

  /** A checker's sentence with the times of operations instead of their indices. */
  public String formatWithTimes(Reason sentence) {
    return new OperationTimes(spans).format(sentence);
  }

  /** The time at which the last operation or fault ended, in nanoseconds since the run began. */
  public long endNanos() {
    return timeline().endNanos();
  }

  /**
   * The command that shows the servers' logs, if the store failed without a consistency violation,
   * as in a crash. The history cannot explain such a failure, but the logs may.
   */
  public Optional<String> showLogsCommand() {
    long startSeconds = Duration.ofNanos(failingSinceNanos().orElse(0)).toSeconds();
    String fromOption =
        startSeconds == 0 ? "" : " --from " + Durations.label(Duration.ofSeconds(startSeconds));
    return storeFailure()
        .map(
            failure -> MinosCommandName.get() + " trace " + ShellText.quote(folder()) + fromOption);
  }

  /**
   * When the store began to fail, in nanoseconds since the run began; empty if it did not fail, or
   * if the time is unknown.
   */
  OptionalLong failingSinceNanos() {
    return storeFailure().map(finding -> failingSinceNanos(finding)).orElseGet(OptionalLong::empty);
  }

  /** The run's first finding, if the store failed or the finding names a node. */
  private Optional<Finding> storeFailure() {
    return outcome().distinctFindings().stream()
        .findFirst()
        .filter(finding ->
            outcome().storeFailure().isPresent() || finding.evidence().node().isPresent());
  }

  private OptionalLong failingSinceNanos(Finding finding) {
    if (finding.evidence().nanos().isPresent()) {
      return OptionalLong.of(Math.max(0, finding.evidence().nanos().getAsLong()));
    }
    // The finding has no time. If it names a node, the last success there is the best estimate.
    return finding
        .evidence()
        .node()
        .map(node -> lastOkNanos(spans().stream().filter(span -> span.node().equals(node))))
        .orElseGet(() -> OptionalLong.of(lastHealthyNanos()));
  }

  /**
   * The last success or the start of the last fault, whichever is earlier. A success after that
   * fault does not prove health, because a store may recover for only some operations.
   */
  private long lastHealthyNanos() {
    long lastOk = lastOkNanos(spans().stream()).orElse(0);
    long lastFault =
        faultPeriods().stream().mapToLong(FaultPeriod::from).max().orElse(Long.MAX_VALUE);
    return Math.min(lastOk, lastFault);
  }

  private static OptionalLong lastOkNanos(Stream<OperationSpan> spans) {
    return spans
        .filter(span -> span.outcome() == Op.Type.OK)
        .mapToLong(OperationSpan::latestEffectNanos)
        .max();
  }
}
