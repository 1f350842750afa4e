package minos.outcome;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.history.Operation;

/**
 * The result of a run: findings (problems in the store) and doubts (reasons not to trust a pass).
 * All decisions use this type; a {@link Verdict} is only its output form.
 *
 * @param historyVerdict the workload checker's verdict; VALID as a placeholder until that checker
 *     has run
 * @param findings every occurrence, including the same bug at several nodes
 * @param checks all checks that ran
 */
public record Outcome(
    Verdict historyVerdict, List<Finding> findings, List<Doubt> doubts, Set<RunCheck> checks) {
  public static final Outcome EMPTY =
      new Outcome(Verdict.valid(Headline.LINEARIZABLE), List.of(), List.of(), Set.of());

  /** The outcome of an aborted run. */
  public static Outcome aborted(String why) {
    return EMPTY.withDoubts(Doubt.of(RunCheck.RUN, Doubt.Rank.CAUSE, List.of(why)));
  }

  /** Decides the first words of every report, and the exit code. */
  public Headline headline() {
    Validity validity = historyVerdict.validity().and(validity(findings, doubts));
    if (storeFailure().isPresent()) {
      return new Headline(validity, storeFailure().get().displayName().toUpperCase(Locale.ROOT));
    }
    String decidingChecker =
        isViolatedOutsideHistory() ? RunCheck.RUN.label() : historyVerdict.checker();
    return Headline.of(validity, Headline.checkedProperty(decidingChecker));
  }

  public Validity validity() {
    return headline().validity();
  }

  static Validity validity(List<Finding> findings, List<Doubt> doubts) {
    if (findings.stream().anyMatch(Finding::isViolation)) {
      return Validity.INVALID;
    }
    return findings.isEmpty() && doubts.isEmpty() ? Validity.VALID : Validity.UNKNOWN;
  }

  /** Whether only checks other than the history check found a violation. */
  public boolean isViolatedOutsideHistory() {
    return historyVerdict.validity() != Validity.INVALID
        && findings.stream().anyMatch(Finding::isViolation);
  }

  /**
   * The store's failure, if all findings are failed servers or a failure to recover. If there are
   * both, the failure to recover is returned.
   */
  public Optional<StoreFailure> storeFailure() {
    List<Optional<StoreFailure>> failures =
        findings.stream().map(it -> StoreFailure.forCheck(it.check())).toList();
    boolean hasOtherFinding = failures.stream().anyMatch(Optional::isEmpty);
    return hasOtherFinding
        ? Optional.empty()
        : failures.stream().flatMap(Optional::stream).min(Comparator.naturalOrder());
  }

  /** One finding for each bug, the most significant first. */
  public List<Finding> distinctFindings() {
    Map<List<Object>, Finding> distinct = new LinkedHashMap<>();
    findings.stream()
        .filter(finding -> !followsFromCrash(finding))
        .sorted(Comparator.comparing(Finding::kind))
        .forEach(finding ->
            distinct.putIfAbsent(List.of(finding.signature(), finding.causeSignature()), finding));
    return List.copyOf(distinct.values());
  }

  /** Crashes explain a failure to recover, unless it shows a deadlock or names another node. */
  private boolean followsFromCrash(Finding finding) {
    return finding.check() == RunCheck.RECOVERY
        && !finding.hasSpecificSignature()
        && findingsOf(RunCheck.NODES).stream()
            .anyMatch(crash ->
                finding.evidence().node().isEmpty()
                    || finding.evidence().node().equals(crash.evidence().node()));
  }

  /** The names of the history's anomalies or, if it has none, of the other findings. */
  public Set<String> anomalies() {
    List<String> historyAnomalies =
        Verdicts.counterexamples(historyVerdict)
            .map(counterexample -> counterexample.certificate().anomalyName())
            .toList();
    return Set.copyOf(
        historyAnomalies.isEmpty()
            ? distinctFindings().stream().map(it -> it.signature().reason()).toList()
            : historyAnomalies);
  }

  /** The cause of the run's first contradiction. */
  public Optional<Cause> cause() {
    return causes().stream().findFirst();
  }

  /** The cause of the first contradiction, and then others that recur in the run. */
  public List<Cause> causes() {
    return findings.stream().flatMap(it -> it.evidence().cause().stream()).distinct().toList();
  }

  public List<Finding> findingsOf(RunCheck check) {
    return findings.stream().filter(finding -> finding.check() == check).toList();
  }

  public boolean hasDoubtFrom(RunCheck check) {
    return doubts.stream().anyMatch(doubt -> doubt.check() == check);
  }

  /** The doubts that are worth printing, causes first. */
  public List<Doubt> doubtsToReport() {
    boolean hasKnownCause =
        doubts.stream().anyMatch(doubt -> doubt.rank() == Doubt.Rank.CAUSE)
            || findings.stream()
                .anyMatch(finding -> StoreFailure.forCheck(finding.check()).isPresent());
    return doubts.stream()
        .filter(doubt ->
            switch (doubt.rank()) {
              case CAUSE, INDEPENDENT -> true;
              case CONSEQUENCE -> !hasKnownCause;
              case HINT -> historyVerdict.validity() != Validity.INVALID;
            })
        .sorted(Comparator.comparing(Doubt::rank))
        .toList();
  }

  /** Whether a finding counts as a violation only because of {@code --check-nodes}. */
  public boolean hasNodeViolation() {
    return Stream.of(RunCheck.NODES, RunCheck.INVARIANTS, RunCheck.LIVENESS)
        .flatMap(check -> findingsOf(check).stream())
        .anyMatch(Finding::isViolation);
  }

  /** The outcome in its public form, as in {@code verdict.json}. */
  public Verdict verdict() {
    return new VerdictRenderer(this).render();
  }

  /** The part of the {@link #verdict} that is about the run itself, not about its history. */
  public Verdict runVerdict() {
    return new VerdictRenderer(this).renderRun();
  }

  /**
   * Replaces the verdict on the history, and the findings derived from it.
   *
   * @param operations used to distinguish a stale read from a lost write; may be empty
   */
  public Outcome withHistoryVerdict(Verdict verdict, List<Operation> operations) {
    Stream<Finding> others =
        findings.stream().filter(finding -> finding.check() != RunCheck.HISTORY);
    List<Finding> newFindings = Symptoms.findings(RunCheck.HISTORY, verdict, operations);
    return new Outcome(
        verdict, Stream.concat(newFindings.stream(), others).toList(), doubts, checks);
  }

  /**
   * Takes the contradictions other than a value out of nowhere from the {@linkplain
   * UnwrittenValues.Rest rest} of the history. They then have the same names and causes as in a
   * store without that bug.
   */
  public Outcome withFindingsOfRest(Outcome rest) {
    Stream<Finding> all =
        Stream.of(
                findingsOf(RunCheck.HISTORY).stream().filter(Finding::isUnwrittenValue),
                rest.findings.stream().filter(it -> !it.isUnwrittenValue()),
                findings.stream().filter(it -> it.check() != RunCheck.HISTORY))
            .flatMap(each -> each);
    // The report begins with the first finding, and shows the contradiction of the whole history.
    return new Outcome(
        historyVerdict,
        all.sorted(
                Comparator.comparing(
                    it -> it.isUnwrittenValue() && !findings.getFirst().isUnwrittenValue()))
            .toList(),
        doubts,
        checks);
  }

  /** Adds the result of a check: a violation if it is invalid, and doubts if it is unknown. */
  public Outcome withCheckResult(RunCheck check, Verdict verdict) {
    List<String> doubtReasons =
        verdict.validity() == Validity.UNKNOWN ? verdict.reasons() : List.of();
    return withPerformedChecks(check)
        .withFindings(Symptoms.findings(check, verdict, /* operations= */ List.of()))
        .withDoubts(Doubt.of(check, Doubt.Rank.INDEPENDENT, doubtReasons));
  }

  public Outcome withPerformedChecks(RunCheck... more) {
    return new Outcome(
        historyVerdict,
        findings,
        doubts,
        Stream.concat(checks.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet()));
  }

  public Outcome withFindings(List<Finding> more) {
    return new Outcome(
        historyVerdict, Stream.concat(findings.stream(), more.stream()).toList(), doubts, checks);
  }

  public Outcome withDoubts(List<Doubt> more) {
    return new Outcome(
        historyVerdict, findings, Stream.concat(doubts.stream(), more.stream()).toList(), checks);
  }

  public Outcome withoutDoubts(Predicate<Doubt> unwanted) {
    return new Outcome(
        historyVerdict, findings, doubts.stream().filter(unwanted.negate()).toList(), checks);
  }

  /** Drops the doubts caused by deliberately stopping a run at its finding. */
  public Outcome withoutEarlyStopDoubts() {
    return withoutDoubts(doubt -> doubt.check().needsWholeRun());
  }

  /** Changes the findings of one check. */
  public Outcome mapFindings(RunCheck check, UnaryOperator<Finding> mapper) {
    return new Outcome(
        historyVerdict,
        findings.stream().map(it -> it.check() == check ? mapper.apply(it) : it).toList(),
        doubts,
        checks);
  }

  /** Applies a function to the strings of all findings and doubts, for example to mask secrets. */
  public Outcome mapStrings(UnaryOperator<String> mapper) {
    return new Outcome(
        historyVerdict,
        findings.stream().map(finding -> finding.mapStrings(mapper)).toList(),
        doubts.stream()
            .map(it -> new Doubt(it.check(), it.rank(), it.reason().mapStrings(mapper)))
            .toList(),
        checks);
  }
}
