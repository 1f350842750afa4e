package minos.app.maelstrom;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos maelstrom test}. */
public final class MaelstromTestCommandProvider implements Subcommand {
  @Override
  public String parent() {
    return "maelstrom";
  }

  @Override
  public Object command(Console console) {
    return new MaelstromTestCommand(console);
  }
}
