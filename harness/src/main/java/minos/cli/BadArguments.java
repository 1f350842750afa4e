package minos.cli;

/** The arguments or files of the user are wrong; the message has one line for each mistake. */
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
