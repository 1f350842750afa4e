package minos.docker;

import minos.local.CommandResult;

/** Holds the result of {@link Containers#runInside}. */
public final class LocalCommand {
  private LocalCommand() {}

  /** See {@link CommandResult}. */
  public record Result(int exit, String output) {
    public boolean succeeded() {
      return exit == 0;
    }

    public boolean lacksProgram() {
      return new CommandResult(exit, output).isProgramMissing();
    }
  }
}
