package minos.app.maelstrom;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos maelstrom}. */
public final class MaelstromCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new MaelstromCommand();
  }
}
