package minos.cli;

import minos.check.Validity;

/** The exit codes of all commands. */
public final class ExitCode {
  public static final int VALID = 0;
  public static final int INVALID = 1;
  public static final int UNKNOWN = 2;
  public static final int BAD_ARGUMENTS = 254;
  public static final int FAILED = 255;

  private ExitCode() {}

  public static int of(Validity validity) {
    return switch (validity) {
      case VALID -> VALID;
      case UNKNOWN -> UNKNOWN;
      case INVALID -> INVALID;
    };
  }
}
