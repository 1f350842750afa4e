package minos.app.maelstrom;

import minos.cli.Console;
import minos.cli.Subcommand;
import picocli.CommandLine;

/** Adds the command {@code minos maelstrom}. */
public final class MaelstromCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    CommandLine line = new CommandLine(new MaelstromCommand());
    line.addSubcommand(new MaelstromTestCommand(console));
    return line;
  }
}
