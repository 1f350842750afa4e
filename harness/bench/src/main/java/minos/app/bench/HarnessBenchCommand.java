package minos.app.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.OpeningCoverage;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Op;
import minos.history.write.HistoryWriter;
import minos.run.FaultPlan;
import minos.run.RunPlan;
import minos.run.RunTimeouts;
import minos.run.StoreMemory;
import minos.run.loop.Runner;
import minos.sim.InMemoryRegisterSystem;
import minos.time.RealTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code minos bench harness}: measures the harness alone, in real time, including history writes.
 */
@Command(
    name = "harness",
    description =
        "Records operations on a map in memory: the speed of the harness alone, with every line on"
            + " disk.",
    mixinStandardHelpOptions = true)
final class HarnessBenchCommand implements Callable<Integer> {
  private static final int KEYS = 5;
  private static final int CONCURRENCY = 10;
  private static final long SEED = 1;
  private static final double NANOS_PER_SECOND = 1e9;

  private final BenchOutput out;

  @Option(
      names = "--ops",
      paramLabel = "N",
      split = ",",
      defaultValue = "1000000,5000000",
      description = "Number of operations in each round (default: ${DEFAULT-VALUE}).")
  private List<Integer> opsPerRound = List.of();

  HarnessBenchCommand(Console console) {
    this.out = new BenchOutput(console);
  }

  @Override
  public Integer call() throws IOException {
    Path file = Files.createTempFile("minos-bench-", ".jsonl");
    try {
      for (int ops : opsPerRound) {
        measure(ops, file);
      }
    } finally {
      Files.deleteIfExists(file);
    }
    return ExitCode.VALID;
  }

  private void measure(int ops, Path file) throws IOException {
    Files.writeString(file, "");
    RealTime time = new RealTime();
    long startNanos = time.nanos();
    long heapBytes;
    try (HistoryWriter writer = new HistoryWriter(file);
        Cluster cluster = cluster(time)) {
      Runner runner = new Runner(plan(ops), cluster, time, op -> append(writer, op), status -> {});

      runner.run();
      heapBytes = OnlineCheckBenchmark.heapAfterGc();
    }
    double seconds = (time.nanos() - startNanos) / NANOS_PER_SECOND;
    out.printLine(
        "harness alone: %,d ops recorded in %.1f s = %,.0f ops/s; heap then %d MB; file %d MB",
        ops, seconds, ops / seconds, heapBytes >> 20, Files.size(file) >> 20);
  }

  private static Cluster cluster(RealTime time) {
    InMemoryRegisterSystem system = new InMemoryRegisterSystem();
    Deployment deployment =
        new Deployment(
            system.name(), World.SIM, /* nodes= */ 1, /* flaws= */ List.of(), /* image= */ "");
    return system.start(new Setup("bench", deployment, SEED), time);
  }

  private static RunPlan plan(int ops) {
    Generator load =
        Generators.limit(
            ops,
            Generators.draw(
                new Seed(SEED),
                (number, seed) -> {
                  Long key = (long) seed.below(KEYS);
                  return seed.next().flip()
                      ? new Invocation("write", key, number)
                      : new Invocation("read", key, /* value= */ null);
                }));
    return new RunPlan(
        new RunPlan.Operations(
            load,
            /* script= */ Optional.empty(),
            /* finalReads= */ Generators.nothing(),
            /* nextAttempt= */ read -> read,
            /* hasUniqueValues= */ false,
            /* countMin= */ 0,
            /* changesMin= */ 0,
            /* roundsMin= */ 0),
        new RunPlan.Clients(
            CONCURRENCY,
            /* pipelineDepth= */ 1,
            /* surgeFactor= */ 1,
            /* areRouted= */ false,
            /* adaptiveLoad= */ Optional.empty()),
        new FaultPlan(
            /* kinds= */ List.of(),
            FaultSchedule.NONE,
            /* script= */ Optional.empty(),
            new Seed(SEED),
            /* canTargetLeader= */ true,
            /* isUserSelected= */ true,
            /* unscheduled= */ List.of(),
            new StoreMemory(),
            OpeningCoverage.NONE),
        /* loadDuration= */ Duration.ofDays(1),
        RunTimeouts.DEFAULT,
        RunPlan.BackgroundPlan.NONE);
  }

  private static void append(HistoryWriter writer, Op op) {
    try {
      writer.append(op);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
