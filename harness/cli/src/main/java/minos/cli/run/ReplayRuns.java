package minos.cli.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import minos.check.Validity;
import minos.cli.Console;
import minos.cli.InterruptHandlers;
import minos.cli.StatusLine;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.outcome.Finding;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.report.terminal.VerdictLine;
import minos.results.FinishedRun;
import minos.results.PassedReplays;
import minos.results.RunFolder;
import minos.run.StoreMemory;
import minos.run.series.Footprint;
import minos.run.series.Job;
import minos.run.series.TestRunner;
import minos.run.series.TestSource;
import minos.scenario.ScheduleSizeText;
import minos.time.Durations;
import minos.untested.NotTested;

/** The runs of a replay, until the failure has shown or enough of them have passed. */
final class ReplayRuns implements TestSource<Job<RunReport, Exception>, RunReport, Exception> {
  private final Console console;
  private final TestRunner runner;
  private final Plan plan;
  private final StatusLine status;
  private final List<Job<RunReport, Exception>> active = new ArrayList<>();
  private final Tally tally = new Tally();
  private int started;
  private Optional<Job<RunReport, Exception>> drawnJob = Optional.empty();
  private Optional<RunFolder> failedRun = Optional.empty();

  /**
   * What to run, and how often.
   *
   * @param requests the request of each run, by its number from 0
   * @param passesNeeded so many valid runs end the replay
   * @param runsMax the limit, which counts the runs that prove nothing, too
   * @param endsAtFailure whether the first violation ends the replay
   * @param isAccepted whether a finding belongs to another bug, which the user has accepted
   * @param showsBeside the accepted findings behind which the failure is known to show
   * @param drawn starts as the second run
   */
  record Plan(
      IntFunction<RunRequest> requests,
      Footprint footprint,
      ToIntFunction<Tally> passesNeeded,
      ToIntFunction<Tally> runsMax,
      boolean endsAtFailure,
      Predicate<Finding> isAccepted,
      Collection<String> showsBeside,
      Optional<DrawnRun> drawn) {}

  /**
   * A run with newly drawn faults, which can refute a fix, but has no part in confirming it.
   *
   * @param isSameBug whether a finding counts, since such faults may also reach other bugs
   */
  record DrawnRun(RunRequest request, Predicate<Finding> isSameBug) {}

  /** How the runs have ended. */
  static final class Tally {
    /** The findings of each run that has one which is not accepted. */
    final List<List<Finding>> failures = new ArrayList<>();

    final List<List<NotTested>> notTested = new ArrayList<>();
    PassedReplays passed = PassedReplays.NONE;
    int missedRounds;

    int unknown;

    boolean hasViolation() {
      return failures.stream().flatMap(List::stream).anyMatch(Finding::isViolation);
    }

    int runs() {
      return failures.size() + passed.runs() + unknown;
    }
  }

  private ReplayRuns(Console console, TestRunner runner, Plan plan) {
    this.console = console;
    this.runner = runner;
    this.plan = plan;
    this.status = new StatusLine(console, runner::elapsedNanos);
  }

  /** Performs the runs, and prints a line for each. */
  static Tally perform(Console console, Plan plan) throws Exception {
    ReplayRuns runs = new ReplayRuns(console, new TestRunner(), plan);
    InterruptHandlers.install(
        runs.runner, runs.status::onWarning, InterruptHandlers.NO_FURTHER_RUN);
    runs.runner.run(runs);
    // Runs that began after it were cut short, and are of no interest.
    runs.failedRun.ifPresent(it -> it.markLatest(plan.requests().apply(0).resultsFolder()));
    Tally tally = runs.tally;
    if (tally.missedRounds > 0) {
      console.say(
          "%d of %d rounds lacked a fault or an election that the failure had, and do not count"
              .formatted(tally.missedRounds, tally.missedRounds + tally.passed.rounds()));
    }
    return tally;
  }

  private boolean isDecided() {
    return plan.endsAtFailure() && tally.hasViolation();
  }

  @Override
  public Optional<Job<RunReport, Exception>> next(List<Job<RunReport, Exception>> running) {
    boolean isDrawnNext = started > 0 && plan.drawn().isPresent() && drawnJob.isEmpty();
    if (isDecided()
        || !(isDrawnNext || needsMoreRuns(running))
        || !runner.hasRoom(plan.footprint(), running.size())) {
      return Optional.empty();
    }
    if (isDrawnNext) {
      drawnJob = Optional.of(start(plan.drawn().orElseThrow().request()));
      return drawnJob;
    }
    Job<RunReport, Exception> job = start(plan.requests().apply(started));
    started++;
    return Optional.of(job);
  }

