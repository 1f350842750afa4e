package minos.local;

/**
 * The exit code and output of a program. After a timeout the exit code is 124, as with timeout(1).
 */
public record CommandResult(int exitCode, String output) {
  public static final int TIMED_OUT = 124;
  private static final int NOT_EXECUTABLE = 126;
  public static final int NOT_FOUND = 127;

  public boolean succeeded() {
    return exitCode == 0;
  }

  /** Whether the program does not exist, or cannot be executed. */
  public boolean isProgramMissing() {
    return exitCode == NOT_EXECUTABLE || exitCode == NOT_FOUND;
  }

  /** Why the program failed, in a few words. */
  public String failureMessage() {
    String outputSuffix = output.isBlank() ? "" : ": " + output.strip();
    return (exitCode == TIMED_OUT ? "timed out" : "failed with exit code " + exitCode)
        + outputSuffix;
  }
}
