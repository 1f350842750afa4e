package minos.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/**
 * Keeps output from servers and clients from acting as a CI runner command; runners scan all
 * output. Writes the last character of a command marker as a Unicode escape, which preserves the
 * value of a JSON or EDN string.
 */
final class CiSafeWriter extends PrintWriter {
  /** Begins a command of GitHub Actions, at the start of a line or after white space. */
  private static final String LINE_MARKER = "::";

  /** Markers that begin a GitHub, Azure, TeamCity or GitLab command anywhere in a line. */
  private static final List<String> MARKERS =
      List.of("##[", "##vso[", "##teamcity[", "section_start:", "section_end:");

  /** More than the length of any marker. */
  private static final int TAIL_LENGTH = 32;

  private final PrintWriter target;

  /**
   * The end of the current line in lower case, since a marker may be written in pieces. It has no
   * indentation and only printable ASCII, since runners skip invisible characters.
   */
  private final StringBuilder lineTail = new StringBuilder();

  private CiSafeWriter(PrintWriter target) {
    super(target, true);
    this.target = target;
  }

  static CiSafeWriter wrap(PrintWriter target) {
    return target instanceof CiSafeWriter safe ? safe : new CiSafeWriter(target);
  }

  /** Prints a GitHub Actions command; only its leading marker stays unescaped. */
  void printCommand(String command) {
    synchronized (target) {
      target.write(command, 0, LINE_MARKER.length());
      println(command.substring(LINE_MARKER.length()));
    }
  }

  @Override
  public void write(int character) {
    write(String.valueOf((char) character));
  }

  @Override
  public void write(char[] text, int offset, int length) {
    write(new String(text, offset, length));
  }

  @Override
  public void write(String text, int offset, int length) {
    synchronized (target) {
      int pendingStart = offset;
      for (int at = offset; at < offset + length; at++) {
        if (appendAndMatch(text.charAt(at))) {
          target.write(text, pendingStart, at - pendingStart);
          target.write(String.format(Locale.ROOT, "\\u%04x", (int) text.charAt(at)));
          pendingStart = at + 1;
        }
      }
      target.write(text, pendingStart, offset + length - pendingStart);
    }
  }

  /** Ends the line; the inherited method would bypass {@link #write(String, int, int)}. */
  @Override
  public void println() {
    write(System.lineSeparator());
    flush();
  }

  /** Adds a character to the current line, and returns whether a marker ends with it. */
  private boolean appendAndMatch(char next) {
    if (next == '\n' || next == '\r') {
      lineTail.setLength(0);
      return false;
    }
    if (next < ' ' || next > '~' || (next == ' ' && lineTail.isEmpty())) {
      return false;
    }
    if (lineTail.length() == 2 * TAIL_LENGTH) {
      lineTail.delete(0, TAIL_LENGTH);
    }
    lineTail.append(Character.toLowerCase(next));
    return (next == ':' || next == '[') && endsWithMarker();
  }

  private boolean endsWithMarker() {
    for (String marker : MARKERS) {
      if (lineTail.indexOf(marker, lineTail.length() - marker.length()) >= 0) {
        return true;
      }
    }
    return LINE_MARKER.contentEquals(lineTail);
  }
}
