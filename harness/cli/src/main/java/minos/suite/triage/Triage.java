package minos.suite.triage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.quarantine.Quarantine;
import minos.results.PassedReplays;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.CaseSetup;
import minos.suite.finding.FailureRate;
import minos.suite.finding.FindingHistory;
import minos.suite.finding.FindingHistory.Entry;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.FindingSummary;
import minos.suite.finding.Night;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;
import minos.suite.finding.TrackedFinding.Span;
import minos.suite.triage.NightRuns.CaseOccurrence;

/**
 * Classifies findings after a night (one suite run) as new, known, gone or returned. Uses only the
 * report, so merged shards give the same result as an unsharded suite.
 */
public final class Triage {
  private final SuiteReport report;
  private final Night tonight;
  private final FindingMemory previousMemory;
  private final FindingMatcher matcher;
  private final NightRuns runs;

  /** The report with its findings added, and the updated state to store. */
  public record Result(SuiteReport report, FindingMemory memory) {}

  private Triage(FindingMemory memory, SuiteReport report) {
    this.report = report;
    this.tonight = report.night();
    this.previousMemory = memory.withoutNight(tonight);
    this.matcher = new FindingMatcher(memory, report);
    this.runs = new NightRuns(report, matcher::keyOf);
  }

  /**
   * Compares the failures in a report with the remembered findings.
   *
   * @param folder the findings folder, if the user has named one
   */
  public static Result classify(FindingMemory memory, SuiteReport report, Optional<String> folder) {
    return new Triage(memory, report).result(folder);
  }

  private Result result(Optional<String> folder) {
    List<TrackedFinding> tonightsFindings = new ArrayList<>();
    List<TrackedFinding> allFindings = new ArrayList<>();
    runs.keys().forEach(key -> tonightsFindings.add(trackSeen(key, runs.failures(key))));
    for (TrackedFinding known : previousMemory.findings()) {
      boolean wasSeenTonight = runs.keys().contains(known.key()) || newKeyOf(known).isPresent();
      // previousMemory omits tonight, so the history is empty if the finding was first seen
      // tonight, before the suite was resumed or merged again.
      if (wasSeenTonight || known.history().nights().isEmpty()) {
        continue;
      }
      if (known.isOpen() && report.stores().contains(known.store())) {
        tonightsFindings.add(trackNotSeen(known));
      } else {
        allFindings.add(known);
      }
    }
    tonightsFindings.sort(
        Comparator.comparing(TrackedFinding::status)
            .thenComparing(it -> it.quarantine().isPresent())
            .thenComparing(TrackedFinding::fingerprint));
    allFindings.addAll(tonightsFindings);
    FindingMemory updatedMemory = new FindingMemory(allFindings, previousMemory.passedRuns());
    for (String store : report.stores()) {
      updatedMemory =
          updatedMemory.withPassedRuns(runs.passedRuns(store, it -> it.replay().isEmpty()));
    }
    FindingSummary summary =
        new FindingSummary(
            tonight.commit(),
            report.findingSummary().quarantine(),
            folder,
            tonightsFindings,
            allFindings.stream().flatMap(this::warnings).toList());
    List<CaseReport> cases =
        report.cases().stream().map(each -> reevaluate(each, summary)).toList();
    return new Result(report.with(cases, summary).withNotRunProblems(), updatedMemory);
  }

  private TrackedFinding trackSeen(Symptom key, List<CaseOccurrence> matchingFailures) {
    // Version 0.5.0 may have stored the same bug under another key.
    Optional<TrackedFinding> formerFinding =
        previousMemory.findings().stream()
            .filter(it -> newKeyOf(it).equals(Optional.of(key)))
            .findFirst();
    Optional<TrackedFinding> known = previousMemory.find(key).or(() -> formerFinding);
    FindingHistory history = known.map(TrackedFinding::history).orElse(FindingHistory.EMPTY);
    FindingStatus status = history.statusIfSeen();
    Optional<Span> before =
        known.filter(any -> !status.isNewOrReturned()).map(TrackedFinding::span);
    List<CaseSetup> setups = failedSetups(key, before.map(Span::failedSetups).orElse(List.of()));
    Span spanSoFar =
        new Span(
            before.flatMap(Span::lastGoodCommit),
            before.map(Span::first).orElse(tonight),
            tonight,
            setups);
    Occurrence example = chooseExample(key, matchingFailures, known);
    Optional<String> formerFingerprint =
        formerFinding
            .map(TrackedFinding::fingerprint)
            .or(() -> known.flatMap(TrackedFinding::formerFingerprint));
    TrackedFinding finding =
        new TrackedFinding(
            matcher.fingerprint(key),
            formerFingerprint,
            example,
            spanSoFar,
            history,
            findOwnQuarantine(matchingFailures)
                .or(() -> findCaseQuarantine(matchingFailures))
                .map(Quarantine::description));

    TrackedFinding counted = withTonight(finding, status);
    if (matchingFailures.stream()
        .anyMatch(it -> it.occurrence().scenarioFailureRate().failed() > 0)) {
      counted = counted.with(counted.history().withoutPassedReplays());
    }
    return counted.with(
        new Span(previousMemory.lastGoodCommit(counted), spanSoFar.first(), tonight, setups));
  }

