package minos.history.read.edn;

import minos.history.Op;
import minos.history.Values;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;

/** Reads the common values of EDN: numbers, strings, lists, and keywords in lists or as names. */
public final class FastEdnValues {
  private final Values values;
  private final EdnValueConverter converter;
  private final FastScanner in;

  /**
   * Whether the bytes are a whole line, so that a value may end where they end; otherwise more
   * bytes may follow.
   */
  private final boolean isLine;

  /** The number of keywords in the values of the current op. */
  private long keywordCount;

  public FastEdnValues(Values values, EdnValueConverter converter, FastScanner in, boolean isLine) {
    this.values = values;
    this.converter = converter;
    this.in = in;
    this.isLine = isLine;
  }

  public void skipBlanks() {
    while (in.at < in.end && isBlank(in.bytes[in.at])) {
      in.at++;
    }
  }

  static boolean isBlank(byte c) {
    return c == ' ' || c == ',' || c == '\n' || c == '\r' || c == '\t';
  }

  /** Requires a delimiter after a number or word. */
  public void requireDelimiter() {
    in.plain &=
        in.at < in.end
            ? isBlank(in.bytes[in.at]) || in.bytes[in.at] == '}' || in.bytes[in.at] == ']'
            : isLine;
  }

  /** Ends an op; counts its keywords, unless a slower parser has to read it again. */
  public Outcome finishOp(Outcome outcome) {
    converter.keywordCount += outcome == Outcome.NOT_PLAIN ? 0 : keywordCount;
    keywordCount = 0;
    return outcome;
  }

  public Op.Type type() {
    in.expect(':');
    Op.Type type = in.type();
    requireDelimiter();
    return type;
  }

  /** Reads a keyword. */
  public int word() {
    in.expect(':');
    int start = in.at;
    while (in.at < in.end && isKeywordChar(in.bytes[in.at])) {
      in.at++;
    }
    in.plain &= in.at > start;
    requireDelimiter();
    return in.internString(start, in.at - start);
  }

  private static boolean isKeywordChar(byte c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  }

  /** Reads a value; {@link FastScanner#NOT_PLAIN} if it is not one of the common ones. */
  public int value() {
    return value(FastScanner.DEPTH_MAX);
  }

  /**
   * @param depth how deep lists may be nested
   */
  private int value(int depth) {
    if (in.at >= in.end) {
      in.plain = false;
      return FastScanner.NOT_PLAIN;
    }
    return switch (in.bytes[in.at]) {
      case '"' -> string();
      case '[' -> list(depth);
      case ':' -> keyword(depth);
      case 'n' -> delimited(in.literal("nil", Values.NIL));
      case 't' -> delimited(in.literal("true", values.of(true)));
      case 'f' -> delimited(in.literal("false", values.of(false)));
      default -> delimited(in.number());
    };
  }

  private int delimited(int value) {
    requireDelimiter();
    return value;
  }

  private int string() {
    int text = in.string();
    in.plain &= text >= 0 && converter.recordOccurrence(text, false);
    return text;
  }

  /**
   * Reads a keyword within a list. A top-level keyword is left to the slow parser, since it may be
   * an operation's error.
   */
  private int keyword(int depth) {
    in.plain &= depth < FastScanner.DEPTH_MAX;
    int text = word();
    in.plain &= text >= 0 && converter.recordOccurrence(text, true);
    keywordCount++;
    return text;
  }

  private int list(int depth) {
    in.plain &= depth > 0;
    in.expect('[');
    skipBlanks();
    int start = in.beginList();
    while (in.plain && !in.nextIs(']')) {
      in.add(value(depth - 1));
      skipBlanks();
    }
    in.expect(']');
    return in.endList(start);
  }
}
