package minos.cli.init;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.options.HostsOption;
import minos.cli.options.RunOptionsMixin;
import minos.cluster.ClusterFailed;
import minos.cluster.World;
import minos.report.Paint;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.store.StoreTrial;
import minos.text.MinosCommandName;
import minos.time.Durations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code minos try}: performs each operation of a described store once, and shows each request with
 * its answer.
 */
@Command(
    name = "try",
    header = "Try each operation of a store description once.",
    description = {
      "",
      "Starts the cluster that a run would start, waits for its first success, carries out each"
          + " operation, and shows the request, the answer, and how Minos interprets the answer. On"
          + " this machine, it then restarts one node and cuts it off. The exit code is 2 if an"
          + " interpreted answer differs from what an initially empty store should return, or if"
          + " the store does not serve again.",
      ""
    },
    mixinStandardHelpOptions = true,
    footer = "  minos try docs/programs/store.yaml")
public final class TryCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      defaultValue = InitCommand.FILE,
      description =
          "Store description (YAML), as for run --program (default: ${DEFAULT-VALUE} in this"
              + " folder).")
  private Path file = Path.of(InitCommand.FILE);

  @Mixin
  private RunOptionsMixin runOptions =
      new RunOptionsMixin(
          RunOptions.WORLD.help("Where the servers run (default: as minos run)."),
          RunOptions.HOSTS,
          RunOptions.NODES.help("Number of servers (default: as minos run)."),
          RunOptions.VAR,
          RunOptions.WORKLOAD.help(
              "Try only this workload, after its setup (default: all that the store can run)."));

  private Optional<String> takeoverLine = Optional.empty();

  public TryCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments, ClusterFailed {
    return perform(file, runOptions.values());
  }

  /** Returns the exit code. */
  int perform(Path file, RunDescription options) throws BadArguments, ClusterFailed {
    StoreTrial whole =
        ArgumentChecks.parseOrReject(
            /* prefix= */ "", () -> StoreTrial.of(file, options.storeChoices()));
    Optional<String> workload =
        options.has(RunOptions.WORKLOAD) ? options.find(RunOptions.WORKLOAD) : Optional.empty();
    StoreTrial trial =
        ArgumentChecks.parseOrReject("", () -> workload.map(whole::only).orElse(whole));
    World world = ArgumentChecks.parseOrReject("", () -> trial.chooseWorld(options.world()));
    int nodeCount = ArgumentChecks.parseOrReject("", () -> trial.nodeCount(options));
    console.say("starting " + trial.name() + " ...");
    boolean asExpected =
        trial.run(world, nodeCount, HostsOption.forNodes(options, world, nodeCount), new Printer());
    console.say("");
    if (!asExpected) {
      console.say("Some steps did not go as expected: correct " + file + ".");
      return ExitCode.UNKNOWN;
    }
    console.say(
        "Every operation was understood. Workloads: " + String.join(", ", trial.workloads()));
    console.say(
        "Test it: "
            + MinosCommandName.get()
            + " run --program "
            + file
            + workload.map(it -> " --workload " + it).orElse(""));
    return ExitCode.VALID;
  }

  /** The line that the description needs, if the trial has seen a slow failover. */
  Optional<String> takeoverLine() {
    return takeoverLine;
  }

  private final class Printer implements StoreTrial.Listener {
    private static final int LABEL_WIDTH = 14;

    private String lastStartupPhase = "";

    /** Prints each phase of the cluster's start once, although it may be reported repeatedly. */
    @Override
    public void at(String phase, String detail) {
      if (!phase.equals(lastStartupPhase)) {
        lastStartupPhase = phase;
        console.say("  " + phase);
      }
    }

    @Override
    public void onStarted(String node, String command, String address) {
      console.say(node + "  " + command.strip());
      if (!address.isEmpty()) {
        console.say("    listens at " + address);
      }
    }

    @Override
    public void onStep(StoreTrial.Step step) {
      console.say("");
      console.say(step.operation());
      console.say("  sent        " + step.request());
      String answer =
          step.answer()
              .lines()
              .map(Paint::harmless)
              .collect(Collectors.joining("\n" + " ".repeat(LABEL_WIDTH)));
      console.say("  received    " + (answer.isEmpty() ? "nothing" : answer));
      console.say("  understood  " + step.interpretation());
      if (!step.advice().isEmpty()) {
        console.say("  advice      " + step.advice());
      }
      if (!step.problem().isEmpty()) {
        console.say("  WRONG       " + step.problem());
      }
    }

    @Override
    public void onFault(String fault, Optional<String> problem) {
      console.say("");
      console.say(fault);
      console.say(
          problem
              .map(it -> "  WRONG       " + it.replace("\n", "\n" + " ".repeat(LABEL_WIDTH)))
              .orElse("  the store serves again"));
    }

    @Override
    public void onSlowFailover(Duration outage, Duration takeover) {
      takeoverLine = Optional.of("takeover: " + takeover.toSeconds() + "s");
      console.say(
          "  advice      the other nodes took %s to accept a write, so the description needs '%s'"
              .formatted(Durations.readable(outage.toNanos()), takeoverLine.orElseThrow()));
    }

    @Override
    public void onServerLog(String node, String output) {
      console.say("");
      console.say(node + ": " + output);
    }
  }
}
