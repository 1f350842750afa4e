package minos.cli;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import minos.report.Paint;

/**
 * The output streams of commands. Escapes text that a CI runner would take for a command in the
 * log, except in {@link #annotate}.
 *
 * @param live whether lines can be overwritten, as on a terminal
 * @param colour whether ANSI escape codes may be used
 * @param columns the maximum line width
 */
public record Console(PrintWriter out, PrintWriter err, boolean live, boolean colour, int columns) {
  private static final int COLUMNS_DEFAULT = 100;

  public Console {
    out = CiSafeWriter.wrap(out);
    err = CiSafeWriter.wrap(err);
  }

  /**
   * Returns the console for stdout and stderr. The launcher reports whether they are a terminal,
   * since not every JDK can detect that.
   */
  static Console standard(Map<String, String> environment) {
    boolean terminal = Boolean.getBoolean("minos.terminal");
    boolean colour =
        terminal
            && environment.getOrDefault("NO_COLOR", "").isEmpty()
            && !environment.getOrDefault("TERM", "").equals("dumb");
    return new Console(
        new PrintWriter(System.out, true, StandardCharsets.UTF_8),
        new PrintWriter(System.err, true, StandardCharsets.UTF_8),
        terminal,
        colour,
        Integer.getInteger("minos.columns", COLUMNS_DEFAULT));
  }

  /**
   * Prints an error or a warning. The message may quote files and their names, so control
   * characters are escaped; line breaks are kept.
   */
  public void complain(String message) {
    err.println("minos: " + message.lines().map(Paint::harmless).collect(joining("\n")));
    err.flush();
  }

  /** Prints an annotation for GitHub Actions: a line that begins with {@code ::}. */
  public void annotate(String annotation) {
    // The constructor has wrapped out already, so wrap only casts it.
    CiSafeWriter.wrap(out).printCommand(annotation);
  }

  public Paint paint() {
    return colour ? Paint.ANSI : Paint.NONE;
  }

  /** Prints without a newline. */
  public void print(String text) {
    out.print(text);
    out.flush();
  }

  public void say(String line) {
    out.println(line);
    out.flush();
  }
}
