package minos.cli;

/** Whether this process is Minos's own, and not a program that calls it, such as a user's tests. */
public final class StandaloneProcess {
  private static volatile boolean isStandalone;

  private StandaloneProcess() {}

  static void declare() {
    isStandalone = true;
  }

  public static boolean isStandalone() {
    return isStandalone;
  }
}
