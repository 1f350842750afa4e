package minos.cli.bench;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** {@code minos bench}: only has subcommands. */
@Command(
    name = "bench",
    header = "Measure the speed of Minos on this machine.",
    description = "",
    synopsisSubcommandLabel = "WHAT",
    mixinStandardHelpOptions = true)
public final class BenchCommand implements Runnable {
  @SuppressWarnings("NullAway.Init") // set by picocli
  @CommandLine.Spec
  private CommandLine.Model.CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing benchmark; use one of " + String.join(" or ", spec.subcommands().keySet()));
  }
}
