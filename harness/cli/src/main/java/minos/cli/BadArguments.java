package minos.cli;

/** Thrown if the user's arguments or files are invalid. The message has one line per error. */
public final class BadArguments extends Exception {
  public BadArguments(String message) {
    super(message);
  }

  public static void unless(boolean condition, String message) throws BadArguments {
    if (!condition) {
      throw new BadArguments(message);
    }
  }
}