  private List<CaseSetup> failedSetups(Symptom key, List<CaseSetup> earlier) {
    if (matcher.risenUnder(key).isPresent()) {
      return earlier; // the next night must see the same spread
    }
    boolean isAnotherBug = matcher.wasFixed(key) && !runs.failedSetups(key).isEmpty();
    return Stream.concat(
            earlier.stream().filter(any -> !isAnotherBug), runs.failedSetups(key).stream())
        .distinct()
        .toList();
  }

  private TrackedFinding trackNotSeen(TrackedFinding known) {
    TrackedFinding counted = withTonight(known, FindingStatus.KNOWN);
    boolean mayHaveShown =
        runs.keys().stream().anyMatch(known.symptom()::mayHaveStoodFor)
            || (!counted.isDecidedByReplays()
                && failuresThatMayContinue(known).findAny().isPresent());
    TrackedFinding stillOpen = mayHaveShown ? asNotTested(known) : counted;
    if (!mayHaveShown && stillOpen.isRuledOut(passesWithFaultsOf(known))) {
      return withTonight(known, FindingStatus.GONE).withQuarantine(Optional.empty());
    }
    Optional<Quarantine> caseQuarantine =
        report.findingSummary().quarantine().stream().filter(known::hasCaseQuarantine).findFirst();
    return stillOpen.withQuarantine(
        matcher
            .quarantineOf(known.sampleOccurrence())
            .or(() -> caseQuarantine)
            .map(Quarantine::description));
  }

  private TrackedFinding asNotTested(TrackedFinding known) {
    Entry night =
        new Entry(
            tonight,
            FindingStatus.KNOWN,
            FailureRate.NONE,
            /* failedReplays= */ 0,
            PassedReplays.NONE,
            /* risenUnder= */ Optional.empty());
    return known.with(known.history().plus(night));
  }

  /**
   * Beside a frequent bug, most passes lack some faults. Those that the suite no longer has are not
   * required.
   */
  private int passesWithFaultsOf(TrackedFinding known) {
    List<String> groups =
        known.sampleOccurrence().faultGroups().stream().filter(runs::hadFaultGroup).toList();
    return Stream.concat(
            previousMemory.passedRunsOf(known.store()).stream(),
            Stream.of(runs.passedRuns(known.store(), it -> it.replay().isEmpty())))
        .filter(it -> it.night().started().isAfter(known.span().last().started()))
        .mapToInt(it -> it.countWithFaults(groups))
        .sum();
  }

  /** The key under which a finding of version 0.5.0 continues: the one that its replay shows. */
  private Optional<Symptom> newKeyOf(TrackedFinding known) {
    return failuresThatMayContinue(known)
        .filter(it -> isReplayOf(known, it.testCase()))
        .map(it -> matcher.keyOf(it.occurrence()))
        .filter(key -> previousMemory.find(key).stream().allMatch(it -> it.beganAfter(known)))
        .findFirst();
  }

  private Stream<CaseOccurrence> failuresThatMayContinue(TrackedFinding known) {
    return runs.keys().stream()
        .filter(any -> !runs.keys().contains(known.key()))
        .flatMap(key -> runs.failures(key).stream())
        .filter(it -> known.mayContinueAs(it.occurrence()));
  }

  private boolean isReplayOf(TrackedFinding finding, SuiteCase testCase) {
    return matcher
        .replayedFinding(testCase)
        .filter(it -> it.key().equals(finding.key()))
        .isPresent();
  }

  /**
   * Chooses a finding's example. A new scenario (the fault script for replays) replaces the stored
   * one only if it has reproduced the failure.
   */
  private static Occurrence chooseExample(
      Symptom key, List<CaseOccurrence> matchingFailures, Optional<TrackedFinding> known) {
    Occurrence best =
        matchingFailures.stream()
            .map(CaseOccurrence::occurrence)
            .max(
                Comparator.comparing((Occurrence it) -> it.key().equals(key))
                    .thenComparingInt(it -> it.scenarioFailureRate().failed())
                    .thenComparing(it -> it.scenario().isPresent()))
            .orElseThrow();
    boolean hasReproducibleScenario =
        best.key().equals(key) && best.scenarioFailureRate().failed() > 0;
    Occurrence example =
        known
            .map(TrackedFinding::sampleOccurrence)
            .filter(it -> !hasReproducibleScenario && it.scenario().isPresent())
            .orElse(best);
    // The example may be a similar hang, or a finding that continues under a new key.
    return example.key().equals(key) ? example : example.withSymptom(key);
  }

  /** The entry that accepts a finding, unless one of its failures is not accepted. */
  private Optional<Quarantine> findOwnQuarantine(List<CaseOccurrence> failures) {
    return firstIfAllAreCovered(failures, it -> matcher.quarantineOf(it.occurrence()));
  }

