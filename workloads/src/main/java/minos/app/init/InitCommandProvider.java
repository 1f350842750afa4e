package minos.app.init;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos init}. */
public final class InitCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new InitCommand(console);
  }
}
