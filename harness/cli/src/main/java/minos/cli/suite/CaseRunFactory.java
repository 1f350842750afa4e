package minos.cli.suite;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.knossos.Knossos;
import minos.cli.BadArguments;
import minos.cli.ci.CaseRunResultFactory;
import minos.cli.options.ResolvedRun;
import minos.cli.options.SecondOpinionOptions;
import minos.cluster.World;
import minos.execution.KilledRunCheck;
import minos.execution.RunRequest;
import minos.report.file.RunReportWriter;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.StartedRuns;
import minos.run.RunOptions;
import minos.run.StoreMemory;
import minos.run.series.Job;
import minos.scenario.RetryWithoutDamage;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.schedule.ScheduledRun;

/**
 * Creates the runs of a suite's cases. They run in this process, or in a child process for a
 * user-specified Docker engine.
 */
final class CaseRunFactory {
  private final CaseParser parser;
  private final SecondOpinionOptions secondOpinion;
  private final Optional<Knossos> knossos;
  private final Path results;
  private final SuiteFolder folder;
  private final boolean hasNamedEngines;

  private final Deque<String> freeEngines;
  private final Map<ScheduledRun, String> enginesByRun = new HashMap<>();
  private final CasePrerequisiteCheck prerequisites;

  /**
   * Creates the factory for one suite.
   *
   * @param knossos shared by the cases that run in this process; empty if unused
   * @param engines Docker engines, each serving one run at a time; empty for the default engine
   */
  CaseRunFactory(
      CaseParser parser,
      SecondOpinionOptions secondOpinion,
      Optional<Knossos> knossos,
      Path results,
      SuiteFolder folder,
      List<String> engines) {
    this.parser = parser;
    this.secondOpinion = secondOpinion;
    this.knossos = knossos;
    this.prerequisites = new CasePrerequisiteCheck(parser);
    this.results = results;
    this.folder = folder;
    this.hasNamedEngines = !engines.isEmpty();
    this.freeEngines = new ArrayDeque<>(engines);
  }

  /**
   * Why the case cannot run here; empty if it can. A case on a user-specified Docker engine is not
   * checked, since its run reports the engine's errors.
   */
  Optional<String> whyUnavailable(SuiteCase testCase) {
    return hasNamedEngines && testCase.option(SuiteCase.WORLD).equals(World.DOCKER.label())
        ? Optional.empty()
        : prerequisites.whyUnavailable(testCase);
  }

  /** Whether another cluster of the case's store can run on this machine at the same time. */
  boolean canRunInParallel(SuiteCase testCase) {
    try {
      ResolvedRun resolved = parser.parse(testCase);
      return resolved.system().runsSideBySide(resolved.options().get(RunOptions.WORLD));
    } catch (BadArguments e) {
      return false; // creating its run reports the error
    }
  }

  Job<CaseRunResult, Exception> create(
      ScheduledRun run,
      List<CaseRunResult> earlierAttempts,
      StoreMemory memory,
      LocalCaseRun.Skippable skippable)
      throws FileAccessException, BadArguments {
    SuiteCase testCase = run.effectiveCase();
    var started = new StartedRuns.Entry(run.index(), folder.startedRuns().file());
    boolean runsInThisProcess = testCase.isSimulated() || !hasNamedEngines;
    if (runsInThisProcess) {
      RunRequest request = request(testCase, earlierAttempts);
      boolean endsEarly = run.endsAtViolation() && !testCase.isSimulated();
      return new LocalCaseRun(
          endsEarly ? request.with(request.test().with(RunOptions.FAIL_FAST, true)) : request,
          skippable,
          memory,
          parser.repeatCommandBuilder(),
          started);
    }
    String engine = freeEngines.removeFirst();
    enginesByRun.put(run, engine);
    return new ProcessCaseRun(
        testCase,
        secondOpinion.argumentsFor(parser.parse(testCase).workload()),
        results,
        engine,
        folder.logFile(run.index(), run.number()),
        started);
  }

  /** The result of a run that was killed, if it has a violation. */
  Optional<CaseRunResult> violationOfKilledRun(SuiteCase testCase, RunFolder run)
      throws FileAccessException, BadArguments {
    RunRequest request = request(testCase, /* earlierAttempts= */ List.of());
    Optional<FinishedRun> checked = KilledRunCheck.findViolation(run, request);
    if (checked.isEmpty()) {
      return Optional.empty();
    }
    FinishedRun finished = checked.get();
    return Optional.of(
        CaseRunResultFactory.of(
                RunReportWriter.writeInSeries(finished),
                request.system().storeName(),
                results,
                /* wallNanos= */ 0)
            .withCommand(parser.repeatCommandBuilder().forRun(finished)));
  }

  private RunRequest request(SuiteCase testCase, List<CaseRunResult> earlierAttempts)
      throws FileAccessException, BadArguments {
    ResolvedRun resolved = parser.parse(testCase);
    long seed = testCase.seed();
    RunRequest request =
        resolved
            .toRequest(resolved.options().get(RunOptions.WORLD), seed, results)
            .withKnossos(knossos);
    // A retry may replace file damage with plain kills, to learn why a damaged node stayed down.
    // A case that looks for a particular bug keeps its faults, since they may be the trigger.
    boolean mustKeepFaults =
        testCase.replay().isPresent() || testCase.expectation() == SuiteCase.Expectation.INVALID;
    if (earlierAttempts.isEmpty() || mustKeepFaults) {
      return request;
    }
    CaseRunResult last = earlierAttempts.getLast();
    return last.finding().isEmpty() && last.folder().isPresent()
        ? RetryWithoutDamage.of(request, new RunFolder(results.resolve(last.folder().get())))
        : request;
  }

  /** Makes the Docker engine of a finished run available for the next. */
  void releaseDockerEngine(ScheduledRun run) {
    String engine = enginesByRun.remove(run);
    if (engine != null) {
      freeEngines.addLast(engine);
    }
  }
}
