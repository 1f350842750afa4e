package minos.suite.triage;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.quarantine.Quarantine;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FailureRate;
import minos.suite.finding.FindingKey;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;

/**
 * Decides which finding a failure is, and whether it is quarantined. It learns from each run of a
 * night, so its answers are final only when all were added. Not thread-safe.
 */
public final class FindingMatcher {
  /** The largest trigger that is recognized by its fingerprint alone. */
  private static final int GUESSED_GROUPS_MAX = 3;

  private final FindingMemory memory;
  private final List<Quarantine> quarantine;
  private final LocalDate today;
  private final Map<FindingKey, String> fingerprints = new LinkedHashMap<>();
  private final Map<FindingKey, FailureRate> replays = new HashMap<>();
  private final Map<FindingKey, Occurrence> shrunk = new HashMap<>();
  private final Set<FindingKey> recognized = new LinkedHashSet<>();

  /**
   * @param report of the night so far
   */
  public FindingMatcher(FindingMemory memory, SuiteReport report) {
    this.memory = memory.without(report.night());
    this.quarantine = report.tracked().quarantine();
    this.today = report.night().date();
    memory.findings().forEach(it -> fingerprints.put(it.key(), it.fingerprint()));
    report.cases().forEach(each -> each.attempts().forEach(run -> add(each.testCase(), run)));
  }

  /** Those of a run, unless its case has a planted or published bug to find. */
  public static List<Occurrence> occurrences(SuiteCase one, CaseRunResult run) {
    return one.expects() == SuiteCase.Expectation.VALID ? run.occurrences() : List.of();
  }

  public void add(SuiteCase one, CaseRunResult run) {
    boolean hasFailed = showsReplayedFinding(one, run);
    if (hasFailed || run.ending() == CaseRunResult.Ending.VALID) {
      replayedBy(one)
          .ifPresent(
              key -> replays.merge(key, new FailureRate(hasFailed ? 1 : 0, 1), FailureRate::plus));
    }
    occurrences(one, run).forEach(this::add);
  }

  public void add(Occurrence occurrence) {
    register(occurrence.key());
    if (occurrence.scenario().isPresent()) {
      shrunk.put(occurrence.key(), occurrence);
    }
    if (occurrence.key().isProvisional() && !quarantine.isEmpty()) {
      recognizeQuarantined(occurrence);
    }
  }

  private void register(FindingKey key) {
    boolean isTaken = fingerprints.containsValue(key.fingerprint());
    fingerprints.putIfAbsent(key, isTaken ? key.fingerprintWithStore() : key.fingerprint());
  }

  /**
   * Lets a quarantine work without the folder of findings, as in a gate or after a lost cache. A
   * failure after kills and clock jumps has only four possible triggers, so each fingerprint is
   * tried.
   */
  private void recognizeQuarantined(Occurrence occurrence) {
    List<List<String>> triggers = new ArrayList<>(List.of(List.of()));
    for (String group : occurrence.possibleCauses()) {
      triggers.addAll(
          triggers.stream()
              .filter(it -> it.size() < GUESSED_GROUPS_MAX)
              .map(it -> Stream.concat(it.stream(), Stream.of(group)).toList())
              .toList());
    }
    triggers.stream()
        .map(it -> new FindingKey(occurrence.symptom(), Optional.of(it)))
        .filter(key -> quarantineOf(key).isPresent())
        .forEach(recognized::add);
    recognized.forEach(this::register);
  }

  /** The finding whose own scenario a case replays. */
  Optional<FindingKey> replayedBy(SuiteCase one) {
    return one.replay()
        .filter(it -> !it.isWeakened())
        .flatMap(it -> memory.find(it.fingerprint()))
        .map(TrackedFinding::key);
  }

  public boolean showsReplayedFinding(SuiteCase one, CaseRunResult run) {
    return replayedBy(one)
        .filter(
            key -> run.occurrences().stream().anyMatch(it -> it.symptom().isLike(key.symptom())))
        .isPresent();
  }

  /**
   * A failure that was not shrunk belongs to a finding that is still there, if it has its symptom
   * and its trigger.
   */
  FindingKey keyOf(SuiteCase one, Occurrence occurrence) {
    if (!occurrence.symptom().needsTrigger()) {
      return fingerprints.keySet().stream()
          .filter(key -> key.symptom().isLike(occurrence.symptom()))
          .min(
              Comparator.comparing((FindingKey key) -> memory.find(key).isEmpty())
                  .thenComparingInt(key -> key.symptom().signature().frames().size()))
          .orElse(occurrence.key());
    }
    if (!occurrence.key().isProvisional()) {
      return occurrence.key();
    }
    Comparator<FindingKey> likelihood =
        Comparator.comparing(this::isStillThere)
            .thenComparing(key -> replayedBy(one).equals(Optional.of(key)))
            .thenComparing(this::isConfirmed)
            .thenComparing(key -> occurrence.faults().containsAll(key.trigger().orElseThrow()))
            .thenComparingInt(key -> key.trigger().orElseThrow().size());
    return fingerprints.keySet().stream()
        .filter(key -> canCause(key, occurrence))
        .filter(key -> isStillThere(key) || (isConfirmed(key) && !isRare(occurrence)))
        .max(likelihood)
        .orElse(occurrence.key());
  }

