package minos.text;

import java.io.File;

/** The command that starts Minos, as printed in copyable hints in messages and reports. */
public final class MinosCommandName {
  /** The default, which works in a repository checkout. */
  private static final String DEFAULT_NAME = "./minos";

  private static final String NAME =
      of(System.getProperty("minos.command", ""), System.getProperty("java.class.path", ""));

  private MinosCommandName() {}

  /** The command: {@code minos}, {@code ./minos} or {@code java -jar minos-0.2.0.jar}. */
  public static String get() {
    return NAME;
  }

  /**
   * Derives the command from how Minos was started.
   *
   * @param launcher the name that the launcher sets; empty if no launcher was used
   */
  static String of(String launcher, String classPath) {
    if (!launcher.isEmpty()) {
      return launcher;
    }
    boolean isSingleJar =
        !classPath.contains(File.pathSeparator)
            && new File(classPath).getName().matches("minos-\\d.*\\.jar");
    return isSingleJar ? "java -jar " + classPath : DEFAULT_NAME;
  }
}
