package minos.app.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import minos.check.Validity;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ConsoleRuns;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.options.ResolvedRun;
import minos.cli.options.RunOptionsMixin;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.Traced;
import minos.cluster.World;
import minos.execution.RunRequest;
import minos.history.write.JsonLines;
import minos.local.Folders;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.Workload;
import minos.run.loop.SimulatedRun;
import minos.run.series.TestRunner;
import minos.text.Sha256;
import minos.time.Durations;
import minos.time.RealTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code minos bench sim}: measures the speed of simulated runs, and checks that they are
 * deterministic.
 */
@Command(
    name = "sim",
    description =
        "Runs a simulated test many times. Measures real time per run, runs per minute and protocol"
            + " steps per second, and checks that the same seed gives the same history, byte for"
            + " byte. Takes the options of run; keeps no runs.",
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:all runs were valid, and equal seeds gave equal histories",
      "1:a run was not linearizable",
      "2:a run was unknown",
      "254:bad arguments",
      "255:the same seed gave different histories"
    })
final class SimBenchCommand implements Callable<Integer> {
  private static final long FIRST_SEED = 1;
  private static final double NANOS_PER_MINUTE = 60e9;

  private final RealTime clock = new RealTime();
  private final Console console;
  private final InstalledExtensions extensions;

  @Mixin
  private RunOptionsMixin runOptions =
      new RunOptionsMixin(
          RunOptions.allBut(
              RunOptions.FAIL_FAST, RunOptions.CHECK_BUDGET, RunOptions.CHECK_MEMORY));

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "200",
      description =
          "Number of runs, first one after another, then again on all cores (default:"
              + " ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--twice",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "Number of seeds to run twice, to compare their histories byte by byte (default:"
              + " ${DEFAULT-VALUE}).")
  private int repeatedSeeds;

  SimBenchCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws Exception {
    RunDescription options = runOptions.values().withDefault(RunOptions.WORLD, World.SIM);
    BadArguments.unless(
        options.get(RunOptions.WORLD).hasVirtualTime(),
        "--in %s: this benchmark runs in the simulation only; drop --in"
            .formatted(options.get(RunOptions.WORLD).label()));
    ResolvedRun run = ResolvedRun.of(options, extensions);
    BadArguments.unless(runs >= 1, "--runs " + runs + ": must be at least 1");
    BadArguments.unless(repeatedSeeds >= 1, "--twice " + repeatedSeeds + ": must be at least 1");
    Path folder = Files.createTempDirectory("minos-bench-");
    try {
      RunRequest request =
          run.toRequest(World.SIM, options.find(RunOptions.SEED).orElse(FIRST_SEED), folder);
      List<Validity> verdicts = new ArrayList<>();
      runSequentially(request, verdicts);
      runInParallel(request, verdicts);
      return checkDeterminism(request.test())
          ? ExitCode.of(verdicts.stream().reduce(Validity.VALID, Validity::and))
          : ExitCode.FAILED;
    } finally {
      Folders.delete(folder);
    }
  }

  private void runSequentially(RunRequest request, List<Validity> verdicts) throws Exception {
    List<Long> runNanos = new ArrayList<>();
    new ConsoleRuns(console, new TestRunner(1))
        .withNextSeeds(
            request,
            runs,
            (number, report, nanos) -> {
              runNanos.add(nanos);
              return verdicts.add(report.outcome().validity());
            });
    List<Long> sortedNanos = runNanos.stream().sorted().toList();
    printLine(
        "%s runs of %s one by one: first %s, median %s, longest %s"
            .formatted(
                runs,
                Durations.label(request.test().time()),
                Durations.readable(runNanos.getFirst()),
                Durations.readable(sortedNanos.get(sortedNanos.size() / 2)),
                Durations.readable(sortedNanos.getLast())));
  }

  private void runInParallel(RunRequest request, List<Validity> verdicts) throws Exception {
    TestRunner runner = new TestRunner();
    new ConsoleRuns(console, runner)
        .withNextSeeds(
            request, runs, (number, report, nanos) -> verdicts.add(report.outcome().validity()));
    long perMinute = Math.round(runs * NANOS_PER_MINUTE / Math.max(1, runner.elapsedNanos()));
    printLine("%s at a time: %s runs per minute".formatted(runner.threads(), perMinute));
  }

  /**
   * The result of running a seed twice.
   *
   * @param digest the SHA-256 of the history, in hex; empty if the two histories differ
   * @param steps the messages that nodes received in one run, which count as protocol steps
   * @param nanos real time of one run
   */
  private record RepeatResult(Optional<String> digest, long steps, long nanos) {}

  /**
   * Runs each seed twice, in memory. Prints a digest of all histories, to compare with other
   * machines and JDKs.
   */
  private boolean checkDeterminism(Test test) throws BadArguments {
    Workload workload = extensions.workload(test.clients().workload());
    SystemUnderTest system = extensions.system(test.deployment().system());
    List<RepeatResult> results =
        IntStream.range(0, repeatedSeeds)
            .parallel()
            .mapToObj(number -> runTwice(test.withSeed(test.seed() + number), workload, system))
            .toList();
    long steps = results.stream().mapToLong(RepeatResult::steps).sum();
    long totalNanos = Math.max(1, results.stream().mapToLong(RepeatResult::nanos).sum());
    printLine(
        "%,d protocol steps per second per thread".formatted(Math.round(steps * 1e9 / totalNanos)));
    long mismatches = results.stream().filter(result -> result.digest().isEmpty()).count();
    MessageDigest totalDigest = Sha256.newDigest();
    results.forEach(result ->
        totalDigest.update(result.digest().orElse("").getBytes(StandardCharsets.US_ASCII)));
    printLine(
        "%,d seeds twice: ".formatted(repeatedSeeds)
            + (mismatches == 0
                ? "equal histories each time; sha256 of all: "
                    + HexFormat.of().formatHex(totalDigest.digest())
                : mismatches + " gave DIFFERENT histories"));
    return mismatches == 0;
  }

  /** Runs a seed once to count protocol steps, and once to measure the time. */
  private RepeatResult runTwice(Test test, Workload workload, SystemUnderTest system) {
    try {
      // Count the messages that nodes receive, as a lower bound on protocol steps.
      List<String> nodes = test.nodeNames();
      BitSet idsSentToNodes = new BitSet();
      LongAdder steps = new LongAdder();
      Consumer<Traced> stepCounter =
          event -> {
            if (event instanceof Traced.Sent sent) {
              int messageId = (int) sent.message();
              idsSentToNodes.set(messageId, nodes.contains(sent.to()));
            } else if (event instanceof Traced.Received received
                && idsSentToNodes.get((int) received.message())) {
              steps.increment();
            }
          };
      String firstDigest = digest(SimulatedRun.execute(test, workload, system, stepCounter));
      long startNanos = clock.nanos();
      SimulatedRun run = SimulatedRun.execute(test, workload, system);
      long nanos = clock.nanos() - startNanos;
      boolean areEqual = digest(run).equals(firstDigest);
      Optional<String> digest = areEqual ? Optional.of(firstDigest) : Optional.empty();
      return new RepeatResult(digest, steps.sum(), nanos);
    } catch (ClusterFailed e) {
      throw new IllegalStateException(e);
    }
  }

  private static String digest(SimulatedRun run) {
    MessageDigest digest = Sha256.newDigest();
    try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      JsonLines.write(run.history(), out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private void printLine(String line) {
    console.say("simulation, " + line);
  }
}
