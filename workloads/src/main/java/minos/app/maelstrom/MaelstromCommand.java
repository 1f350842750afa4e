package minos.app.maelstrom;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code minos maelstrom}: the parent command of {@code minos maelstrom test}. */
@Command(
    name = "maelstrom",
    header = "Run a program written for Maelstrom, with Maelstrom's options.",
    description = "",
    synopsisSubcommandLabel = "test",
    mixinStandardHelpOptions = true)
public final class MaelstromCommand implements Runnable {
  @SuppressWarnings("NullAway.Init") // set by picocli
  @Spec
  private CommandSpec spec;

  /** Arguments that Minos does not know, such as a command that only Maelstrom has. */
  @Unmatched private List<String> unmatched = new ArrayList<>();

  @Override
  public void run() {
    String problem =
        unmatched.isEmpty() ? "missing command" : "unknown command '" + unmatched.getFirst() + "'";
    throw new ParameterException(
        spec.commandLine(), problem + "; use test (instead of serve: minos serve)");
  }
}
