package minos.app.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.history.History;
import minos.hunt.BugDetector;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.Workload;
import minos.run.loop.SimulatedRun;
import minos.run.series.TestRunner;
import minos.shrink.FailureReproducer;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.SimulatedTrials;
import minos.text.TextTable;
import minos.time.Durations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code minos bench shrink}: measures how small failing runs become, and how fast. The runs fail
 * because of flaws: bugs planted in the reference store.
 */
@Command(
    name = "shrink",
    description =
        "Finds a failing run of the default size for each flaw and shrinks it. Prints how small"
            + " each became, and the medians.",
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:the median run has at most 10 operations and 5 faults left",
      "2:it has more, or no run failed",
      "254:bad arguments",
      "255:Minos itself failed"
    })
final class ShrinkBenchCommand implements Callable<Integer> {
  private static final int MEDIAN_OPERATIONS_MAX = 10;
  private static final int MEDIAN_FAULTS_MAX = 5;
  private static final List<String> FAULT_SETS =
      List.of(
          RunDescription.EMPTY.get(RunOptions.FAULTS), "kill-all", "kill-leader,partition-leader");

  /** The numbers are the widths of the columns. */
  private static final TextTable TABLE = new TextTable(4, 46, 13, 8, 8, 9, 8, 0);

  private final Console console;
  private final InstalledExtensions extensions;
  private final List<RunSchedule> shrunkRuns = new ArrayList<>();

  @Option(
      names = "--flaw",
      paramLabel = "ID",
      description =
          "Shrink runs with this flaw only; may be repeated (default: all of them; with --judge"
              + " history, those that clients can see).")
  private List<String> flaws = new ArrayList<>();

  @Option(
      names = "--judge",
      paramLabel = "NAME",
      defaultValue = "history",
      description =
          "Detector that must find the failure: invariant, history, node or liveness (default:"
              + " ${DEFAULT-VALUE}).")
  private BugDetector detector = BugDetector.HISTORY;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "8",
      description =
          "Number of seeds to try with each workload and set of faults until a run fails (default:"
              + " ${DEFAULT-VALUE}).")
  private int seeds;

  @Option(
      names = "--budget",
      paramLabel = "60s",
      defaultValue = "60s",
      description = "Real time limit for shrinking one run (default: ${DEFAULT-VALUE}).")
  private Duration budget = Duration.ZERO;

  ShrinkBenchCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws BadArguments, ClusterFailed {
    SystemUnderTest system = extensions.system(RunDescription.EMPTY.get(RunOptions.SYSTEM));
    InstalledExtensions.requireKnownFlaws(flaws, system);
    List<String> selectedFlaws = flaws.isEmpty() ? detectableFlaws(system) : flaws;
    console.say(
        TABLE.formatRow(
            "flaw", "on", "operations", "faults", "nodes", "clients", "ends at", "took"));
    for (String flaw : selectedFlaws) {
      findAndShrink(flaw, system);
    }
    if (shrunkRuns.isEmpty()) {
      console.say("no run failed");
      return ExitCode.UNKNOWN;
    }
    long operations = median(RunSchedule::operationCount);
    long faults = median(schedule -> schedule.faults().size());
    console.say(
        "median of %d flaws: %d operations, %d faults, %d nodes, %d clients, %s"
            .formatted(
                shrunkRuns.size(),
                operations,
                faults,
                median(RunSchedule::nodeCount),
                median(RunSchedule::clientCount),
                Durations.readable(median(RunSchedule::endNanos))));
    return operations <= MEDIAN_OPERATIONS_MAX && faults <= MEDIAN_FAULTS_MAX
        ? ExitCode.VALID
        : ExitCode.UNKNOWN;
  }

  private List<String> detectableFlaws(SystemUnderTest system) {
    return system.flaws().keySet().stream()
        .filter(flaw -> detector != BugDetector.HISTORY || isSeenByClients(flaw, system))
        .sorted()
        .toList();
  }

  private static boolean isSeenByClients(String flaw, SystemUnderTest system) {
    var observers = system.sights().getOrDefault(flaw, Set.of());
    return observers.contains(SystemUnderTest.CLIENTS);
  }

  private void findAndShrink(String flaw, SystemUnderTest system) throws ClusterFailed {
    List<Workload> supportedWorkloads =
        extensions.workloads().stream()
            .filter(workload -> system.refuses(workload.name()).isEmpty())
            .toList();
    for (String faults : FAULT_SETS) {
      for (Workload workload : supportedWorkloads) {
        for (int seed = 1; seed <= seeds; seed++) {
          Test test = test(flaw, workload, faults, seed, system);
          SimulatedRun run = SimulatedRun.execute(test, workload, system);
          History history = new History(run.history());
          Optional<FailureReproducer.Reproduction> reproduction =
              FailureReproducer.reproduce(
                      test, history, run.faults(), workload, system, /* shouldAbort= */ () -> false)
                  .filter(it -> it.reproducer().detector() == detector);
          if (reproduction.isPresent()) {
            shrink(flaw, workload.name() + ", " + faults + ", seed " + seed, reproduction.get());
            return;
          }
        }
      }
    }
    int runs = FAULT_SETS.size() * supportedWorkloads.size() * seeds;
    console.say(TABLE.formatRow(flaw, "none of " + runs + " runs failed"));
  }

  private void shrink(String flaw, String runLabel, FailureReproducer.Reproduction reproduction) {
    TestRunner runner = new TestRunner().within(budget);
    RunSchedule original = reproduction.schedule();
    SimulatedTrials trials = new SimulatedTrials(reproduction.reproducer(), runner);
    boolean reportsLeader = reproduction.reproducer().system().tellsWhoLeads();
    Shrinker.Listener ignoreReductions = (reduction, before, after, runs) -> {};
    RunSchedule minimal =
        new Shrinker(
                original, trials, reportsLeader, /* isNodeCountFixed= */ false, ignoreReductions)
            .run();
    shrunkRuns.add(minimal);
    console.say(
        TABLE.formatRow(
            flaw,
            runLabel,
            original.operationCount() + " to " + minimal.operationCount(),
            original.faults().size() + " to " + minimal.faults().size(),
            original.nodeCount() + " to " + minimal.nodeCount(),
            original.clientCount() + " to " + minimal.clientCount(),
            Durations.readable(minimal.endNanos()),
            Durations.readable(runner.elapsedNanos())));
  }

  private static Test test(
      String flaw, Workload workload, String faults, long seed, SystemUnderTest system) {
    return Test.of(
        RunDescription.EMPTY
            .with(RunOptions.SYSTEM, system.name())
            .with(RunOptions.WORLD, World.SIM)
            .with(RunOptions.FLAW, List.of(flaw))
            .with(RunOptions.WORKLOAD, workload.name())
            .with(RunOptions.FAULTS, faults)
            .with(RunOptions.SEED, seed));
  }

  private long median(ToLongFunction<RunSchedule> metric) {
    return shrunkRuns.stream().mapToLong(metric).sorted().toArray()[shrunkRuns.size() / 2];
  }
}
