package minos.suite.triage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.quarantine.Quarantine;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FailureRate;
import minos.suite.finding.FindingHistory;
import minos.suite.finding.FindingKey;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.FindingSummary;
import minos.suite.finding.Night;
import minos.suite.finding.Occurrence;
import minos.suite.finding.PassedRuns;
import minos.suite.finding.TrackedFinding;
import minos.suite.finding.TrackedFinding.Span;

/**
 * Adds a night to the memory: which findings are new, known, gone or have returned. It needs only
 * the report, so the merged reports of shards give the same result as a single suite.
 */
public final class Triage {
  private final SuiteReport report;
  private final Night night;
  private final FindingMemory before;
  private final FindingMatcher matcher;
  private final Map<FindingKey, List<Failure>> failures = new LinkedHashMap<>();

  /** The report with its findings, and the memory after that night. */
  public record Result(SuiteReport report, FindingMemory memory) {}

  private record Failure(SuiteCase testCase, Occurrence occurrence) {}

  private Triage(FindingMemory memory, SuiteReport report) {
    this.report = report;
    this.night = report.night();
    this.before = memory.without(night);
    this.matcher = new FindingMatcher(memory, report);
    for (CaseReport each : report.cases()) {
      SuiteCase one = each.testCase();
      each.attempts().stream()
          .flatMap(run -> FindingMatcher.occurrences(one, run).stream())
          .forEach(it ->
              failures
                  .computeIfAbsent(matcher.keyOf(one, it), key -> new ArrayList<>())
                  .add(new Failure(one, it)));
    }
  }

  /**
   * @param folder of the memory, if the user has named it
   */
  public static Result of(FindingMemory memory, SuiteReport report, Optional<String> folder) {
    return new Triage(memory, report).result(folder);
  }

  private Result result(Optional<String> folder) {
    List<TrackedFinding> tonight = new ArrayList<>();
    List<TrackedFinding> all = new ArrayList<>();
    failures.forEach((key, its) -> tonight.add(seen(key, its)));
    for (TrackedFinding known : before.findings()) {
      if (failures.containsKey(known.key())
          || successorOf(known).isPresent()
          || known.history().nights().isEmpty()) {
        continue;
      }
      if (known.isOpen() && report.stores().contains(known.store())) {
        tonight.add(notSeen(known));
      } else {
        all.add(known);
      }
    }
    tonight.sort(
        Comparator.comparing(TrackedFinding::status)
            .thenComparing(it -> it.quarantine().isPresent())
            .thenComparing(TrackedFinding::fingerprint));
    all.addAll(tonight);
    FindingMemory after = new FindingMemory(all, before.passed());
    for (String store : report.stores()) {
      after = after.and(passed(store));
    }
    FindingSummary summary =
        new FindingSummary(
            night.commit(),
            report.tracked().quarantine(),
            folder,
            tonight,
            all.stream().flatMap(this::warnings).toList());
    return new Result(
        report.with(report.cases().stream().map(each -> labelled(each, summary)).toList(), summary),
        after);
  }

  private TrackedFinding seen(FindingKey key, List<Failure> its) {
    Optional<TrackedFinding> joined =
        before.findings().stream()
            .filter(it -> successorOf(it).equals(Optional.of(key)))
            .findFirst();
    Optional<TrackedFinding> known = before.find(key).or(() -> joined);
    FindingHistory history = known.map(TrackedFinding::history).orElse(FindingHistory.EMPTY);
    FindingStatus status = history.statusIfSeen();
    Span span =
        known
            .filter(any -> !status.hasAppeared())
            .map(TrackedFinding::span)
            .orElse(new Span(Optional.empty(), night, night));
    Occurrence example = example(key, its);
    TrackedFinding finding =
        new TrackedFinding(
            matcher.fingerprint(key),
            joined
                .map(TrackedFinding::fingerprint)
                .or(() -> known.flatMap(TrackedFinding::formerly)),
            example,
            span,
            history.and(entry(example, status, its)),
            matcher.quarantineOf(key).or(() -> quarantineOfCases(its)).map(Quarantine::sentence));
    // While a bug with a weaker trigger fails this scenario, too, a fix of this one would not show.
    boolean isMasked =
        failures.keySet().stream()
            .anyMatch(other -> !other.equals(key) && matcher.canCause(other, example));
    return finding.with(
        new Span(before.lastCommitWithout(finding), span.first(), isMasked ? span.last() : night));
  }

  private TrackedFinding notSeen(TrackedFinding known) {
    Function<FindingStatus, TrackedFinding> as =
        status -> known.with(known.history().and(entry(known.example(), status, List.of())));
    Optional<Quarantine> ofCases =
        report.tracked().quarantine().stream().filter(known::isCoveredByCasesOf).findFirst();
    return as.apply(FindingStatus.KNOWN).isRuledOut()
        ? as.apply(FindingStatus.GONE).quarantined(Optional.empty())
        : as.apply(FindingStatus.KNOWN)
            .quarantined(
                matcher.quarantineOf(known.key()).or(() -> ofCases).map(Quarantine::sentence));
  }

  /**
   * The finding that shrinking has made of a provisional one. One that has not failed lately is
   * rare, and so probably another bug than one that could be shrunk.
   */
  private Optional<FindingKey> successorOf(TrackedFinding known) {
    boolean canJoin =
        known.key().isProvisional()
            && known.history().sinceLastFailure().nights().isEmpty()
            && !failures.containsKey(known.key());
    return failures.keySet().stream()
        .filter(key -> canJoin && matcher.canCause(key, known.example()))
        .findFirst();
  }

