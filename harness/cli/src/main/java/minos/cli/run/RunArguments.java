package minos.cli.run;

import java.util.List;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Main;
import minos.cli.ci.CiReportFiles;
import minos.cli.ci.CiReportOptions;
import minos.cli.options.OptionConverters;
import minos.cli.options.ResultsOption;
import minos.cli.options.RunOptionsMixin;
import minos.cli.options.SecondOpinionOptions;
import minos.cluster.SystemUnderTest;
import minos.run.RunOptions;
import minos.secret.Masker;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code minos run}, from a command line or from a JUnit annotation. */
public final class RunArguments {
  @Mixin RunOptionsMixin runOptions = new RunOptionsMixin(RunOptions.all());

  @Mixin ResultsOption results = new ResultsOption();

  @Mixin SecondOpinionOptions secondOpinion = new SecondOpinionOptions();

  @Mixin CiReportOptions reports = new CiReportOptions();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Number of runs, with consecutive seeds (default: 1). Simulated runs use all cores, and"
              + " valid ones keep only run.json, verdict.json, faults.json and figures.json: their"
              + " seed reproduces the rest.")
  private @Nullable Integer runCount;

  @Option(
      names = "--verbose",
      description = "Also print latencies, each family of faults, and all that was tested.")
  boolean verbose;

  /** The user's number of runs, or else that of the system. */
  int runCount(SystemUnderTest system) {
    return runCount == null
        ? Integer.parseInt(system.defaultOptions().getOrDefault("runs", "1"))
        : runCount;
  }

  /** Parses options that no command has received, with the same care for secrets and files. */
  public static RunArguments parse(List<String> options) throws BadArguments {
    List<String> commandLine = Stream.concat(Stream.of("run"), options.stream()).toList();
    Masker.learnCommand(commandLine);
    RunArguments arguments = new RunArguments();
    try {
      OptionConverters.register(new CommandLine(arguments))
          .parseArgs(options.toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      throw new BadArguments(Main.describe(e));
    }
    CiReportFiles.of(commandLine).claim();
    return arguments;
  }
}
