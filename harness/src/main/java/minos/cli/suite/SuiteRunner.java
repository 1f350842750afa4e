package minos.cli.suite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minos.cli.BadArguments;
import minos.results.FileAccessException;
import minos.run.ParallelRuns;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.DurationForecast;
import minos.suite.LongerRuns;
import minos.suite.NightBudget;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.suite.finding.Symptom;
import minos.suite.report.AttemptJson;
import minos.suite.triage.FindingMatcher;
import minos.time.Attempt;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;

/**
 * Runs the cases of a suite in order, several at a time. Never mixes simulated runs with runs in
 * real time, whose timing they would disturb.
 */
final class SuiteRunner {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final String FAILED_FAST = "an earlier case failed (--fail-fast)";

  /**
   * Time after the end of the budget until clients are stopped, checks are stopped, and runs are
   * aborted.
   */
  private static final List<Duration> GRACE_PERIODS =
      List.of(Duration.ZERO, Duration.ofSeconds(45), Duration.ofSeconds(75));

  private final Rules rules;
  private final CaseRunFactory runs;
  private final SuitePrinter printer;
  private final SuiteFolder folder;
  private final RealTime clock = new RealTime();
  private final DurationForecast forecast = new DurationForecast();

  private final List<Integer> pending = new ArrayList<>();
  private final Set<Symptom> toShrink = new HashSet<>();
  private final CaseAttempts progress;
  private final Map<Integer, CaseReport> reports = new TreeMap<>();
  private final ParallelRuns<Started, CaseRunResult> pool = new ParallelRuns<>();

  /** The time used before the suite was interrupted. */
  private Duration spent = Duration.ZERO;

  private int gracePeriod;
  private volatile @Nullable String stopReason;
  private volatile boolean interrupted;

  /**
   * The cases of a suite and the limits for running them.
   *
   * @param suite as in its file; replays come first, then the cases that must run
   * @param budget replaces the one in the file
   * @param parallel number of simulated runs at a time
   * @param realTime decides on the number of other runs
   * @param shrinks whether time must be left for shrinking
   */
  record Rules(
      Suite suite,
      List<SuiteCase> cases,
      Optional<Duration> budget,
      int parallel,
      RealTimeCapacity realTime,
      boolean failFast,
      boolean shrinks,
      FindingMatcher matcher) {}

  /**
   * @param asRun the case with the seed, the faults and the time of this run
   * @param replaced the indexes of the cases whose time it takes; see {@link LongerRuns}
   */
  private record Started(int index, SuiteCase asRun, CaseRun run, List<Integer> replaced) {}

  SuiteRunner(Rules rules, CaseRunFactory runs, SuiteFolder folder, SuitePrinter printer) {
    this.rules = rules;
    this.runs = runs;
    this.folder = folder;
    this.printer = printer;
    this.progress = new CaseAttempts(rules);
    IntStream.range(0, rules.cases().size())
        .boxed()
        .sorted(
            Comparator.comparing((Integer index) -> !isReplay(index))
                .thenComparing(index -> !rules.suite().mustRun().matches(rules.cases().get(index))))
        .forEach(pending::add);
  }

  /** Adds the attempts from before an interruption. */
  void resume(List<AttemptJson.Line> lines) {
    for (AttemptJson.Line line : lines) {
      progress.attempted(line.index(), line.attempt());
      spent = line.elapsed();
    }
    for (int index : progress.attempted()) {
      if (!progress.shouldRetry(index)) {
        pending.remove(Integer.valueOf(index));
        finish(index, progress.outcome(index));
      }
    }
  }

