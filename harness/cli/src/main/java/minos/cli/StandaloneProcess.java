package minos.cli;

/**
 * Records whether Minos runs as its own process, or embedded in another program such as a user's
 * tests.
 */
public final class StandaloneProcess {
  private static volatile boolean isStandalone;

  private StandaloneProcess() {}

  static void markStandalone() {
    isStandalone = true;
  }

  public static boolean isStandalone() {
    return isStandalone;
  }
}
