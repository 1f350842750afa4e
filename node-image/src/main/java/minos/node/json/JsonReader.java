package minos.node.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses JSON (RFC 8259) strictly: no comments, trailing commas, duplicate keys or text after the
 * value. Errors include line and column.
 */
public final class JsonReader {
  /** Maximum nesting. */
  private static final int MAX_DEPTH = 32;

  /** Matches a number such as {@code -12.5e3}. */
  private static final String NUMBER_REGEX = "-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?";

  /** A value, and the line on which it begins. */
  public record Located(int line, Object value) {}

  private final String inputName;
  private final String text;
  private int position;

  private JsonReader(String inputName, String text) {
    this.inputName = inputName;
    this.text = text;
  }

  /**
   * Parses one JSON value.
   *
   * @param inputName the name of the input, for error messages
   * @return a map, list, string, boolean or {@link Literal}; it and all nested values are wrapped
   *     in {@link Located}
   * @throws IllegalArgumentException with the message {@code name:line:column: problem}
   */
  public static Located read(String inputName, String text) {
    JsonReader reader = new JsonReader(inputName, text);
    Located value = reader.readValue(/* depth= */ 0);
    reader.skipWhitespace();
    if (reader.position < text.length()) {
      throw reader.syntaxError("the end");
    }
    return value;
  }

  /** A number or null, exactly as written. */
  public record Literal(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  private Located readValue(int depth) {
    skipWhitespace();
    int line = line();
    if (depth > MAX_DEPTH) {
      throw syntaxError("at most " + MAX_DEPTH + " levels");
    }
    Object value =
        switch (peek()) {
          case '{' -> readObject(depth);
          case '[' -> readArray(depth);
          case '"' -> readString();
          default -> readLiteral();
        };
    return new Located(line, value);
  }

  private Map<String, Located> readObject(int depth) {
    Map<String, Located> members = new LinkedHashMap<>();
    for (boolean more = advanceToFirstElement('}'); more; more = advanceToNextElement('}')) {
      skipWhitespace();
      int start = position;
      String key = readString();
      skipWhitespace();
      expect(':');
      if (members.put(key, readValue(depth + 1)) != null) {
        position = start;
        throw new IllegalArgumentException(
            "%s:%d:%d: key \"%s\" occurs twice".formatted(inputName, line(), column(), key));
      }
    }
    return members;
  }

  private List<Located> readArray(int depth) {
    List<Located> elements = new ArrayList<>();
    for (boolean more = advanceToFirstElement(']'); more; more = advanceToNextElement(']')) {
      elements.add(readValue(depth + 1));
    }
    return elements;
  }

  /**
   * Consumes the opening bracket, and also the closing bracket if there are no elements. Returns
   * whether an element follows.
   */
  private boolean advanceToFirstElement(char end) {
    position++;
    skipWhitespace();
    boolean isEmpty = peek() == end;
    if (isEmpty) {
      position++;
    }
    return !isEmpty;
  }

  /** Consumes a comma or the end character, and returns whether it was a comma. */
  private boolean advanceToNextElement(char end) {
    skipWhitespace();
    char next = peek();
    if (next != ',' && next != end) {
      throw syntaxError("',' or '" + end + "'");
    }
    position++;
    return next == ',';
  }

  private Object readLiteral() {
    int start = position;
    while (Character.isLetterOrDigit(peek()) || "+-.".indexOf(peek()) >= 0) {
      position++;
    }
    String token = text.substring(start, position);
    if (token.equals("true") || token.equals("false")) {
      return token.equals("true");
    }
    if (token.equals("null") || token.matches(NUMBER_REGEX)) {
      return new Literal(token);
    }
    position = start;
    throw syntaxError("a value");
  }

  private String readString() {
    expect('"');
    StringBuilder string = new StringBuilder();
    while (peek() != '"') {
      char c = peek();
      if (c < 0x20) { // a control character, or the end of the input
        throw syntaxError("'\"' at the end of a string");
      }
      position++;
      string.append(c == '\\' ? readEscape() : c);
    }
    position++;
    return string.toString();
  }

  private char readEscape() {
    char c = peek();
    position++;
    return switch (c) {
      case '"', '\\', '/' -> c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> readHexChar();
      default -> {
        position--;
        throw syntaxError("one of \"\\/bfnrtu after the backslash");
      }
    };
  }

  private char readHexChar() {
    int end = Math.min(position + 4, text.length());
    String digits = text.substring(position, end);
    if (!digits.matches("[0-9a-fA-F]{4}")) {
      throw syntaxError("four hexadecimal digits");
    }
    position = end;
    return (char) Integer.parseInt(digits, 16);
  }

  private void expect(char c) {
    if (peek() != c) {
      throw syntaxError("'" + c + "'");
    }
    position++;
  }

  private void skipWhitespace() {
    while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
      position++;
    }
  }

  /** The next character, or NUL (never valid in JSON) at end of input. */
  private char peek() {
    return position < text.length() ? text.charAt(position) : 0;
  }

  private int line() {
    return 1 + (int) text.substring(0, position).chars().filter(c -> c == '\n').count();
  }

  private int column() {
    return position - text.lastIndexOf('\n', position - 1);
  }

  private IllegalArgumentException syntaxError(String expected) {
    String found =
        position < text.length() ? "found '" + peek() + "'" : "found the end of the text";
    return new IllegalArgumentException(
        "%s:%d:%d: expected %s, %s".formatted(inputName, line(), column(), expected, found));
  }
}
