package minos.app.shell;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos shell}. */
public final class ShellCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new ShellCommand(console, System.in);
  }
}
