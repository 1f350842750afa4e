package minos.report;

import java.util.Locale;
import minos.check.Validity;

/** Styles terminal output, with or without colour. */
public enum Paint {
  NONE,
  ANSI;

  public String verdict(Validity validity, String text) {
    return switch (validity) {
      case VALID -> styled("1;32", text);
      case UNKNOWN -> styled("1;33", text);
      case INVALID -> styled("1;31", text);
    };
  }

  public String refused(String text) {
    return styled("31", text);
  }

  public String quiet(String text) {
    return styled("2", text);
  }

  private String styled(String code, String text) {
    return switch (this) {
      case NONE -> text;
      case ANSI -> "\u001b[" + code + "m" + text + "\u001b[0m";
    };
  }

  /**
   * Replaces control characters with escapes such as {@code \\u001b}, so that untrusted text cannot
   * control the terminal; newlines and tabs become spaces.
   */
  public static String harmless(String text) {
    if (text.chars().noneMatch(Paint::isControl)) {
      return text;
    }
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' || c == '\r' || c == '\t') {
        escaped.append(' ');
      } else if (isControl(c)) {
        escaped.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  private static boolean isControl(int c) {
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
