package minos.app.flaws;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos flaws}. */
public final class FlawsCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new FlawsCommand(console);
  }
}
