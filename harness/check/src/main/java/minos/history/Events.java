package minos.history;

/**
 * Decodes events that are packed into an int. The lowest bit is set for a completion; the other
 * bits are the number of the operation.
 */
public final class Events {
  private Events() {}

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
