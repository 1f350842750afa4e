package minos.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** {@code minos self-test}: runs the suite that tests Minos itself. */
@Command(
    name = "self-test",
    header = "Check that Minos finds known bugs, and only those.",
    description = {
      "",
      "Runs the suite smoke on the reference store, which takes some minutes. Takes the options of"
          + " minos suite."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "  minos self-test                     can this installation be trusted?",
      "  minos self-test --junit-xml a.xml   the same for CI"
    })
final class SelfTestCommand implements Callable<Integer> {
  private final Console console;
  private final InstalledExtensions extensions;

  @Unmatched private List<String> options = new ArrayList<>();

  SelfTestCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() {
    List<String> arguments = new ArrayList<>(List.of("suite", "smoke"));
    arguments.addAll(options);
    return Main.execute(console, extensions, arguments.toArray(String[]::new));
  }
}
