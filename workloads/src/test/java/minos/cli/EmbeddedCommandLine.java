package minos.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/**
 * Runs commands inside a test: captures the output, leaves signals to the host, and writes no
 * GitHub annotations.
 */
public final class EmbeddedCommandLine {
  private static final int COLUMNS = 100;

  private EmbeddedCommandLine() {}

  /**
   * The result of a command.
   *
   * @param exitCode of {@link ExitCode}
   * @param text all output
   */
  public record Result(int exitCode, String text) {}

  /** Runs a command with the workloads and systems on the class path, and prints nothing. */
  public static Result execute(List<String> arguments) {
    return execute(arguments, InstalledExtensions.fromClassPath());
  }

  public static Result execute(List<String> arguments, InstalledExtensions extensions) {
    StringWriter text = new StringWriter();
    PrintWriter writer = new PrintWriter(text);
    Console console = new Console(writer, writer, false, false, COLUMNS);
    int code = Main.execute(console, extensions, arguments.toArray(String[]::new));
    writer.flush();
    return new Result(code, text.toString());
  }
}
