package minos.app.init;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos try}. */
public final class TryCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new TryCommand(console);
  }
}
