package minos.local;

import java.nio.file.Files;
import java.nio.file.Path;

/** Linux's /proc. Tests simulate its absence, as on macOS, with {@code -Dminos.proc=/none}. */
public final class ProcFolder {
  public static final Path PATH = Path.of(System.getProperty("minos.proc", "/proc"));

  private ProcFolder() {}

  public static boolean exists() {
    return Files.exists(PATH.resolve("self"));
  }
}
