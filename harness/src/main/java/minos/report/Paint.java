package minos.report;

import java.util.Locale;
import minos.check.Validity;

/** Whether terminal output is coloured. */
public enum Paint {
  NONE,
  ANSI;

  public String verdict(Validity validity, String text) {
    return switch (validity) {
      case VALID -> in("1;32", text);
      case UNKNOWN -> in("1;33", text);
      case INVALID -> in("1;31", text);
    };
  }

  public String refused(String text) {
    return in("31", text);
  }

  public String quiet(String text) {
    return in("2", text);
  }

  private String in(String code, String text) {
    return switch (this) {
      case NONE -> text;
      case ANSI -> "\u001b[" + code + "m" + text + "\u001b[0m";
    };
  }

  /**
   * Replaces control characters by codes such as {@code \\u001b}, so that text from outside cannot
   * control the terminal; newlines and tabs become blanks.
   */
  public static String harmless(String text) {
    if (text.chars().noneMatch(Paint::controls)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' || c == '\r' || c == '\t') {
        shown.append(' ');
      } else if (controls(c)) {
        shown.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        shown.append(c);
      }
    }
    return shown.toString();
  }

  private static boolean controls(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }
}
