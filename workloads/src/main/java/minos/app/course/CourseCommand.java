package minos.app.course;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import minos.app.course.CourseReport.PlannedTest;
import minos.app.course.CourseReport.TestOutcome;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ConsoleRuns;
import minos.cli.ExitCode;
import minos.cli.options.ResultsOption;
import minos.cluster.ClusterFailed;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.local.CommandSplitter;
import minos.results.FinishedRun;
import minos.run.Test;
import minos.run.series.Footprint;
import minos.run.series.Job;
import minos.run.series.TestRunner;
import minos.systems.cs3700.Cs3700;
import minos.workload.ObjectWorkloads;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos course}: runs the tests of the course CS3700 and prints its scores. */
@Command(
    name = "course",
    header = "Run the tests of the course CS3700 and print its scores.",
    description = {
      "",
      "Runs all 17 tests, selected ones, or configuration files. Beside the course's scores "
          + "it prints whether the history is linearizable.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:all tests passed",
      "1:a history is not linearizable",
      "2:a test has an unknown verdict, or misses a requirement of the course",
      "254:bad arguments",
      "255:Minos itself failed"
    },
    footer = {
      "  minos course --program ./3700kvstore                  all 17, about 9 minutes",
      "  minos course --program ./3700kvstore crash-3          one test",
      "  minos course --program ./3700kvstore configs/*.json   your configuration files",
      "  minos course --program ./3700kvstore --seeds 10 --parallel 4"
    })
public final class CourseCommand implements Callable<Integer> {
  private static final int PARALLEL_MAX = 64;

  private final Console console;

  @Parameters(
      arity = "0..*",
      paramLabel = "TEST|FILE",
      description = "Names of tests, or configuration files (default: all 17 tests).")
  private List<String> tests = new ArrayList<>();

  @Option(
      names = "--program",
      paramLabel = "COMMAND",
      required = true,
      description =
          "Command that starts a replica. Minos appends its port, its id and the other ids.")
  private String program = "";

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Random seed (default: the one in each configuration).")
  private @Nullable Long seed;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of consecutive seeds for each test (default: ${DEFAULT-VALUE}).")
  private int seeds = 1;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Tests to run at the same time, which may increase latencies (default:"
              + " ${DEFAULT-VALUE}).")
  private int parallel = 1;

  @Mixin private ResultsOption results = new ResultsOption();

  public CourseCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws Exception {
    if (seeds < 1 || parallel < 1 || parallel > PARALLEL_MAX) {
      throw new BadArguments(
          "--seeds must be at least 1, --parallel 1 to %s, not %s, %s"
              .formatted(PARALLEL_MAX, seeds, parallel));
    }
    List<String> programCommand = programCommand();
    List<PlannedTest> plannedTests = planTests(CourseTestLoader.load(tests));
    results.prepareFolder(console);
    console.say(
        "course CS3700: %s, %d at a time"
            .formatted(CourseReport.formatCount(plannedTests.size()), parallel));

    CourseReport report = new CourseReport(console);
    report.printHeading();
    TestRunner runner = new TestRunner(parallel);
    new ConsoleRuns(console, runner)
        .runAll(
            plannedTests,
            new Footprint("course", /* isSimulated= */ false, /* canShare= */ true),
            (planned, listener) -> job(planned, programCommand, runner, listener),
            (planned, result, nanos) -> {
              report.print(result);
              // A program that does not start in the first test would not start in any.
              return result.scored().isPresent() || !planned.equals(plannedTests.getFirst());
            });
    report.printTotals(plannedTests.size());
    return ExitCode.of(report.worstValidity(plannedTests.size()));
  }

  private Job<TestOutcome, Exception> job(
      PlannedTest planned, List<String> programCommand, TestRunner runner, RunListener listener) {
    Test test = CourseTestBuilder.test(planned.config(), planned.seed(), programCommand);
    RunRequest request =
        RunRequest.of(test, ObjectWorkloads.READ_WRITE, new Cs3700(), results.folder());
    RunExecution run =
        new RunExecution(request, listener, runner.memoryOf(request.system().storeName()));
    return run.partOf(() -> {
      try {
        FinishedRun finished = run.execute();
        return new TestOutcome(
            planned,
            Optional.of(ScoredRun.scoreAndSave(planned.config(), planned.seed(), finished)),
            /* failure= */ "");
      } catch (ClusterFailed e) {
        return new TestOutcome(planned, Optional.empty(), String.valueOf(e.getMessage()));
      }
    });
  }

  private List<String> programCommand() throws BadArguments {
    BadArguments.unless(
        !program.isBlank(),
        "--program is empty; give the command of a replica, such as ./3700kvstore");
    return ArgumentChecks.parseOrReject(
        "--program " + program + ": ", () -> CommandSplitter.split(program));
  }

  private List<PlannedTest> planTests(List<CourseTestConfiguration> configs) {
    return configs.stream()
        .flatMap(config -> {
          long firstSeed = seed == null ? config.seed() : seed;
          return LongStream.range(firstSeed, firstSeed + seeds)
              .mapToObj(each -> new PlannedTest(config, each));
        })
        .toList();
  }
}
