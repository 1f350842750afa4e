package minos.history.read.edn;

import java.io.IOException;
import minos.history.format.MalformedHistoryException;
import minos.history.read.text.InputLimits;
import minos.history.read.text.TextInput;

/** Splits EDN into words and strings, which {@link EdnReader} interprets. */
record EdnTokenizer(TextInput in) {
  /** What error messages call a token. */
  private static final String TOKEN_KIND = "a word or text";

  private static final int END = TextInput.END;

  static boolean isBlank(int c) {
    return c == ',' || c <= ' ';
  }

  /** Reads up to the next blank, bracket, quote or comment; may be empty. */
  String readWord() throws IOException, MalformedHistoryException {
    in.beginToken();
    for (int c = in.peek(); c != END && !isBlank(c) && "()[]{}\";".indexOf(c) < 0; c = in.peek()) {
      in.appendToToken(in.read(), TOKEN_KIND);
    }
    return in.token();
  }

  /** Reads up to the closing angle bracket, or to the end of the line. */
  String readAngleBracketed() throws IOException, MalformedHistoryException {
    in.beginToken();
    int depth = 0;
    do {
      int c = in.read();
      if (c == '<') {
        depth++;
      } else if (c == '>') {
        depth--;
      }
      in.appendToToken(c, TOKEN_KIND);
    } while (depth > 0 && in.peek() != '\n' && in.peek() != END);
    return in.token();
  }

  /** Reads a quoted string. */
  String readString() throws IOException, MalformedHistoryException {
    in.read(); // the opening quote
    in.beginToken();
    StringBuilder upToLastEscape = new StringBuilder();
    for (int c = in.read(); c != '"'; c = in.read()) {
      if (c == END) {
        throw in.malformed("the file ends within a string");
      }
      if (c == '\\') {
        upToLastEscape.append(in.token()).append(readEscape());
        if (upToLastEscape.length() > InputLimits.BYTES_MAX) {
          throw in.limitExceeded(TOKEN_KIND + " of more than 50 MB");
        }
        in.beginToken();
      } else {
        in.appendToToken(c, TOKEN_KIND);
      }
    }
    return upToLastEscape.isEmpty() ? in.token() : upToLastEscape.append(in.token()).toString();
  }

  private char readEscape() throws IOException, MalformedHistoryException {
    int c = in.read();
    return switch (c) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case '"', '\\', '/' -> (char) c;
      case 'u' -> {
        int code = 0;
        for (int i = 0; i < 4; i++) {
          int digit = Character.digit(in.read(), 16);
          if (digit < 0) {
            throw in.malformed("expected four hexadecimal digits after \\u");
          }
          code = 16 * code + digit;
        }
        yield (char) code;
      }
      default -> throw in.malformed("unknown escape \\" + (c == END ? "" : (char) c));
    };
  }
}
