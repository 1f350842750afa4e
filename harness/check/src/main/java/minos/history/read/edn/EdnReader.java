package minos.history.read.edn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.history.JsonValueNormalizer;
import minos.history.format.MalformedHistoryException;
import minos.history.read.text.InputLimits;
import minos.history.read.text.TextExcerpt;
import minos.history.read.text.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN (extensible data notation) form by form; evaluates nothing.
 *
 * <p>A form becomes null, Boolean, a number, String, {@link Word}, List (also for a set) or Map.
 * Tags are ignored. Other forms become {@link UnsupportedForm}: ratios, infinities, and objects
 * that Clojure can print but not read. Such forms occur in fields that no checker needs.
 */
public final class EdnReader {
  static final char NO_BRACKET = 0;

  private static final int DEPTH_MAX = 500;
  private static final int END = TextInput.END;

  /** What error messages call a token. */
  private static final String TOKEN_KIND = "a word or text";

  private final TextInput in;
  private int depth;

  /** A keyword or symbol, without its leading colon. */
  public record Word(String name) {}

  /**
   * A form that a history cannot represent.
   *
   * @param problem the reason, for an error message
   */
  public record UnsupportedForm(String text, long line, long column, String problem) {
    @Override
    public String toString() {
      return text;
    }
  }

  public EdnReader(TextInput in) {
    this.in = in;
  }

  /** Skips to the next value or closing bracket; returns false at the end. */
  public boolean skipToNextForm() throws IOException, MalformedHistoryException {
    return skipAndPeek() != END;
  }

  /**
   * Consumes {@code [} or {@code (} and returns the matching closing bracket; {@link #NO_BRACKET}
   * if neither comes next.
   */
  char tryOpenSequence() throws IOException, MalformedHistoryException {
    int first = skipAndPeek();
    if (first != '[' && first != '(') {
      return NO_BRACKET;
    }
    in.read();
    return first == '[' ? ']' : ')';
  }

  /** Reads the closing bracket, if it comes next. */
  boolean tryClose(char close) throws IOException, MalformedHistoryException {
    int first = skipAndPeek();
    if (first == END) {
      throw in.malformed("the file ends, expected " + close);
    }
    if (first == close) {
      in.read();
      return true;
    }
    return false;
  }

  /** Resets the nesting depth of brackets, after an error. */
  void resetDepth() {
    depth = 0;
  }

  public @Nullable Object readForm() throws IOException, MalformedHistoryException {
    int first = skipAndPeek();
    return switch (first) {
      case '[' -> readSequence(']');
      case '(' -> readSequence(')');
      case '{' -> readMap();
      case '"' -> readString();
      case '#' -> readHashForm();
      case END -> throw in.malformed("the file ends, expected a value");
      case ']', ')', '}' -> throw in.malformed("found " + (char) first + ", expected a value");
      default -> readAtom();
    };
  }

  private List<@Nullable Object> readSequence(char close)
      throws IOException, MalformedHistoryException {
    increaseDepth();
    in.read();
    List<@Nullable Object> list = new ArrayList<>();
    while (!tryClose(close)) {
      list.add(readForm());
    }
    depth--;
    return list;
  }

  private Map<Object, @Nullable Object> readMap() throws IOException, MalformedHistoryException {
    increaseDepth();
    in.read();
    Map<Object, @Nullable Object> map = new LinkedHashMap<>();
    while (!tryClose('}')) {
      Object key = readForm();
      if (key == null) {
        key = new Word("nil"); // a store may return nil as a key, such as an account id
      }
      if (map.containsKey(key)) {
        throw in.malformed("key " + formatKey(key) + " occurs twice");
      }
      if (skipAndPeek() == '}') {
        throw in.malformed("key " + formatKey(key) + " has no value");
      }
      map.put(key, readForm());
    }
    depth--;
    return map;
  }

  private static String formatKey(Object key) {
    return key instanceof Word word ? ":" + word.name() : key.toString();
  }

  private void increaseDepth() throws MalformedHistoryException {
    if (++depth > DEPTH_MAX) {
      throw in.limitExceeded("more than " + DEPTH_MAX + " nested brackets");
    }
  }

