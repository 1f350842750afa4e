package minos.suite.triage;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.fault.FaultGroups;
import minos.outcome.Finding;
import minos.quarantine.Quarantine;
import minos.results.ConfirmationRule;
import minos.results.PassedReplays;
import minos.results.Scenario;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;

/**
 * Matches failures to findings (tracked bugs) and their quarantines. An occurrence is one failure
 * in one run. Matches may change until all of the suite's runs are added. Not thread-safe.
 */
public final class FindingMatcher {

  private final FindingMemory pastFindings;
  private final List<Quarantine> quarantines;
  private final LocalDate today;

  /** The fingerprint of each known finding, of earlier suite runs and of this one. */
  private final Map<Symptom, String> fingerprints = new LinkedHashMap<>();

  // These cover only the current suite run.
  private final Map<Symptom, Quarantine> risen = new HashMap<>();
  private final Map<Symptom, Integer> failedReplays = new HashMap<>();
  private final Map<Symptom, PassedReplays> passedReplays = new HashMap<>();
  private final Set<Symptom> shrunkKeys = new HashSet<>();

  /**
   * Creates a matcher and adds the runs that have already ended.
   *
   * @param report the suite's report so far
   */
  public FindingMatcher(FindingMemory pastFindings, SuiteReport report) {
    // A resumed or re-merged night must not see its own counts as past ones.
    this.pastFindings = pastFindings.withoutNight(report.night());
    // A line that was pasted again replaces the one above it.
    this.quarantines = report.findingSummary().quarantine().reversed();
    this.today = report.night().date();
    pastFindings.findings().forEach(it -> fingerprints.put(it.key(), it.fingerprint()));

    report.cases().forEach(each -> each.attempts().forEach(run -> add(each.testCase(), run)));
    compareRates(report);
  }

  /**
   * Failing runs end first, so rates are compared only in a whole report, not as runs are added.
   */
  public void compareRates(SuiteReport report) {
    NightRuns runs = new NightRuns(report, this::keyOf);
    risen.clear();
    List<RateRises.Accepted> accepted = new ArrayList<>();
    for (TrackedFinding finding : pastFindings.findings()) {
      quarantineOf(finding.sampleOccurrence())
          .ifPresent(entry -> accepted.add(new RateRises.Accepted(finding, entry)));
    }
    new RateRises(runs, pastFindings)
        .among(accepted)
        .forEach(it -> risen.put(it.finding().key(), it.entry()));
  }

  /**
   * The entry of a finding that shows so much more often than before that a second bug may be
   * behind it.
   */
  Optional<Quarantine> risenUnder(Symptom key) {
    return Optional.ofNullable(risen.get(key));
  }

  /**
   * Returns the occurrences of a run; none if its case is meant to find a planted or published bug.
   */
  public static List<Occurrence> unexpectedOccurrences(SuiteCase testCase, CaseRunResult run) {
    return testCase.expectation() == SuiteCase.Expectation.VALID ? run.occurrences() : List.of();
  }

  public void add(SuiteCase testCase, CaseRunResult run) {
    replayedFinding(testCase)
        .map(TrackedFinding::key)
        .ifPresent(key -> {
          failedReplays.merge(key, reproducesFinding(testCase, run) ? 1 : 0, Integer::sum);
          passedReplays.merge(key, asPass(testCase, run), PassedReplays::plus);
        });
    unexpectedOccurrences(testCase, run).forEach(this::add);
  }

  public void add(Occurrence occurrence) {
    assignFingerprint(occurrence.key());
    if (occurrence.scenario().isPresent()) {
      shrunkKeys.add(occurrence.key());
    }
  }

  /** A fingerprint is a finding's short id. It includes the store if another finding has it. */
  private void assignFingerprint(Symptom key) {
    boolean isFingerprintTaken = fingerprints.containsValue(key.fingerprint());
    fingerprints.putIfAbsent(
        key, isFingerprintTaken ? key.fingerprintWithStore() : key.fingerprint());
  }

  /**
   * The finding that the case replays; empty if it is no replay, or a replay with weaker faults.
   */
  Optional<TrackedFinding> replayedFinding(SuiteCase testCase) {
    return testCase
        .replay()
        .filter(it -> !it.usesWeakerFaults())
        .flatMap(it -> pastFindings.find(it.fingerprint()));
  }

