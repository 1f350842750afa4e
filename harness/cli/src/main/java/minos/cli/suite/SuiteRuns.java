package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cli.BadArguments;
import minos.cluster.ErrorPath;
import minos.fault.Situation;
import minos.results.FileAccessException;
import minos.results.StartedRuns;
import minos.run.ErrorPathTable;
import minos.run.StoreMemory;
import minos.run.series.Footprint;
import minos.run.series.Job;
import minos.run.series.TestRunner;
import minos.run.series.TestSource;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.PassedRuns;
import minos.suite.report.AttemptJson;
import minos.suite.schedule.ScheduledRun;
import minos.suite.schedule.SuiteConfig;
import minos.suite.schedule.SuiteEffect;
import minos.suite.schedule.SuiteEvent;
import minos.suite.schedule.SuiteHost;
import minos.suite.schedule.SuiteScheduler;

/** The runs that a {@link SuiteScheduler} asks for, as a source for the runner. */
final class SuiteRuns
    implements TestSource<Job<CaseRunResult, Exception>, CaseRunResult, Exception>, SuiteHost {
  private final SuiteConfig config;
  private final TestRunner runner;
  private final CaseRunFactory runFactory;
  private final SuitePrinter printer;
  private final SuiteFolder folder;
  private final SuiteScheduler scheduler;
  private final Deque<SuiteEffect.Start> toStart = new ArrayDeque<>();
  private final IdentityHashMap<Job<CaseRunResult, Exception>, ScheduledRun> started =
      new IdentityHashMap<>();
  private final Set<String> printedNotes = new HashSet<>();
  private Duration elapsedBeforeResume = Duration.ZERO;

  SuiteRuns(
      SuiteConfig config,
      TestRunner runner,
      CaseRunFactory runFactory,
      SuiteFolder folder,
      SuitePrinter printer) {
    this.config = config;
    this.runner = runner;
    this.runFactory = runFactory;
    this.folder = folder;
    this.printer = printer;
    this.scheduler = new SuiteScheduler(config, this);
  }

  /**
   * Runs cases until no more can start.
   *
   * @param earlier the attempts from before an interruption
   * @param nights tells which situations and error paths earlier nights have reached, so that runs
   *     aim at the rarest
   * @return a report of each case, in order
   */
  List<CaseReport> run(List<AttemptJson.Line> earlier, FindingMemory nights) throws Exception {
    for (PassedRuns night : nights.passedRuns()) {
      StoreMemory memory = runner.memoryOf(night.store());
      for (Situation situation : Situation.values()) {
        memory.addSituation(
            situation, night.countsBySituation().getOrDefault(situation.label(), 0));
      }
      for (ErrorPath tried : ErrorPathTable.ofLabels(night.errorPaths()).states().keySet()) {
        memory.errorPaths().addHits(tried, 1);
      }
    }
    elapsedBeforeResume = earlier.isEmpty() ? Duration.ZERO : earlier.getLast().elapsed();
    step(new SuiteEvent.Resumed(withKilledRuns(earlier)));
    runner.run(this);
    return scheduler.allCases();
  }

  /** A bug that a killed run has recorded may not show when its case runs again. */
  private List<AttemptJson.Line> withKilledRuns(List<AttemptJson.Line> ended)
      throws FileAccessException, BadArguments {
    Set<Path> endedFolders =
        ended.stream()
            .flatMap(it -> it.attempt().folder().stream())
            .map(Path::of)
            .collect(Collectors.toSet());
    List<AttemptJson.Line> all = new ArrayList<>(ended);
    for (StartedRuns.Run run : folder.startedRuns().read()) {
      Path path = run.folder().path();
      if (!endedFolders.contains(path.subpath(path.getNameCount() - 2, path.getNameCount()))) {
        Optional<CaseRunResult> violation =
            runFactory.violationOfKilledRun(config.cases().get(run.caseIndex()), run.folder());
        if (violation.isPresent()) {
          all.add(new AttemptJson.Line(run.caseIndex(), elapsed(), violation.get()));
          folder.append(all.getLast());
        }
      }
    }
    return all;
  }

  @Override
  public Optional<Job<CaseRunResult, Exception>> next(List<Job<CaseRunResult, Exception>> active)
      throws FileAccessException, BadArguments {
    SuiteEffect.Start start = toStart.poll();
    if (start == null) {
      return Optional.empty();
    }
    StoreMemory memory = runner.memoryOf(start.run().effectiveCase().store());
    Job<CaseRunResult, Exception> job =
        runFactory.create(
            start.run(), start.earlierAttempts(), memory, skippable(start.run().effectiveCase()));
    started.put(job, start.run());
    return Optional.of(job);
  }

  /** Only in a suite that expects to skip cases; a single node only beside clusters. */
  private LocalCaseRun.Skippable skippable(SuiteCase testCase) {
    boolean maySkip = testCase.isOptional() && config.suite().requiredCases().minFraction() < 1;
    boolean hasClusters =
        config.cases().stream()
            .anyMatch(it -> it.store().equals(testCase.store()) && !it.option("nodes").equals("1"));
    return new LocalCaseRun.Skippable(maySkip && hasClusters, maySkip);
  }

  @Override
  public void onEnd(Job<CaseRunResult, Exception> job, CaseRunResult result, long nanos)
      throws FileAccessException {
    ScheduledRun run = Objects.requireNonNull(started.remove(job));
    runFactory.releaseDockerEngine(run);
    advance(new SuiteEvent.RunEnded(run, result));
  }

  @Override
  public void onWait(List<Job<CaseRunResult, Exception>> active) throws FileAccessException {
    advance(new SuiteEvent.Tick());
  }

  private void advance(SuiteEvent event) throws FileAccessException {
    if (runner.isStopped()) {
      step(new SuiteEvent.Interrupted());
    }
    step(event);
    runner.whyAlone().stream().filter(printedNotes::add).forEach(printer::printNote);
    printer.printProgress(scheduler.finishedCases(), config.cases().size(), elapsed());
  }

  private void step(SuiteEvent event) throws FileAccessException {
    for (SuiteEffect effect : scheduler.step(event, elapsed())) {
      switch (effect) {
        case SuiteEffect.Start start -> toStart.add(start);
        case SuiteEffect.Save save -> folder.append(save.attempt());
        case SuiteEffect.ShowRetry retry -> printer.printRetry(retry.testCase(), retry.failed());
        case SuiteEffect.ShowResult result -> printer.printResult(result.report());
        case SuiteEffect.EndRuns.STOP -> started.keySet().forEach(Job::stop);
        case SuiteEffect.EndRuns.CANCEL -> started.keySet().forEach(Job::cancel);
        case SuiteEffect.EndRuns.ABORT -> started.keySet().forEach(Job::removeCluster);
      }
    }
  }

  @Override
  public Optional<String> whyUnavailable(SuiteCase testCase) {
    return runFactory.whyUnavailable(testCase);
  }

  @Override
  public boolean hasRoomFor(SuiteCase testCase, List<SuiteCase> running) {
    boolean canShare =
        runFactory.canRunInParallel(testCase)
            && running.stream().allMatch(runFactory::canRunInParallel);
    return runner.hasRoom(
        new Footprint(testCase.store(), testCase.isSimulated(), canShare), running.size());
  }

  /** The real time used so far, including the time before an interruption. */
  Duration elapsed() {
    return elapsedBeforeResume.plusNanos(runner.elapsedNanos());
  }
}