  /** Reads a form that starts with {@code #}: a set, a tagged value, or an unreadable object. */
  private @Nullable Object readHashForm() throws IOException, MalformedHistoryException {
    long line = in.line();
    long column = in.column();
    in.read();
    if (in.peek() == '{') {
      return readSequence('}');
    }
    if (in.peek() == '<') {
      return new UnsupportedForm(
          "#" + readAngleBracketed(), line, column, "an object that cannot be read");
    }
    if (in.peek() == '#') { // ##Inf, ##-Inf or ##NaN
      String word = "#" + readWord();
      return new UnsupportedForm(word, line, column, word + " is not a valid number");
    }
    if (!Character.isLetter(in.peek())) {
      throw in.malformed("found # without a tag or set, expected a value");
    }
    increaseDepth();
    boolean isObject = readWord().equals("object");
    Object tagged = readForm();
    depth--;
    // Clojure prints a Java object as #object[class hex-address string]. The address is not a valid
    // EDN number, so it is kept as a string.
    if (isObject
        && tagged instanceof List<?> parts
        && parts.size() == 3
        && parts.get(1) instanceof UnsupportedForm address) {
      return Arrays.asList(parts.getFirst(), address.text(), parts.getLast());
    }
    return tagged;
  }

  private @Nullable Object readAtom() throws IOException, MalformedHistoryException {
    long beginLine = in.line();
    long beginColumn = in.column();
    if (in.peek() == '\\') {
      in.read();
      return parseCharacter(readWord());
    }
    String text = readWord();
    char first = text.charAt(0);
    if (first == ':') {
      if (text.length() == 1) {
        throw in.malformed("a colon without a keyword");
      }
      return new Word(text.substring(1));
    }
    boolean signed = (first == '-' || first == '+') && text.length() > 1;
    if (isDigit(first) || (signed && isDigit(text.charAt(1)))) {
      try {
        // N marks a BigInteger, and M a BigDecimal.
        boolean hasSuffix = text.endsWith("N") || text.endsWith("M");
        return JsonValueNormalizer.parseNumber(
            text.substring(0, text.length() - (hasSuffix ? 1 : 0)));
      } catch (NumberFormatException e) {
        return new UnsupportedForm(
            text, beginLine, beginColumn, TextExcerpt.of(text) + " is not a valid number");
      } catch (IllegalArgumentException e) {
        throw in.limitExceeded(JsonValueNormalizer.TOO_MANY_DIGITS);
      }
    }
    return switch (text) {
      case "nil" -> null;
      case "true" -> true;
      case "false" -> false;
      // As a symbol it would be the text "null", which nobody has written.
      case "null" ->
          new UnsupportedForm(text, beginLine, beginColumn, "EDN has no null; write nil");
      default -> new Word(text);
    };
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private String parseCharacter(String word) throws MalformedHistoryException {
    return switch (word) {
      case "newline" -> "\n";
      case "space" -> " ";
      case "tab" -> "\t";
      case "return" -> "\r";
      default -> {
        if (word.length() != 1) {
          throw in.malformed("unknown character " + word);
        }
        yield word;
      }
    };
  }

  private void discardForm() throws IOException, MalformedHistoryException {
    increaseDepth();
    readForm();
    depth--;
  }

  /**
   * Skips blanks, comments, {@code ^metadata} and {@code #_discarded} forms, and returns the next
   * character.
   */
  private int skipAndPeek() throws IOException, MalformedHistoryException {
    while (true) {
      int c = in.peek();
      if (c == ';') {
        while (in.peek() != '\n' && in.peek() != END) {
          in.read();
        }
      } else if (c == '#' && in.peekSecond() == '_') {
        in.read();
        in.read();
        discardForm();
      } else if (c == '^') {
        in.read();
        discardForm();
      } else if (c != END && isBlank(c)) {
        in.read();
      } else if (!in.skipByteOrderMark()) {
        return c;
      }
    }
  }

  private static boolean isBlank(int c) {
    return c == ',' || c <= ' ';
  }

  /** Reads up to the next blank, bracket, quote or comment; may be empty. */
  private String readWord() throws IOException, MalformedHistoryException {
    in.beginToken();
    for (int c = in.peek(); c != END && !isBlank(c) && "()[]{}\";".indexOf(c) < 0; c = in.peek()) {
      in.appendToToken(in.read(), TOKEN_KIND);
    }
    return in.token();
  }

  /** Reads up to the closing angle bracket, or to the end of the line. */
  private String readAngleBracketed() throws IOException, MalformedHistoryException {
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
  private String readString() throws IOException, MalformedHistoryException {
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