  /**
   * Runs until no case is left that may still start.
   *
   * @return a report of each case, in order
   */
  List<CaseReport> run() throws FileAccessException, BadArguments {
    while (true) {
      startCases();
      if (pool.active().isEmpty()) {
        break;
      }
      try {
        Optional<ParallelRuns.Ended<Started, CaseRunResult>> one = pool.next(POLL_INTERVAL);
        if (one.isPresent()) {
          handle(one.get().job(), one.get().result());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        interrupt();
      }
      printer.progress(List.copyOf(reports.values()), rules.cases().size(), elapsed());
      enforceBudget();
    }
    for (int index : pending) {
      reports.put(index, reportUnstarted(index));
    }
    return List.copyOf(reports.values());
  }

  /** Real time so far, including that before an interruption. */
  Duration elapsed() {
    return spent.plusNanos(clock.nanos());
  }

  /** Starts no further run, and stops the clients of running ones. From any thread. */
  void stop(String why) {
    stopReason = why;
    pool.active().forEach(started -> started.run().stop());
  }

  /**
   * Stops the suite because the user interrupted it; the user can resume it later. From any thread.
   */
  void interrupt() {
    interrupted = true;
    stop("the suite was interrupted");
  }

  boolean wasInterrupted() {
    return interrupted;
  }

  /** Aborts all runs, before the program ends. From any thread. */
  void abandon() {
    pool.active().forEach(started -> started.run().abandon());
  }

  private void startCases() throws FileAccessException, BadArguments {
    Iterator<Integer> next = pending.iterator();
    while (next.hasNext() && stopReason == null && !stopsAfterFailure()) {
      int index = next.next();
      SuiteCase one = rules.cases().get(index);
      if (isBeingReplaced(index)) {
        continue;
      }
      Optional<String> obstacle = runs.unavailable(one);
      if (obstacle.isPresent()) {
        next.remove();
        finish(index, reportUnavailable(one, obstacle.get()));
      } else if (!hasCapacity(one)) {
        return;
      } else if (fitsBudget(one)) {
        next.remove();
        start(index);
      }
    }
  }

  private CaseReport reportUnavailable(SuiteCase one, String obstacle) {
    return one.ifAvailable()
        ? CaseReport.unavailable(one, obstacle)
        : new CaseReport(
            one,
            CaseStatus.ERROR,
            obstacle + " (to skip this case instead, set 'if-available: true')",
            List.of());
  }

  private boolean hasCapacity(SuiteCase one) throws BadArguments {
    boolean simulated = one.isSimulated();
    boolean alike =
        pool.active().stream()
            .allMatch(other -> rules.cases().get(other.index()).isSimulated() == simulated);
    if (!alike || simulated) {
      return alike && pool.active().size() < rules.parallel();
    }
    boolean canShare = runs.runsSideBySide(one);
    for (Started other : pool.active()) {
      canShare &= runs.runsSideBySide(rules.cases().get(other.index()));
    }
    return rules.realTime().hasRoom(pool.active().stream().map(Started::run).toList(), canShare);
  }

  private boolean fitsBudget(SuiteCase one) {
    NightBudget budget = new NightBudget(rules.budget());
    Duration end = elapsed().plus(forecast.of(one));
    return one.replay().isPresent()
        ? budget.allowsReplay(elapsed(), end)
        : budget.allowsCase(end, toShrink.size());
  }

  private boolean isReplay(int index) {
    return rules.cases().get(index).replay().isPresent();
  }

  /** A quarantined finding must not take the time of cases that have to run. */
  private void reserveTimeToShrink(SuiteCase one, CaseRunResult attempt) {
    boolean hasSpareTime = rules.suite().mustRun().share() < 0.5;
    FindingMatcher.occurrences(one, attempt).stream()
        .filter(it -> rules.shrinks() && rules.matcher().needsShrinking(one, it))
        .filter(it -> hasSpareTime || rules.matcher().quarantineOf(one, it).isEmpty())
        .forEach(it -> toShrink.add(it.symptom()));
  }

  private void start(int index) throws FileAccessException, BadArguments {
    List<Integer> replaced = casesToReplace(index);
    SuiteCase behind = LongerRuns.extended(behindKnownBugs(index), replaced.size());
    CaseRun run = runs.start(index, behind, progress.attempts(index).size() + 1);
    pool.start(new Started(index, behind, run, replaced), run::execute);
  }

  private List<Integer> casesToReplace(int index) {
    LongerRuns longer = new LongerRuns(rules.suite().mustRun(), forecast);
    SuiteCase one = rules.cases().get(index);
    int count = longer.casesToReplace(one);
    while (count > 0 && !fitsBudget(LongerRuns.extended(one, count))) {
      count--;
    }
    return pending.stream()
        .filter(other -> progress.attempts(other).isEmpty() && !isBeingReplaced(other))
        .filter(other -> longer.canReplace(one, rules.cases().get(other)))
        .limit(count)
        .toList();
  }

  private boolean isBeingReplaced(int index) {
    return pool.active().stream().anyMatch(started -> started.replaced().contains(index));
  }

  private void skipReplacedCases(Started passed) {
    pending.removeAll(passed.replaced());
    passed
        .replaced()
        .forEach(index ->
            finish(
                index,
                CaseReport.unavailable(
                    rules.cases().get(index),
                    "the store starts slowly, so a longer run with another seed took its place")));
  }

  private SuiteCase behindKnownBugs(int index) {
    SuiteCase next = progress.next(index);
    return runs.without(rules.matcher().quarantinedTriggers(next.store()), next);
  }

  /** Whether a run has met a quarantined bug whose trigger was not known at its start. */
  private boolean canNowLookBehind(Started ended) {
    return progress.outcome(ended.index()).status() == CaseStatus.QUARANTINED
        && !behindKnownBugs(ended.index())
            .option(SuiteCase.FAULTS)
            .equals(ended.asRun().option(SuiteCase.FAULTS));
  }

  private void handle(Started ended, Attempt<CaseRunResult> result) throws FileAccessException {
    int index = ended.index();
    runs.release(index);
    if (result instanceof Attempt.Failed<CaseRunResult>) {
      stop("the results could not be written");
    }
    CaseRunResult attempt = result.orThrow(FileAccessException.class);
    SuiteCase asked = rules.cases().get(index);
    if (stopReason != null && attempt.ending() != CaseRunResult.Ending.INVALID) {
      finish(
          index,
          isReplay(index)
                  || progress.attempts(index).stream().anyMatch(it -> it.finding().isPresent())
              ? reportUnstarted(index)
              : CaseReport.notRun(asked, "stopped early: " + stopReason));
      return;
    }
    // A run in real time ends at its first violation, and then says nothing about the length of
    // others.
    boolean endedEarly =
        !asked.isSimulated()
            && attempt.ending() == CaseRunResult.Ending.INVALID
            && asked.expects() == SuiteCase.Expectation.VALID;
    if (stopReason == null && !attempt.ending().isError() && !endedEarly) {
      forecast.took(ended.asRun(), attempt.times().wall());
    }
    if (attempt.ending() == CaseRunResult.Ending.VALID) {
      skipReplacedCases(ended);
    }

    progress.attempted(index, attempt);
    reserveTimeToShrink(asked, attempt);
    folder.append(new AttemptJson.Line(index, elapsed(), attempt));
    if (canNowLookBehind(ended)) {
      pending.addFirst(index);
    } else if (!progress.shouldRetry(index)) {
      finish(index, progress.outcome(index));
    } else if (isReplay(index)) {
      // Scenarios take turns, since their time may not suffice for all.
      pending.add((int) pending.stream().takeWhile(this::isReplay).count(), index);
    } else {
      printer.retrying(ended.asRun(), attempt);
      pending.addFirst(index);
    }
    if (stopReason == null && stopsAfterFailure() && !asked.isSimulated()) {
      stopReason = FAILED_FAST;
      pool.active().forEach(started -> started.run().cutOff());
    }
  }

  private void finish(int index, CaseReport report) {
    reports.put(index, report);
    printer.finished(report);
  }

  private CaseReport reportUnstarted(int index) {
    if (!progress.attempts(index).isEmpty()) {
      return progress.outcome(index);
    }
    String why = stopReason;
    if (why == null) {
      why = stopsAfterFailure() ? FAILED_FAST : "too little of the budget was left";
    }
    return CaseReport.notRun(rules.cases().get(index), why);
  }

  /** Ends runs that exceed the budget: stops their clients, then their checks, then aborts them. */
  private void enforceBudget() {
    if (rules.budget().isEmpty()
        || gracePeriod == GRACE_PERIODS.size()
        || elapsed().compareTo(rules.budget().get().plus(GRACE_PERIODS.get(gracePeriod))) < 0) {
      return;
    }
    gracePeriod++;
    if (gracePeriod < GRACE_PERIODS.size()) {
      stop("the budget was used up");
    } else {
      abandon();
    }
  }

  /** Whether a failure stops the suite because of {@code --fail-fast}. */
  private boolean stopsAfterFailure() {
    return rules.failFast()
        && reports.values().stream()
            .anyMatch(report ->
                report.status() == CaseStatus.VIOLATION || report.status() == CaseStatus.MISSED);
  }
}
