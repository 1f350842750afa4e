package minos.history.read.edn;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import minos.history.format.MalformedHistoryException;
import minos.history.read.text.InputLimits;
import minos.history.read.text.TextInput;

/**
 * Splits EDN into words and strings for {@link EdnReader}. It knows where each begins and ends, and
 * not what it means: that is for {@link EdnReader}.
 */
final class EdnTokenizer {
  private static final int END = TextInput.END;

  private final TextInput in;
  private final String name;
  private byte[] token = new byte[64];
  private int length;

  /**
   * @param name for messages
   */
  EdnTokenizer(TextInput in, String name) {
    this.in = in;
    this.name = name;
  }

  /** Creates an error with the current position. */
  MalformedHistoryException malformed(String what) {
    return new MalformedHistoryException(name, in.line(), in.column(), what);
  }

  static boolean isBlank(int c) {
    return c == ',' || c <= ' ';
  }

  /** Reads up to the next blank, bracket, quote or comment; may be empty. */
  String word() throws IOException, MalformedHistoryException {
    length = 0;
    for (int c = in.peek(); c != END && !isBlank(c) && "()[]{}\";".indexOf(c) < 0; c = in.peek()) {
      append(in.take());
    }
    return token();
  }

  /** Reads up to the closing angle bracket, or to the end of the line. */
  String angled() throws IOException, MalformedHistoryException {
    length = 0;
    int open = 0;
    do {
      int c = in.take();
      open += c == '<' ? 1 : c == '>' ? -1 : 0;
      append(c);
    } while (open > 0 && in.peek() != '\n' && in.peek() != END);
    return token();
  }

  /** Reads a quoted string. */
  String string() throws IOException, MalformedHistoryException {
    in.take();
    length = 0;
    StringBuilder before = new StringBuilder();
    for (int c = in.take(); c != '"'; c = in.take()) {
      if (c == END) {
        throw malformed("the file ends within a string");
      }
      if (c == '\\') {
        before.append(token()).append(escaped());
        length = 0;
      } else {
        append(c);
      }
    }
    return before.isEmpty() ? token() : before.append(token()).toString();
  }

  private void append(int c) throws MalformedHistoryException {
    if (length == InputLimits.BYTES_MAX) {
      throw malformed(InputLimits.exceeded("a word or text of more than 50 MB"));
    }
    if (length == token.length) {
      token = Arrays.copyOf(token, 2 * length);
    }
    token[length++] = (byte) c;
  }

  private String token() throws MalformedHistoryException {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(token, 0, length))
          .toString();
    } catch (CharacterCodingException e) {
      throw malformed("not UTF-8, expected text");
    }
  }

  private char escaped() throws IOException, MalformedHistoryException {
    int c = in.take();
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
          int digit = Character.digit(in.take(), 16);
          if (digit < 0) {
            throw malformed("expected four hexadecimal digits after \\u");
          }
          code = 16 * code + digit;
        }
        yield (char) code;
      }
      default -> throw malformed("unknown escape \\" + (c == END ? "" : (char) c));
    };
  }
}