  /** Whether a replay has shown its bug, with any of the causes that shrinking saw. */
  public boolean reproducesFinding(SuiteCase testCase, CaseRunResult run) {
    TrackedFinding replayed = replayedFinding(testCase).orElse(null);
    return replayed != null
        && run.occurrences().stream()
            .anyMatch(it ->
                it.symptom().matches(replayed.symptom())
                    || replayed.mayContinueAs(it)
                    || measured(testCase).causes().contains(it.symptom().fingerprint()));
  }

  /**
   * What a run of a replay counts for a fix. One contradiction can mask another, so an accepted one
   * is harmless only if shrinking saw the bug beside it.
   */
  public PassedReplays asPass(SuiteCase testCase, CaseRunResult run) {
    if (run.ending() == CaseRunResult.Ending.VALID) {
      return PassedReplays.ofRun(run.metrics().countedRounds().orElse(1));
    }
    List<String> beside = measured(testCase).beside();
    Predicate<Occurrence> hidesNothing =
        it ->
            quarantineOf(it).isPresent()
                && (it.symptom().kind() != Finding.Kind.CONTRADICTION
                    || beside.contains(it.symptom().fingerprint()));
    return !reproducesFinding(testCase, run) && run.occurrences().stream().allMatch(hidesNothing)
        ? PassedReplays.ofRun(run.metrics().countedRounds().orElse(0))
        : PassedReplays.NONE;
  }

  /** How many more runs of a replay must pass after these. */
  public long passesLeft(SuiteCase testCase, PassedReplays soFar) {
    return replayedFinding(testCase)
        .filter(it -> it.isOpen() && it.isReproducible())
        .map(it ->
            Math.min(it.replaysUntilGoneAfter(soFar), ConfirmationRule.PASSES_MAX - soFar.runs()))
        .orElse((long) testCase.validRunLimit() - soFar.runs());
  }

  private Scenario.Measured measured(SuiteCase testCase) {
    return replayedFinding(testCase)
        .flatMap(it -> it.sampleOccurrence().scenario())
        .map(Scenario::measured)
        .orElse(Scenario.Measured.NONE);
  }

  int failedReplaysOf(Symptom key) {
    return failedReplays.getOrDefault(key, 0);
  }

  PassedReplays passedReplaysOf(Symptom key) {
    return passedReplays.getOrDefault(key, PassedReplays.NONE);
  }

  /** Whether an occurrence is of a finding of this or an earlier night. */
  public boolean isKnown(Occurrence occurrence) {
    return fingerprints.containsKey(keyOf(occurrence));
  }

  /** Returns the key of an occurrence's finding. */
  Symptom keyOf(Occurrence occurrence) {
    Comparator<Symptom> pastFirstThenShortestStack =
        Comparator.comparing((Symptom key) -> pastFindings.find(key).isEmpty())
            .thenComparingInt(key -> key.signature().frames().size());
    return fingerprints.keySet().stream()
        .filter(occurrence.key()::matches)
        .min(pastFirstThenShortestStack)
        .orElse(occurrence.key());
  }

  /**
   * Whether the bug that a stored finding stood for is gone, or tonight's replays have ruled it
   * out.
   */
  boolean wasFixed(Symptom key) {
    return pastFindings
        .find(key)
        .filter(it ->
            !it.isOpen()
                || (key.isBroad()
                    && failedReplaysOf(key) == 0
                    && it.isScenarioRuledOutBy(passedReplaysOf(key))))
        .isPresent();
  }

  /**
   * Whether the finding lacks a reproducing scenario. Each finding is shrunk at most once per suite
   * run.
   */
  public boolean needsShrinking(Occurrence occurrence) {
    Symptom key = keyOf(occurrence);
    boolean hasScenario =
        !wasFixed(key)
            && !risen.containsKey(key)
            && pastFindings.find(key).filter(TrackedFinding::isReproducible).isPresent();
    return !hasScenario
        && occurrence.scenario().isEmpty()
        && !shrunkKeys.contains(key)
        && !shrunkKeys.contains(occurrence.key());
  }

