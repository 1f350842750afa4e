package minos.cli;

import java.util.List;
import minos.check.search.ParallelLoop;

/**
 * Runs the commands that should start fast once, so that Java can store the classes that they load.
 * The launcher starts it when it has no such archive.
 */
public final class StartupTraining {
  /** Accepts every call. */
  private static final String MODEL =
      "sh -c 'while read -r _; do echo \"$0\"; done' '{\"state\": [0]}'";

  private StartupTraining() {}

  /**
   * @param args an empty folder for results, or {@code check} to run only that command; and then
   *     histories
   */
  public static void main(String[] args) {
    StandardOutput output = StandardOutput.install();
    Console console = Console.standard(System.getenv());
    InstalledExtensions extensions = InstalledExtensions.installed();
    for (String history : List.of(args).subList(1, args.length)) {
      Main.execute(console, extensions, "check", history);
    }

    ParallelLoop.each(2, 2, key -> {}); // as for a history with several keys
    if (!args[0].equals("check")) {
      Main.execute(console, extensions, "check", "--json", args[1]);
      Main.execute(console, extensions, "check", args[args.length - 1], "--model-program", MODEL);
      Main.execute(console, extensions, "--version");
      Main.execute(console, extensions, "--help");
      Main.execute(
          console, extensions, "run", "--in=sim", "--time=3s", "--seed=1", "--results", args[0]);
    }
    // Only now, or the run above would write a summary into the job of a user on GitHub.
    StandaloneProcess.declare();
    Main.exit(output.exitCode(0, console));
  }
}