  private boolean needsMoreRuns(List<Job<RunReport, Exception>> running) {
    long mayPass = running.stream().filter(it -> !isDrawn(it)).count();
    return started < plan.runsMax().applyAsInt(tally)
        && tally.passed.runs() + mayPass < plan.passesNeeded().applyAsInt(tally);
  }

  private boolean isDrawn(Job<RunReport, Exception> job) {
    return drawnJob.equals(Optional.of(job));
  }

  private Job<RunReport, Exception> start(RunRequest request) {
    // What other runs have tested would change the faults of a test without a script.
    StoreMemory memory =
        request.test().faults().script().isPresent()
            ? runner.memoryOf(request.system().storeName())
            : new StoreMemory();
    RunExecution run =
        new RunExecution(
            request.with(RunRequest.Mode.SKIP_DETERMINISM_CHECK, started > 0),
            RunListener.NONE,
            memory);
    active.add(run.partOf(() -> RunReportWriter.writeInSeries(run.execute())));
    return active.getLast();
  }

  @Override
  public void onEnd(Job<RunReport, Exception> job, RunReport report, long nanos) {
    active.remove(job);
    status.clear();
    if (isDecided()) {
      return; // it was cut short
    }
    Validity validity = report.outcome().validity();
    List<Finding> findings =
        report.outcome().distinctFindings().stream().filter(plan.isAccepted().negate()).toList();
    if (isDrawn(job) && findings.stream().noneMatch(plan.drawn().orElseThrow().isSameBug())) {
      printDrawnPass(report, findings, nanos);
      return;
    }
    boolean hasOnlyAccepted = findings.isEmpty() && !report.outcome().findings().isEmpty();
    boolean hasPassed = validity == Validity.VALID || (hasOnlyAccepted && hidesNothing(report));
    String workload = report.test().clients().workload();
    String note =
        hasOnlyAccepted
            ? "a quarantined finding"
                + (hasPassed ? "" : ", which may hide the failure; the run does not count")
            : findings.stream().findFirst().map(it -> it.title(it.identity(workload))).orElse("");
    console.say(
        "%3d  %-16s %s  %s"
            .formatted(
                tally.runs() + 1,
                validity == Validity.VALID ? "valid" : VerdictLine.verdict(report),
                Durations.readable(nanos),
                (isDrawn(job) ? "with newly drawn faults: " : "") + Paint.harmless(note))
            .stripTrailing());
    if (!findings.isEmpty()) {
      explainIf(
          tally.failures.isEmpty() || (validity == Validity.INVALID && !tally.hasViolation()),
          report);
      tally.failures.add(findings);
    } else if (hasPassed) {
      countPass(report.finished());
    } else {
      explainIf(tally.unknown == 0 && !hasOnlyAccepted, report);
      tally.unknown++;
    }
    tally.notTested.add(report.finished().coverage().notTested());
    if (isDecided()) {
      active.forEach(Job::stop);
      failedRun = Optional.of(report.finished().folder());
    }
  }

  private void printDrawnPass(RunReport report, List<Finding> otherFindings, long nanos) {
    String doubt =
        report.outcome().validity() == Validity.UNKNOWN
            ? ", but that run is unknown; see " + report.finished().folder().path()
            : "";
    console.say(
        "     newly drawn faults did not show the failure in " + Durations.readable(nanos) + doubt);
    if (!otherFindings.isEmpty()) {
      console.say(
          "     they showed another one, in %s: %s"
              .formatted(
                  report.finished().folder().path(),
                  Paint.harmless(otherFindings.getFirst().title())));
    }
  }

  /**
   * Whether a run with only accepted findings would have shown the failure. One contradiction can
   * mask another.
   */
  private boolean hidesNothing(RunReport report) {
    String workload = report.test().clients().workload();
    return report.finished().isConclusive()
        && report.outcome().distinctFindings().stream()
            .filter(Finding::isSeenByClients)
            .allMatch(it -> plan.showsBeside().contains(it.identity(workload).fingerprint()));
  }

  private void explainIf(boolean isFirstOfItsKind, RunReport report) {
    if (isFirstOfItsKind) {
      console.print(TerminalReport.brief(report, console.columns(), /* isRepeatable= */ true));
    }
  }

  private void countPass(FinishedRun run) {
    tally.passed = tally.passed.plus(PassedReplays.ofRun(run.countedRounds()));
    tally.missedRounds += run.wholeRounds() - run.countedRounds();
    if (run.countedRounds() == 0) {
      tally.unknown++;
    }
  }

  @Override
  public void onWait(List<Job<RunReport, Exception>> running) {
    if (console.live()) {
      status.at(
          ScheduleSizeText.pluralize(running.size(), "run") + " under way", /* progress= */ "");
    }
  }
}