  private static Optional<Quarantine> firstIfAllAreCovered(
      List<CaseOccurrence> failures, Function<CaseOccurrence, Optional<Quarantine>> entryOf) {
    List<Quarantine> entries = failures.stream().flatMap(it -> entryOf.apply(it).stream()).toList();
    return entries.stream().findFirst().filter(any -> entries.size() == failures.size());
  }

  private TrackedFinding withTonight(TrackedFinding finding, FindingStatus status) {
    Symptom key = finding.key();
    int inOtherScenarios =
        (int)
            runs.failures(key).stream()
                .map(CaseOccurrence::testCase)
                .filter(it -> it.replay().isPresent() && !isReplayOf(finding, it))
                .count();
    Entry night =
        new Entry(
            tonight,
            status,
            runs.caseRate(finding).plus(new FailureRate(inOtherScenarios, inOtherScenarios)),
            matcher.failedReplaysOf(key),
            matcher.passedReplaysOf(key),
            matcher.risenUnder(key).map(Quarantine::description));
    return finding.with(finding.history().plus(night));
  }

  /** If every failure is in a quarantined case, returns the first case's quarantine entry. */
  private Optional<Quarantine> findCaseQuarantine(List<CaseOccurrence> failures) {
    List<Quarantine> entries = report.findingSummary().quarantine();
    return firstIfAllAreCovered(
        failures, it -> CaseReport.quarantineOf(it.testCase(), entries, tonight.date()));
  }

  private Stream<String> warnings(TrackedFinding finding) {
    List<String> warnings = new ArrayList<>();
    String fingerprint = finding.fingerprint();
    boolean wasQuarantined =
        previousMemory.find(finding.key()).flatMap(TrackedFinding::quarantine).isPresent();
    List<CaseOccurrence> failures = runs.failures(finding.key());
    List<Quarantine> entries = matcher.entriesFor(finding.key()).toList().reversed();
    boolean hasEntry = wasQuarantined || !entries.isEmpty();
    if (hasEntry
        && finding.status() == FindingStatus.KNOWN
        && !failures.isEmpty()
        && matcher.wasFixed(finding.key())) {
      warnings.add(
          "the scenario of %s passes, but cases still fail like it; this is probably another bug. Its quarantine counts again once a night has shrunk that one."
              .formatted(fingerprint));
    }
    matcher
        .risenUnder(finding.key())
        .ifPresent(entry ->
            warnings.add(
                "%s: quarantined findings show far more often than before, so another bug may be behind %s. To accept that, too, change the entry's reason or date."
                    .formatted(entry.location(), fingerprint)));
    if (!wasQuarantined && findOwnQuarantine(failures).isEmpty()) {
      findCaseQuarantine(failures)
          .ifPresent(entry ->
              warnings.add(
                  "%s: the quarantine of '%s' now also hides %s (%s); quarantine the intended bug with 'finding' instead of 'cases'."
                      .formatted(
                          entry.location(),
                          entry.casePattern().orElseThrow(),
                          fingerprint,
                          finding.title())));
    }
    // Another shard may have seen it.
    boolean isGone = !finding.isOpen() && report.request().shard().isEmpty();
    for (Quarantine entry : entries) {
      if (finding.status() == FindingStatus.RETURNED) {
        warnings.add(
            "%s: %s was gone, so its quarantine does not count this time."
                .formatted(entry.location(), fingerprint));
      }
      if (isGone) {
        warnings.add(
            "%s: %s is gone; remove its quarantine.".formatted(entry.location(), fingerprint));
      }
    }

    return Stream.concat(warnings.stream(), renamedStoreHints(finding));
  }

  /** Explains why a quarantine entry no longer matches after its store was renamed. */
  private Stream<String> renamedStoreHints(TrackedFinding finding) {
    if (!finding.isOpen()
        || finding.quarantine().isPresent()
        || !report.stores().contains(finding.store())) {
      return Stream.empty();
    }
    return previousMemory.findings().stream()
        .filter(old -> old.isOpen() && !report.stores().contains(old.store()))
        .filter(old -> old.key().fingerprint().equals(finding.key().fingerprint()))
        .map(old ->
            "%1$s is like %2$s of the store '%3$s'. If you have renamed that store, change %2$s to %1$s in its quarantine."
                .formatted(finding.fingerprint(), old.fingerprint(), old.store()));
  }

  /** Re-evaluates a failed case, now that all runs of the night are known. */
  private CaseReport reevaluate(CaseReport caseReport, FindingSummary summary) {
    SuiteCase testCase = caseReport.testCase();
    List<CaseRunResult> attempts = matcher.decisiveLast(testCase, caseReport.attempts());
    if (attempts.isEmpty()) {
      return caseReport;
    }
    return matcher
        .decisiveOccurrence(testCase, attempts.getLast())
        .map(matcher::keyOf)
        .flatMap(key -> summary.find(matcher.fingerprint(key)))
        .map(tracked ->
            matcher
                .caseReport(testCase, attempts)
                .withFinding(attempts.size() - 1, it -> it.trackedAs(tracked)))
        .orElse(caseReport);
  }
}