  String fingerprint(Symptom key) {
    return fingerprints.getOrDefault(key, key.fingerprint());
  }

  /**
   * Returns the quarantine entry that covers a finding. Empty for a fixed bug, so that a leftover
   * entry cannot hide a regression.
   */
  public Optional<Quarantine> quarantineOf(Occurrence occurrence) {
    Symptom key = keyOf(occurrence);
    if (quarantines.isEmpty() || wasFixed(key) || risen.containsKey(key)) {
      return Optional.empty();
    }
    return entriesFor(key).filter(it -> !it.isExpired(today)).findFirst();
  }

  /**
   * Of two stores with the same symptom, the one that fails first gets the short fingerprint. So an
   * entry may have either, if it cannot mean the other store.
   */
  Stream<Quarantine> entriesFor(Symptom key) {
    String store = key.store();
    return quarantines.stream()
        .filter(it ->
            it.covers(store, fingerprint(key))
                || it.covers(store, key.fingerprintWithStore())
                || (it.namesStore() && it.covers(store, key.fingerprint())));
  }

  public boolean acceptsFindings() {
    return quarantines.stream().anyMatch(it -> it.casePattern().isEmpty());
  }

  /** The occurrence that determines a run's status. Prefers the first unquarantined occurrence. */
  Optional<Occurrence> decisiveOccurrence(SuiteCase testCase, CaseRunResult run) {
    return unexpectedOccurrences(testCase, run).stream()
        .min(Comparator.comparing(it -> quarantineOf(it).isPresent()));
  }

  /**
   * Sorts the attempts with an unquarantined failure to the end. The last attempt decides, and no
   * retry may erase what the store did.
   */
  List<CaseRunResult> decisiveLast(SuiteCase testCase, List<CaseRunResult> attempts) {
    Predicate<CaseRunResult> failsSuite =
        run ->
            decisiveOccurrence(testCase, run).filter(it -> quarantineOf(it).isEmpty()).isPresent();
    return attempts.stream().sorted(Comparator.comparing(failsSuite::test)).toList();
  }

  /** The result of a case; it is quarantined only if all its findings are. */
  public CaseReport caseReport(SuiteCase testCase, List<CaseRunResult> attemptsInOrder) {
    List<CaseRunResult> attempts = decisiveLast(testCase, attemptsInOrder);
    CaseReport baseReport = CaseReport.of(testCase, attempts, quarantines, today);
    Occurrence decisiveOccurrence = decisiveOccurrence(testCase, attempts.getLast()).orElse(null);
    if (decisiveOccurrence == null
        || baseReport.status() == CaseStatus.QUARANTINED
        || baseReport.status() == CaseStatus.ERROR) {
      return baseReport;
    }
    Optional<Quarantine> entry = quarantineOf(decisiveOccurrence);
    if (entry.isPresent()) {
      return baseReport.quarantinedBy(entry.get());
    }
    boolean isFirst = decisiveOccurrence.equals(attempts.getLast().occurrences().getFirst());
    // The reason in the base report describes the first occurrence, which may be quarantined.
    return isFirst
        ? baseReport
        : new CaseReport(testCase, baseReport.status(), decisiveOccurrence.explanation(), attempts);
  }

  /**
   * The fault groups that may have caused a failure: the trigger of its finding, or else all before
   * it.
   */
  public List<String> suspectedGroups(Occurrence occurrence) {
    return pastFindings.find(keyOf(occurrence)).stream()
        .flatMap(it -> it.sampleOccurrence().triggers().stream())
        .filter(occurrence.faultGroups()::containsAll)
        .findFirst()
        .orElseGet(() -> likelyGroups(occurrence));
  }

  /**
   * A server mostly fails when it restarts, so other faults are suspected only in a run without
   * restarts.
   */
  private static List<String> likelyGroups(Occurrence occurrence) {
    List<String> withRestart =
        occurrence.faultGroups().stream()
            .filter(it -> FaultGroups.selfAndWeaker(it).contains(FaultGroups.KILL))
            .toList();
    return occurrence.symptom().kind() == Finding.Kind.CRASH && !withRestart.isEmpty()
        ? withRestart
        : occurrence.faultGroups();
  }
}
