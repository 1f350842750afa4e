package minos.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Runs commands inside another program, such as a user's tests: captures the output, leaves signals
 * to the host, and writes no GitHub annotations.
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
    return execute(arguments, InstalledExtensions.installed());
  }

  public static Result execute(List<String> arguments, InstalledExtensions extensions) {
    return execute(
        new StringWriter(),
        console -> Main.execute(console, extensions, arguments.toArray(String[]::new)));
  }

  /**
   * Runs a command, and also prints its output as it comes, since it may take minutes.
   *
   * @param command creates the command for a console
   * @param options of that command
   */
  public static Result executeAloud(Function<Console, Object> command, List<String> options) {
    return execute(
        new EchoedText(), console -> Main.execute(console, command.apply(console), options));
  }

  private static Result execute(StringWriter text, ToIntFunction<Console> command) {
    PrintWriter writer = new PrintWriter(text);
    int code = command.applyAsInt(new Console(writer, writer, false, false, COLUMNS));
    writer.flush();
    return new Result(code, text.toString());
  }

  /** Prints what was written whenever it is flushed. */
  private static final class EchoedText extends StringWriter {
    private int printed;

    @Override
    public synchronized void flush() {
      String news = getBuffer().substring(printed);
      printed += news.length();
      System.out.print(news);
      System.out.flush();
    }
  }
}
