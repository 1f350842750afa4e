package minos.docker.image;

import java.util.List;
import java.util.stream.Stream;

/** Collects the output of an image build, to explain its failure. */
public final class BuildOutput {
  /** The ANSI code for red, with which the engine marks a command's stderr. */
  private static final String STDERR_COLOUR = "\u001b[91m";

  private static final int SHOWN_STDERR_LINES_MAX = 2;

  private final StringBuilder stdout = new StringBuilder();
  private final StringBuilder stderr = new StringBuilder();

  /** Appends a chunk of output, which need not end at a line break. */
  public void add(String chunk) {
    if (chunk.startsWith("Step ")) { // a new build step begins; only the last one is kept
      stdout.setLength(0);
      stderr.setLength(0);
    }
    StringBuilder stream = chunk.startsWith(STDERR_COLOUR) ? stderr : stdout;
    stream.append(stripColours(chunk));
  }

  /**
   * The last step's final stderr lines, joined. Falls back to its final stdout line. May be empty.
   */
  public String lastOutput() {
    List<String> stderrLines = commandOutputLines(stderr).toList();
    if (stderrLines.isEmpty()) {
      List<String> stdoutLines = commandOutputLines(stdout).toList();
      return stdoutLines.isEmpty() ? "" : stdoutLines.getLast();
    }
    return String.join(
        "; ",
        stderrLines.subList(
            Math.max(0, stderrLines.size() - SHOWN_STDERR_LINES_MAX), stderrLines.size()));
  }

  private static Stream<String> commandOutputLines(CharSequence text) {
    return text.toString()
        .lines()
        .filter(line -> !line.matches("(Step | ---> |Removing intermediate container ).*"))
        .map(String::strip)
        .filter(line -> !line.isEmpty());
  }

  /** Removes ANSI colour codes. */
  public static String stripColours(String text) {
    return text.replaceAll("\u001b\\[[\\d;]*m", "");
  }
}
