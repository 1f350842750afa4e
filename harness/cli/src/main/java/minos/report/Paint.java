package minos.report;

import java.util.Locale;
import minos.check.Validity;

/** Styles terminal output, with or without colour. */
public enum Paint {
  NONE,
  ANSI;

  private static final String BOLD_GREEN = "1;32";
  private static final String BOLD_YELLOW = "1;33";
  private static final String BOLD_RED = "1;31";
  private static final String RED = "31";
  private static final String DIM = "2";

  public String verdict(Validity validity, String text) {
    return switch (validity) {
      case VALID -> styled(BOLD_GREEN, text);
      case UNKNOWN -> styled(BOLD_YELLOW, text);
      case INVALID -> styled(BOLD_RED, text);
    };
  }

  /** Highlights the operation that the model does not allow. */
  public String refused(String text) {
    return styled(RED, text);
  }

  /** Dims the text. */
  public String quiet(String text) {
    return styled(DIM, text);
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
