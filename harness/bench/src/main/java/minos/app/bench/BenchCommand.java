package minos.app.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.text.MinosCommandName;
import minos.time.RealTime;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code minos bench}: times every checker and command, and has the other benchmarks below it. */
@Command(
    name = "bench",
    header = "Measure the speed of Minos on this machine.",
    description = {
      "",
      "Without WHAT, times every checker as bench check does, and then every command. Prints the"
          + " worst rows first. Run it in the folder of Minos, whose examples need Python and"
          + " curl.",
      ""
    },
    synopsisSubcommandLabel = "[WHAT]",
    mixinStandardHelpOptions = true)
public final class BenchCommand implements Callable<Integer> {
  private final Console console;

  public BenchCommand(Console console) {
    this.console = console;
  }

  /**
   * Adds the subcommands. The constructor cannot, since {@code minos --help} creates this command
   * without picocli.
   */
  @CommandLine.Spec
  void addBenchmarks(CommandSpec command) {
    InstalledExtensions extensions = InstalledExtensions.fromClassPath();
    Stream.of(
            new CheckBenchCommand(console),
            new HarnessBenchCommand(console),
            new HistoryReadBenchCommand(console),
            new RouterBenchCommand(console),
            new SimBenchCommand(console, extensions),
            new ShrinkBenchCommand(console, extensions),
            new RaftBenchCommand(console))
        .forEach(benchmark -> command.addSubcommand(/* name= */ null, new CommandLine(benchmark)));
  }

  @Override
  public Integer call() throws IOException, BadArguments {
    BadArguments.unless(
        Files.isDirectory(Path.of("docs/programs")),
        "bench needs the examples in docs; run it in the folder of Minos, or name one benchmark, as"
            + " in bench check");
    int exitCode = new CheckBenchCommand(console).call();
    boolean haveCommandsWorked =
        new CommandBenchmark(MinosCommandName.get(), RealTime::systemNanos)
            .print(new BenchOutput(console));
    return exitCode == ExitCode.VALID && !haveCommandsWorked ? ExitCode.UNKNOWN : exitCode;
  }
}
