package minos.suite;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.suite.finding.FindingSummary;
import minos.suite.finding.Night;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/**
 * The result of a suite.
 *
 * @param wall real time, including interrupted parts
 * @param complete whether the suite finished
 * @param versions of Minos, Java and the operating system
 * @param findings problems that belong to no single case, as sentences
 * @param cases in the order of the plan
 */
public record SuiteReport(
    Request request,
    Instant started,
    Duration wall,
    boolean complete,
    Map<String, String> versions,
    List<String> findings,
    List<CaseReport> cases,
    FindingSummary tracked) {
  /**
   * What the user asked to run.
   *
   * @param file as named by the user
   * @param digest of the plan: the same for the same cases
   * @param mustRun the cases that must run, if any were asked for
   */
  public record Request(
      String suite,
      String file,
      String digest,
      Optional<SuiteShard> shard,
      Optional<Duration> budget,
      Optional<RequiredCases> mustRun) {

    /** A copy with another budget, if one is given. */
    Request within(Optional<Duration> other) {
      return new Request(suite, file, digest, shard, other.or(() -> budget), mustRun);
    }

    /** A copy for all shards together. */
    Request withoutShard() {
      return new Request(suite, file, digest, Optional.empty(), budget, mustRun);
    }
  }

  /** The possible verdicts on a suite with their exit codes, the highest priority first. */
  public enum SuiteVerdict {
    INVALID(1),
    ERROR(255),
    UNKNOWN(2),
    VALID(0);

    private final int exitCode;

    SuiteVerdict(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The verdict on the suite: a violation outranks everything else, and an incomplete suite is
   * unknown.
   */
  public SuiteVerdict verdict() {
    if (count(CaseStatus.VIOLATION) > 0) {
      return SuiteVerdict.INVALID;
    }
    if (count(CaseStatus.ERROR) > 0) {
      return SuiteVerdict.ERROR;
    }
    boolean doubtful =
        !complete
            || count(CaseStatus.UNKNOWN) + count(CaseStatus.MISSED) > 0
            || !findings.isEmpty()
            || cases.stream()
                .allMatch(
                    each -> each.status().isLeftOut() || each.testCase().replay().isPresent());
    return doubtful ? SuiteVerdict.UNKNOWN : SuiteVerdict.VALID;
  }

  /**
   * A copy with the duration, findings and cases of a suite that has finished or was interrupted.
   */
  public SuiteReport ended(
      Duration took, boolean whole, List<String> found, List<CaseReport> reports) {
    return new SuiteReport(request, started, took, whole, versions, found, reports, tracked);
  }

  /** A copy that goes on, with another budget if one is given. */
  public SuiteReport within(Optional<Duration> other) {
    return new SuiteReport(
        request.within(other), started, wall, false, versions, findings, cases, tracked);
  }

  public SuiteReport with(List<CaseReport> others, FindingSummary summary) {
    return new SuiteReport(request, started, wall, complete, versions, findings, others, summary);
  }

  public List<SuiteCase> replays() {
    return cases.stream()
        .map(CaseReport::testCase)
        .filter(one -> one.replay().isPresent())
        .toList();
  }

  public Night night() {
    return new Night(started, tracked.commit());
  }

  /** The stores of its cases, sorted. */
  public List<String> stores() {
    return cases.stream().map(each -> each.testCase().store()).distinct().sorted().toList();
  }

  /**
   * Describes which required cases did not run, in sentences for the findings. Empty if a case
   * failed: the suite fails anyway, and the failure may have stopped it.
   */
  public List<String> shortfall() {
    return bad().isEmpty()
        ? request.mustRun().map(asked -> asked.shortfall(cases, request.file())).orElse(List.of())
        : List.of();
  }

  /** The cases that make the suite fail, in the order of the plan. */
  public List<CaseReport> bad() {
    return cases.stream().filter(each -> each.status().isBad()).toList();
  }

  /** The cases that failed, also those in quarantine; violations first. */
  public List<CaseReport> failures() {
    return cases.stream()
        .filter(each -> each.status().isBad() || each.status() == CaseStatus.QUARANTINED)
        .sorted(Comparator.comparing(CaseReport::status))
        .toList();
  }

  /** What quarantines hide and what no passed case has tested, by store, in a few lines each. */
  public Map<String, List<String>> notTested() {
    Map<String, List<List<NotTested>>> byStore = new TreeMap<>();
    for (CaseReport each : cases) {
      each.last()
          .filter(last ->
              last.ending() == CaseRunResult.Ending.VALID
                  && each.status() == CaseStatus.PASSED
                  && each.testCase().replay().isEmpty())
          .ifPresent(last ->
              byStore
                  .computeIfAbsent(each.testCase().store(), any -> new ArrayList<>())
                  .add(last.notTested()));
    }
    Map<String, List<String>> lines = new TreeMap<>();
    for (String store : stores()) {
      List<NotTested> common = NotTested.commonTo(byStore.getOrDefault(store, List.of()));
      lines.put(
          store,
          Stream.concat(
                  tracked.notTested(store).stream(),
                  NotTestedText.brief(common, "suite.json").stream())
              .toList());
    }
    lines.values().removeIf(List::isEmpty);
    return lines;
  }

  /** The cases that did not run, for whatever reason. */
  public List<CaseReport> leftOut() {
    return cases.stream().filter(each -> each.status().isLeftOut()).toList();
  }

  public long count(CaseStatus standing) {
    return cases.stream().filter(one -> one.status() == standing).count();
  }

  /** Counts the cases by status: {@code 40 passed, 1 violation, 3 not run}. */
  public String inWords() {
    String words = inWords(cases.stream().map(CaseReport::status));
    return words.isEmpty() ? "no case" : words;
  }

  /** Counts the given statuses; empty if there are none. */
  public static String inWords(Stream<CaseStatus> standings) {
    Map<CaseStatus, Long> counts =
        standings.collect(Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(entry ->
            String.format(
                Locale.ROOT, "%,d %s", entry.getValue(), entry.getKey().words(entry.getValue())))
        .collect(Collectors.joining(", "));
  }

  /** Formats the duration or the budget of a suite: {@code 19 min 50 s}. */
  public static String readable(Duration time) {
    return String.format(Locale.ROOT, "%d min %02d s", time.toMinutes(), time.toSecondsPart());
  }
}
