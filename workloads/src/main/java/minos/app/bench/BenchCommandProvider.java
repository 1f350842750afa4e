package minos.app.bench;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos bench}. */
public final class BenchCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new BenchCommand(console);
  }
}
