package minos.suite.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.outcome.Finding;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.LongerRuns;
import minos.suite.SuiteCase;
import minos.suite.report.AttemptJson;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a suite does next: {@code step(event) -> effects}, without a clock, a thread or a
 * file.
 *
 * <p>Replays of earlier findings run first, then the cases that must run. Replays that need more
 * than their share of the budget go on after the cases. Simulations never overlap real-time runs,
 * whose timing they would disturb. An index is a position in {@link SuiteConfig#cases}.
 */
public final class SuiteScheduler {
  private static final String FAIL_FAST_REASON = "an earlier case failed (--fail-fast)";
  private static final String BUDGET_REASON = "the budget was used up";

  /** For each stage of {@link #enforceBudget}, how long after the end of the budget it begins. */
  private static final List<Duration> GRACE_PERIODS =
      List.of(Duration.ZERO, Duration.ofSeconds(45), Duration.ofSeconds(75));

  private final SuiteConfig config;
  private final SuiteHost host;
  private final CaseAttempts attempts;
  private final CaseTimes times;

  /** The cases that wait for their next attempt. */
  private final List<Integer> pending = new ArrayList<>();

  private final List<ScheduledRun> active = new ArrayList<>();
  private final Map<Integer, CaseReport> reports = new TreeMap<>();

  /** Why a test cannot run, if one of its seeds has shown that; see {@link #testOf}. */
  private final Map<List<String>, String> obstaclesByTest = new HashMap<>();

  private final List<SuiteEffect> effects = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;
  private int expiredGracePeriods;
  private int parallelMax;
  private @Nullable String stopReason;

  public SuiteScheduler(SuiteConfig config, SuiteHost host) {
    this.config = config;
    this.host = host;
    this.attempts = new CaseAttempts(config);
    this.times = new CaseTimes(config);
    IntStream.range(0, config.cases().size())
        .boxed()
        .sorted(
            Comparator.comparing(index -> !config.suite().requiredCases().matches(caseAt(index))))
        .forEach(pending::add);
  }

  /**
   * Takes an event, and returns what to do.
   *
   * @param now the time that the suite has used, also before an interruption
   */
  public List<SuiteEffect> step(SuiteEvent event, Duration now) {
    elapsed = now;
    effects.clear();
    switch (event) {
      case SuiteEvent.Tick tick -> {}
      case SuiteEvent.Resumed resumed -> resume(resumed.attempts());
      case SuiteEvent.RunEnded ended -> onRunEnded(ended.run(), ended.result());
      case SuiteEvent.Interrupted interrupted -> stopReason = "the suite was interrupted";
    }
    enforceBudget();
    startCases();
    return List.copyOf(effects);
  }

  /** After a step: whether no run is active, and none can start. */
  public boolean isDone() {
    return active.isEmpty();
  }

  public List<CaseReport> finishedCases() {
    return List.copyOf(reports.values());
  }

  /** A report of each case, in order. */
  public List<CaseReport> allCases() {
    Map<Integer, CaseReport> all = new TreeMap<>(reports);
    pending.forEach(index -> all.put(index, reportUnfinished(index)));
    // A signal may come between the decision to start a run and its start.
    active.forEach(run -> all.putIfAbsent(run.index(), reportUnfinished(run.index())));
    return List.copyOf(all.values());
  }

  private void resume(List<AttemptJson.Line> lines) {
    lines.forEach(line -> attempts.add(line.index(), line.attempt()));
    for (int index : attempts.attemptedCases()) {
      if (!attempts.shouldRetry(index)) {
        finish(index, attempts.report(index));
      }
    }
  }

  private void startCases() {
    orderReplays();
    int position = 0;
    while (position < pending.size() && stopReason == null && !shouldFailFast()) {
      int index = pending.get(position);
      SuiteCase testCase = caseAt(index);
      Optional<String> obstacle =
          host.whyUnavailable(testCase)
              .or(() -> Optional.ofNullable(obstaclesByTest.get(testOf(testCase))));
      if (isBeingReplaced(index)) {
        position++;
      } else if (obstacle.isPresent()) {
        finish(index, reportUnavailable(testCase, obstacle.get()));
      } else if (!hasTimeFor(testCase)) {
        position++;
      } else if (hasCapacity(testCase)) {
        pending.remove(/* index */ position);
        start(index);
      } else {
        return;
      }
    }
  }

  /** What cases have in common that differ only in their seeds. */
  private static List<String> testOf(SuiteCase testCase) {
    return List.of(testCase.storeAndWorkloadId(), testCase.nameWithoutSeeds());
  }

  private boolean hasTimeFor(SuiteCase testCase) {
    boolean isFirst = active.isEmpty() && attempts.attemptedCases().isEmpty();
    return times.fitsBudget(testCase, elapsed) || (isFirst && times.isWorthTrying(testCase));
  }

  private static CaseReport reportUnavailable(SuiteCase testCase, String obstacle) {
    return testCase.isOptional()
        ? CaseReport.unavailable(testCase, obstacle)
        : new CaseReport(
            testCase,
            CaseStatus.ERROR,
            obstacle + " (to skip this case instead, set 'if-available: true')",
            /* attempts= */ List.of());
  }

  private boolean hasCapacity(SuiteCase testCase) {
    List<SuiteCase> running = active.stream().map(run -> caseAt(run.index())).toList();
    if (running.stream().anyMatch(other -> other.isSimulated() != testCase.isSimulated())) {
      return false;
    }
    return testCase.isSimulated()
        ? running.size() < config.parallel()
        : host.hasRoomFor(testCase, running);
  }

  private void start(int index) {
    Stream<Integer> waiting =
        pending.stream()
            .filter(other -> attempts.attempts(other).isEmpty() && !isBeingReplaced(other))
            .filter(other -> host.whyUnavailable(caseAt(other)).isEmpty());
    parallelMax = Math.max(parallelMax, active.size() + 1);
    List<Integer> replaced = times.casesToReplace(caseAt(index), waiting, parallelMax, elapsed);
    List<CaseRunResult> earlier = List.copyOf(attempts.attempts(index));
    boolean seeksOnlyPass =
        !earlier.isEmpty() && attempts.report(index).status() == CaseStatus.QUARANTINED;
    ScheduledRun run =
        new ScheduledRun(
            index,
            earlier.size() + activeRunsOf(index) + 1,
            LongerRuns.extended(nextAttempt(index), replaced.size()),
            replaced,
            // A scenario says itself whether it must go on behind an accepted finding.
            !isReplay(index) && (seeksOnlyPass || needsOnlyFirstViolation(caseAt(index))));
    active.add(run);
    effects.add(new SuiteEffect.Start(run, earlier));
    if (isReplay(index) && attempts.needsReplayBeside(index, activeRunsOf(index))) {
      queueReplay(index);
    }
  }

  /**
   * Other runs go on, so that the offered quarantine covers what the next suite will find behind
   * the violation.
   */
  private boolean needsOnlyFirstViolation(SuiteCase testCase) {
    return testCase.expectation() == SuiteCase.Expectation.INVALID
        || (config.failFast() && !config.matcher().acceptsFindings());
  }

  /** Replays take turns, since time may run out before all scenarios finish. */
  private void queueReplay(int index) {
    pending.add(index);
    orderReplays();
  }

  private void orderReplays() {
    boolean goFirst = times.prefersReplays(elapsed);
    pending.sort(Comparator.comparing(index -> isReplay(index) != goFirst));
  }

  /** The case with its next seed, and without the faults to avoid, as long as it can still run. */
  private SuiteCase nextAttempt(int index) {
    SuiteCase next = attempts.nextAttempt(index, activeRunsOf(index));
    for (String group : attempts.takeGroupsToOmit(index)) {
      SuiteCase reduced = next.withoutFaults(group);
      if (host.whyUnavailable(reduced).isEmpty()) {
        next = reduced;
      }
    }
    return next;
  }

  private void onRunEnded(ScheduledRun run, CaseRunResult attempt) {
    int index = run.index();
    active.remove(run);
    if (stopReason != null && !countsAfterStop(attempt)) {
      onRunStopped(index);
      return;
    }
    if (attempt.ending() == CaseRunResult.Ending.VALID) {
      run.replacedCases()
          .forEach(other ->
              finish(other, CaseReport.unavailable(caseAt(other), LongerRuns.REPLACED_REASON)));
    }
    attempts.add(index, attempt);
    if (attempt.isFaultUnavailable() && caseAt(index).isOptional()) {
      obstaclesByTest.put(testOf(caseAt(index)), attempt.reason());
    }
    attempts.noteTriggers(index, run.effectiveCase(), attempt);
    times.add(run.effectiveCase(), attempt);
    effects.add(new SuiteEffect.Save(new AttemptJson.Line(index, elapsed, attempt)));
    if (isReplay(index)) {
      continueReplay(index);
    } else {
      continueCase(run, attempt);
    }
    if (stopReason == null && shouldFailFast() && !caseAt(index).isSimulated()) {
      stopReason = FAIL_FAST_REASON;
      effects.add(SuiteEffect.EndRuns.CANCEL);
    }
  }

  /** The end of the budget stops only clients at first. Other stops may end the servers, too. */
  private boolean countsAfterStop(CaseRunResult attempt) {
    boolean hasCrashed =
        BUDGET_REASON.equals(stopReason)
            && expiredGracePeriods < GRACE_PERIODS.size()
            && attempt.occurrences().stream()
                .anyMatch(it -> it.symptom().kind() == Finding.Kind.CRASH);
    return attempt.ending() == CaseRunResult.Ending.INVALID || hasCrashed;
  }

  private void onRunStopped(int index) {
    boolean reportsEarlierAttempts =
        isReplay(index)
            || attempts.attempts(index).stream().anyMatch(it -> it.finding().isPresent());
    if (activeRunsOf(index) == 0) {
      finish(
          index,
          reportsEarlierAttempts
              ? reportUnfinished(index)
              : CaseReport.notRun(caseAt(index), "stopped early: " + stopReason));
    }
  }

  private void continueReplay(int index) {
    pending.remove(Integer.valueOf(index));
    int running = activeRunsOf(index);
    if (running == 0 ? attempts.shouldRetry(index) : attempts.needsReplayBeside(index, running)) {
      queueReplay(index);
    } else if (running == 0) {
      finish(index, attempts.report(index));
    }
  }

  private void continueCase(ScheduledRun run, CaseRunResult attempt) {
    int index = run.index();
    boolean canNowAvoidBug =
        attempts.mayRetryWithFewerFaults(index)
            && !nextAttempt(index).faults().equals(run.effectiveCase().faults());
    if (canNowAvoidBug) {
      pending.addFirst(index);
    } else if (attempts.shouldRetry(index)) {
      effects.add(new SuiteEffect.ShowRetry(run.effectiveCase(), attempt));
      pending.addFirst(index);
    } else {
      finish(index, attempts.report(index));
    }
  }

  private void finish(int index, CaseReport report) {
    pending.remove(Integer.valueOf(index));
    reports.put(index, report);
    effects.add(new SuiteEffect.ShowResult(report));
  }

  private CaseReport reportUnfinished(int index) {
    if (!attempts.attempts(index).isEmpty()) {
      return attempts.report(index);
    }
    String why = stopReason;
    if (why == null) {
      why = shouldFailFast() ? FAIL_FAST_REASON : "too little of the budget was left";
    }
    return CaseReport.notRun(caseAt(index), why);
  }

  /** Ends runs that exceed the budget: stops their clients, then their checks, then aborts them. */
  private void enforceBudget() {
    if (config.budget().isEmpty()
        || active.isEmpty()
        || expiredGracePeriods == GRACE_PERIODS.size()
        || elapsed.compareTo(config.budget().get().plus(GRACE_PERIODS.get(expiredGracePeriods)))
            < 0) {
      return;
    }
    expiredGracePeriods++;
    stopReason = Objects.requireNonNullElse(stopReason, BUDGET_REASON);
    effects.add(
        expiredGracePeriods < GRACE_PERIODS.size()
            ? SuiteEffect.EndRuns.STOP
            : SuiteEffect.EndRuns.ABORT);
  }

  private boolean shouldFailFast() {
    return config.failFast()
        && reports.values().stream()
            .anyMatch(
                it -> it.status() == CaseStatus.VIOLATION || it.status() == CaseStatus.MISSED);
  }

  private SuiteCase caseAt(int index) {
    return config.cases().get(index);
  }

  private boolean isReplay(int index) {
    return caseAt(index).replay().isPresent();
  }

  private int activeRunsOf(int index) {
    return (int) active.stream().filter(run -> run.index() == index).count();
  }

  private boolean isBeingReplaced(int index) {
    return active.stream().anyMatch(run -> run.replacedCases().contains(index));
  }
}
