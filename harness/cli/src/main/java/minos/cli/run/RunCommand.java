package minos.cli.run;

import java.util.concurrent.Callable;
import minos.cli.Console;
import minos.cli.InstalledExtensions;
import minos.run.RunDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code minos run}: runs a test, from the start of the cluster to the verdict. */
@Command(
    name = "run",
    header = "Run a cluster, inject faults, and check the history.",
    description = "",
    mixinStandardHelpOptions = true,
    showDefaultValues = false,
    exitCodeList = {
      "0:linearizable, and the faults took effect, were observed and were healed",
      "1:a violation; a hang only with --recovery, a crash with --check-nodes",
      "2:unknown: something could not be checked or verified",
      "254:bad arguments",
      "255:Minos itself failed, or the servers did not start"
    },
    footer = {
      "  minos run                                        5 nodes, default faults, 30 s",
      "  minos run --in sim --seed 8123                   the same run every time",
      "  minos run --faults partition-halves,kill-leader  only these faults",
      "  minos run --in sim --flaw RD01 --time 60s        plant a bug: stale reads"
    })
public final class RunCommand implements Callable<Integer> {
  private final Console console;
  private final InstalledExtensions extensions;

  @Mixin private RunArguments arguments = new RunArguments();

  public RunCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws Exception {
    return new TestLauncher(console, extensions, arguments, /* isRepeatable= */ true)
        .launch(RunDescription.EMPTY);
  }
}
