package minos.suite;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.run.ErrorPathTable;
import minos.suite.CaseRunResult.Ending;
import minos.suite.finding.FindingSummary;
import minos.suite.finding.Night;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/**
 * The result of a suite.
 *
 * @param wallTime the real time, including the time before any interruption
 * @param complete whether the suite finished
 * @param versions the versions of Minos, Java and the operating system
 * @param problems problems that belong to no single case, as sentences
 * @param cases in the order of the plan
 */
public record SuiteReport(
    @JsonUnwrapped Request request,
    Instant started,
    @JsonProperty("wallMillis") Duration wallTime,
    boolean complete,
    Map<String, String> versions,
    @JsonProperty("findings") List<String> problems,
    List<CaseReport> cases,
    @JsonUnwrapped FindingSummary findingSummary) {
  /**
   * What the user asked to run.
   *
   * @param file the suite's file, as named by the user
   * @param digest the hash of the plan, equal for the same cases
   * @param requiredCases the cases that must run, if any are required
   */
  public record Request(
      String suite,
      String file,
      String digest,
      Optional<SuiteShard> shard,
      @JsonProperty("budgetMillis") Optional<Duration> budget,
      @JsonProperty("mustRun") Optional<RequiredCases> requiredCases) {

    /** A copy with another budget, if one is given. */
    Request withBudget(Optional<Duration> newBudget) {
      return new Request(suite, file, digest, shard, newBudget.or(() -> budget), requiredCases);
    }

    /** A copy for all shards together. */
    Request withoutShard() {
      return new Request(suite, file, digest, /* shard= */ Optional.empty(), budget, requiredCases);
    }
  }

  /**
   * The verdict on the suite: a violation outranks everything else, and an incomplete suite is
   * unknown.
   */
  public Ending verdict() {
    if (count(CaseStatus.VIOLATION) > 0) {
      return Ending.INVALID;
    }
    if (count(CaseStatus.ERROR) > 0) {
      return Ending.ERROR;
    }
    boolean ranNonReplayCase =
        cases.stream()
            .anyMatch(each -> !each.status().isSkipped() && each.testCase().replay().isEmpty());
    boolean isUnknown =
        !complete
            || count(CaseStatus.UNKNOWN) + count(CaseStatus.MISSED) > 0
            || !problems.isEmpty()
            || !ranNonReplayCase;
    return isUnknown ? Ending.UNKNOWN : Ending.VALID;
  }

  /**
   * A copy with the duration, problems and cases of a suite that has finished or was interrupted.
   */
  public SuiteReport withResults(
      Duration elapsed, boolean isComplete, List<String> newProblems, List<CaseReport> reports) {
    return new SuiteReport(
        request, started, elapsed, isComplete, versions, newProblems, reports, findingSummary);
  }

  /** A copy for resuming the suite, with another budget if one is given. */
  public SuiteReport resumedWithBudget(Optional<Duration> newBudget) {
    return new SuiteReport(
        request.withBudget(newBudget),
        started,
        wallTime,
        /* complete= */ false,
        versions,
        problems,
        cases,
        findingSummary);
  }

  public SuiteReport with(List<CaseReport> newCases, FindingSummary summary) {
    return new SuiteReport(
        request, started, wallTime, complete, versions, problems, newCases, summary);
  }

  public SuiteReport withProblems(List<String> newProblems) {
    return withResults(wallTime, complete, newProblems, cases);
  }

  public List<String> problemsWithInterruption() {
    return complete
        ? problems
        : Stream.concat(
                problems.stream(), Stream.of("The suite was interrupted before it finished."))
            .toList();
  }

  /** The cases that replay earlier findings. */
  public List<SuiteCase> replays() {
    return cases.stream().map(CaseReport::testCase).filter(it -> it.replay().isPresent()).toList();
  }

  public Night night() {
    return new Night(started, findingSummary.commit());
  }

  /** The stores of the suite's cases, sorted. */
  public List<String> stores() {
    return cases.stream().map(each -> each.testCase().store()).distinct().sorted().toList();
  }

  /**
   * Returns messages about required cases and replays that did not run, or that none passed. Empty
   * after a failure, which may have stopped the suite early.
   */
  public List<String> notRunProblems() {
    if (!casesFailingSuite().isEmpty()) {
      return List.of();
    }
    List<CaseStatus> statuses =
        cases.stream()
            .filter(it -> !it.status().isSkipped() && it.testCase().replay().isEmpty())
            .map(CaseReport::status)
            .distinct()
            .toList();
    if (request.shard().isEmpty() && statuses.equals(List.of(CaseStatus.QUARANTINED))) {
      return List.of(
          "No case has passed, since quarantined failures ended all that ran; fix the most frequent"
              + " one.");
    }
    return Stream.concat(
            request.requiredCases().stream()
                .flatMap(it -> it.notRunProblems(cases, request.file()).stream()),
            cases.stream().flatMap(this::skippedReplayProblem))
        .toList();
  }

  /** Only its scenario can tell whether a known bug is still there. */
  private Stream<String> skippedReplayProblem(CaseReport report) {
    return report.testCase().replay().stream()
        .filter(any -> report.status().isSkipped())
        .flatMap(replay -> findingSummary.find(replay.fingerprint()).stream())
        .filter(finding -> finding.isOpen() && finding.quarantine().isEmpty())
        .map(finding ->
            "The open finding %s could not be replayed: %s. Make %s run again, or quarantine the finding; to forget it, delete its folder."
                .formatted(
                    finding.fingerprint(),
                    report.reason().replaceFirst("\\.$", ""),
                    report.testCase().location()));
  }

  /** A copy with the problems that a failure had put aside, once a quarantine covers that. */
  public SuiteReport withNotRunProblems() {
    List<String> all =
        Stream.concat(problems.stream(), notRunProblems().stream()).distinct().toList();
    return complete && request.shard().isEmpty() ? withProblems(all) : this;
  }

  /** The cases that make the suite fail, in the order of the plan. */
  public List<CaseReport> casesFailingSuite() {
    return cases.stream().filter(each -> each.status().failsSuite()).toList();
  }

  /** The cases that failed, including quarantined cases; violations first. */
  public List<CaseReport> failures() {
    return cases.stream()
        .filter(each -> each.status().failsSuite() || each.status() == CaseStatus.QUARANTINED)
        .sorted(Comparator.comparing(CaseReport::status))
        .toList();
  }

  /**
   * Each store's coverage gaps: the gaps caused by quarantines, and the gaps common to all passed
   * cases.
   */
  public Map<String, List<String>> notTested() {
    Map<String, List<String>> lines = new TreeMap<>();
    for (String store : stores()) {
      List<NotTested> common = commonGaps(store, cases);
      lines.put(
          store,
          Stream.concat(
                  findingSummary.notTested(store).stream(),
                  NotTestedText.briefLines(common, "suite.json").stream())
              .toList());
    }
    lines.values().removeIf(List::isEmpty);
    return lines;
  }

  /** The error paths of all runs of a store. */
  public ErrorPathTable errorPathsOf(String store) {
    return cases.stream()
        .filter(each -> each.testCase().store().equals(store))
        .flatMap(each -> each.attempts().stream())
        .filter(run -> !run.metrics().errorPaths().isEmpty())
        .map(run -> ErrorPathTable.ofLabels(run.metrics().errorPaths()))
        .reduce(ErrorPathTable.EMPTY, ErrorPathTable::plus);
  }

  /** The error paths of each store that has any. */
  public Map<String, ErrorPathTable> errorPaths() {
    Map<String, ErrorPathTable> tables = new TreeMap<>();
    stores().forEach(store -> tables.put(store, errorPathsOf(store)));
    tables.values().removeIf(it -> it.states().isEmpty());
    return tables;
  }

  /** The cases that did not run, for whatever reason. */
  public List<CaseReport> skippedCases() {
    return cases.stream().filter(each -> each.status().isSkipped()).toList();
  }

  public long count(CaseStatus status) {
    return cases.stream().filter(it -> it.status() == status).count();
  }

  /** Counts the cases by status: {@code 40 passed, 1 violation, 3 not run}. */
  public String formatCounts() {
    String text = formatCounts(cases.stream().map(CaseReport::status));
    return text.isEmpty() ? "no case" : text;
  }

  /** Like {@link #formatCounts()}, for the given statuses; "" if there are none. */
  public static String formatCounts(Stream<CaseStatus> statuses) {
    Map<CaseStatus, Long> counts =
        statuses.collect(Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(entry ->
            String.format(
                Locale.ROOT,
                "%,d %s",
                entry.getValue(),
                entry.getKey().labelForCount(entry.getValue())))
        .collect(Collectors.joining(", "));
  }

  /** Formats the duration or the budget of a suite: {@code 19 min 50 s}. */
  public static String formatDuration(Duration time) {
    return String.format(Locale.ROOT, "%d min %02d s", time.toMinutes(), time.toSecondsPart());
  }

  /** What none of the cases of a store has tested. */
  private static List<NotTested> commonGaps(String store, List<CaseReport> allCases) {
    List<CaseReport> cases =
        allCases.stream()
            .filter(each -> each.testCase().store().equals(store))
            .filter(each -> each.testCase().replay().isEmpty())
            .toList();
    List<CaseRunResult> passedRuns =
        cases.stream()
            .filter(each -> each.status() == CaseStatus.PASSED)
            .flatMap(each -> each.lastAttempt().stream())
            .filter(run -> run.ending() == CaseRunResult.Ending.VALID)
            .toList();
    List<CaseRunResult> failedRuns =
        cases.stream()
            .flatMap(each -> each.lastAttempt().stream())
            .filter(run -> run.finding().isPresent())
            .toList();
    return NotTested.union(passedRuns.stream().map(CaseRunResult::notTested).toList()).stream()
        .filter(gap -> !wasTestedByAny(passedRuns, gap))
        // Failed runs count for faults: a fault that always breaks the store is in no passed run.
        .filter(gap -> gap.kind() != NotTested.Kind.FAULTS || !wasTestedByAny(failedRuns, gap))
        .toList();
  }

  /** Only a run that says so has tested a subject. A weak run may not even list it as a gap. */
  private static boolean wasTestedByAny(List<CaseRunResult> runs, NotTested gap) {
    return runs.stream().anyMatch(run -> run.metrics().tested().contains(gap.subject()));
  }
}