  /** A new scenario replaces the stored one only if it has failed again. */
  private Occurrence example(FindingKey key, List<Failure> its) {
    Occurrence best =
        its.stream()
            .map(Failure::occurrence)
            .max(
                Comparator.comparing((Occurrence it) -> it.key().equals(key))
                    .thenComparingInt(it -> it.scenarioRate().failed())
                    .thenComparing(it -> it.scenario().isPresent()))
            .orElseThrow();
    boolean isShrunk = best.key().equals(key) && best.scenarioRate().failed() > 0;
    return before
        .find(key)
        .map(TrackedFinding::example)
        .filter(stored -> stored.scenario().isPresent() && !isShrunk)
        .orElse(
            best.key().equals(key)
                ? best
                : new Occurrence(
                    key.symptom(),
                    best.why(),
                    key.trigger().orElse(best.faults()),
                    key.trigger().isPresent(),
                    List.of(),
                    best.scenario()));
  }

  private FindingHistory.Entry entry(Occurrence example, FindingStatus status, List<Failure> its) {
    Predicate<SuiteCase> isOwnReplay =
        one -> matcher.replayedBy(one).equals(Optional.of(example.key()));
    int failedReplays = (int) its.stream().map(Failure::testCase).filter(isOwnReplay).count();
    int failedCases = its.size() - failedReplays;
    int passedCases =
        passed(example.symptom().store()).with(example.isMinimal() ? example.faults() : List.of());
    return new FindingHistory.Entry(
        night,
        status,
        new FailureRate(failedCases, failedCases + passedCases),
        new FailureRate(failedReplays, failedReplays + validRuns(isOwnReplay).size()));
  }

  private PassedRuns passed(String store) {
    List<CaseRunResult> valid =
        validRuns(one -> one.store().equals(store) && one.replay().isEmpty());
    Map<String, Integer> reached = new TreeMap<>();
    valid.forEach(run ->
        run.figures()
            .reached()
            .forEach((label, count) -> reached.merge(label, count, Integer::sum)));
    return PassedRuns.of(
            night, store, valid.stream().map(run -> run.figures().faultGroups()).toList())
        .withReached(reached);
  }

  private List<CaseRunResult> validRuns(Predicate<SuiteCase> wanted) {
    return report.cases().stream()
        .filter(each -> wanted.test(each.testCase()))
        .flatMap(each -> each.attempts().stream())
        .filter(run -> run.ending() == CaseRunResult.Ending.VALID)
        .toList();
  }

  /** Empty unless all these failures are in quarantined cases. */
  private Optional<Quarantine> quarantineOfCases(List<Failure> its) {
    List<Quarantine> entries =
        its.stream()
            .flatMap(it ->
                CaseReport.quarantineOf(it.testCase(), report.tracked().quarantine(), night.date())
                    .stream())
            .toList();
    return entries.size() == its.size() ? entries.stream().findFirst() : Optional.empty();
  }

  private Stream<String> warnings(TrackedFinding finding) {
    List<String> warnings = new ArrayList<>();
    String fingerprint = finding.fingerprint();
    if (before.find(finding.key()).flatMap(TrackedFinding::quarantine).isEmpty()
        && matcher.quarantineOf(finding.key()).isEmpty()) {
      quarantineOfCases(failures.getOrDefault(finding.key(), List.of()))
          .ifPresent(entry ->
              warnings.add(
                  "%s: the quarantine of '%s' hides %s (%s), which it has not covered before; replace 'cases' by the 'finding' that you mean."
                      .formatted(
                          entry.where(),
                          entry.cases().orElseThrow(),
                          fingerprint,
                          finding.example().inWords())));
    }
    for (Quarantine entry : report.tracked().quarantine()) {
      if (!finding.isOpen() && entry.covers(finding.store(), fingerprint)) {
        warnings.add(
            "%s: %s is gone; remove its quarantine.".formatted(entry.where(), fingerprint));
      }
      finding
          .formerly()
          .filter(old -> entry.covers(finding.store(), old))
          .ifPresent(old ->
              warnings.add(
                  "%s: %s was shrunk, and is now %s; change the fingerprint in its quarantine."
                      .formatted(entry.where(), old, fingerprint)));
    }
    return warnings.stream();
  }

  /** Decides about a failed case again, now that all is known. */
  private CaseReport labelled(CaseReport each, FindingSummary summary) {
    SuiteCase one = each.testCase();
    // A case goes on after a failure that seems quarantined. If it was not, that attempt must
    // count.
    List<CaseRunResult> attempts =
        each.attempts().stream()
            .sorted(Comparator.comparing(run -> isUnaccepted(one, run)))
            .toList();
    return attempts.reversed().stream()
        .findFirst()
        .flatMap(run -> matcher.decisive(one, run))
        .flatMap(occurrence -> summary.find(matcher.fingerprint(matcher.keyOf(one, occurrence))))
        .map(tracked ->
            matcher
                .report(one, attempts)
                .withFinding(attempts.size() - 1, it -> it.trackedAs(tracked)))
        .orElse(each);
  }

  private boolean isUnaccepted(SuiteCase one, CaseRunResult run) {
    return matcher
        .decisive(one, run)
        .filter(it -> matcher.quarantineOf(one, it).isEmpty())
        .isPresent();
  }
}
