package minos.docker.image;

import java.util.List;
import java.util.stream.Stream;

/** Collects the output of an image build, to explain its failure. */
public final class BuildOutput {
  /** The colour with which an engine marks the standard error of a command. */
  private static final String RED = "\u001b[91m";

  private static final int LINES_MAX = 2;

  private final StringBuilder stdout = new StringBuilder();
  private final StringBuilder stderr = new StringBuilder();

  /** Adds output: a line, a part of one, or several. */
  public void add(String piece) {
    if (piece.startsWith("Step ")) {
      stdout.setLength(0);
      stderr.setLength(0);
    }
    (piece.startsWith(RED) ? stderr : stdout).append(stripColours(piece));
  }

  /** The last error lines of the last step, or its last line, joined; empty if it had no output. */
  public String lastOutput() {
    List<String> lines = lines(stderr).toList();
    if (lines.isEmpty()) {
      return lines(stdout).reduce("", (before, last) -> last);
    }
    return String.join("; ", lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size()));
  }

  private static Stream<String> lines(CharSequence text) {
    return text.toString()
        .lines()
        .filter(line -> !line.matches("(Step | ---> |Removing intermediate container ).*"))
        .map(String::strip)
        .filter(line -> !line.isEmpty());
  }

  /** Removes the codes for colours. */
  public static String stripColours(String text) {
    return text.replaceAll("\u001b\\[[\\d;]*m", "");
  }
}
