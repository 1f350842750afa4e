package minos.app.bench;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos bench raft}. */
public final class RaftBenchCommandProvider implements Subcommand {
  @Override
  public String parent() {
    return "bench";
  }

  @Override
  public Object command(Console console) {
    return new RaftBenchCommand(console);
  }
}