  public boolean isKnownTrigger(Symptom symptom, String group) {
    return fingerprints.keySet().stream()
        .anyMatch(
            key -> isStillThere(key) && canCause(key, new Occurrence(symptom, "", List.of(group))));
  }

  boolean canCause(FindingKey key, Occurrence occurrence) {
    return key.symptom().equals(occurrence.symptom())
        && triggers(key).stream().anyMatch(occurrence.possibleCauses()::containsAll);
  }

  private List<List<String>> triggers(FindingKey key) {
    return Optional.ofNullable(shrunk.get(key))
        .or(() -> memory.find(key).map(TrackedFinding::example))
        .map(Occurrence::triggers)
        .orElse(key.trigger().stream().toList());
  }

  /** A failure that shrinking could not repeat is hardly the return of a bug that it could. */
  private boolean isRare(Occurrence provisional) {
    FailureRate rate = shrunk.getOrDefault(provisional.key(), provisional).scenarioRate();
    return rate.failed() == 0 && rate.runs() > 0;
  }

  private boolean isConfirmed(FindingKey key) {
    return shrunk.containsKey(key) || replays.getOrDefault(key, FailureRate.NONE).failed() > 0;
  }

  /** False if it was gone, or has passed enough replays, unless shrinking has found it again. */
  private boolean isStillThere(FindingKey key) {
    TrackedFinding known = memory.find(key).orElse(null);
    if (known == null || shrunk.containsKey(key)) {
      return true;
    }
    return known.isOpen()
        && (isConfirmed(key)
            || replays.getOrDefault(key, FailureRate.NONE).runs() < known.replaysUntilGone());
  }

  /** Whether its trigger is unknown, or no scenario shows it; a night tries that once. */
  public boolean needsShrinking(SuiteCase one, Occurrence occurrence) {
    FindingKey key = keyOf(one, occurrence);
    boolean hasScenario =
        isStillThere(key) && memory.find(key).filter(TrackedFinding::isReproducible).isPresent();
    return occurrence.scenario().isEmpty()
        && !shrunk.containsKey(key)
        && !shrunk.containsKey(occurrence.key())
        && (key.isProvisional() || !hasScenario);
  }

  String fingerprint(FindingKey key) {
    return fingerprints.getOrDefault(key, key.fingerprint());
  }

  /** A finding that returns is news, even if its old entry is still in the file. */
  Optional<Quarantine> quarantineOf(FindingKey key) {
    boolean wasGone = memory.find(key).filter(it -> !it.isOpen()).isPresent();
    return quarantine.stream()
        .filter(it ->
            !wasGone && !it.isExpired(today) && it.covers(key.symptom().store(), fingerprint(key)))
        .findFirst();
  }

  public Optional<Quarantine> quarantineOf(SuiteCase one, Occurrence occurrence) {
    return quarantineOf(keyOf(one, occurrence));
  }

  /**
   * The occurrence that decides about a run: the first that is not quarantined, or else the first.
   */
  Optional<Occurrence> decisive(SuiteCase one, CaseRunResult run) {
    return occurrences(one, run).stream()
        .min(Comparator.comparing(it -> quarantineOf(one, it).isPresent()));
  }

  /** The result of a case; it is quarantined only if all its findings are. */
  public CaseReport report(SuiteCase one, List<CaseRunResult> attempts) {
    CaseReport plain = CaseReport.of(one, attempts, quarantine, today);
    Occurrence decisive = decisive(one, attempts.getLast()).orElse(null);
    if (decisive == null || plain.status() == CaseStatus.QUARANTINED) {
      return plain;
    }
    boolean isFirst = decisive.equals(attempts.getLast().occurrences().getFirst());
    return quarantineOf(one, decisive)
        .map(plain::excusedBy)
        .orElse(isFirst ? plain : new CaseReport(one, plain.status(), decisive.why(), attempts));
  }

  /**
   * The triggers that the runs of a store should leave out, to look behind its quarantined bugs.
   */
  public List<List<String>> quarantinedTriggers(String store) {
    return fingerprints.keySet().stream()
        .filter(key ->
            key.symptom().store().equals(store)
                && isStillThere(key)
                && quarantineOf(key).isPresent())
        // Without a scenario, only the cases can show that it is still there.
        .filter(key ->
            recognized.contains(key)
                || memory.find(key).flatMap(it -> it.example().scenario()).isPresent())
        .flatMap(key -> triggers(key).stream())
        .filter(groups -> !groups.isEmpty())
        .toList();
  }
}
