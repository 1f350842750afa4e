package minos.history;

/**
 * Packs events (invocations and completions) into ints, and decodes them. The lowest bit is set for
 * a completion; the other bits are the number of the operation.
 */
public final class Events {
  private Events() {}

  static int invocationOf(int operation) {
    return 2 * operation;
  }

  static int completionOf(int operation) {
    return 2 * operation + 1;
  }

  public static int operationOf(int event) {
    return event >> 1;
  }

  public static boolean isInvocation(int event) {
    return (event & 1) == 0;
  }

  public static boolean isCompletion(int event) {
    return (event & 1) == 1;
  }
}
