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
  private long words;

  public FastEdnValues(Values values, EdnValueConverter converter, FastScanner in, boolean isLine) {
    this.values = values;
    this.converter = converter;
    this.in = in;
    this.isLine = isLine;
  }

  public void blanks() {
    while (in.at < in.end && isBlank(in.bytes[in.at])) {
      in.at++;
    }
  }

  static boolean isBlank(byte c) {
    return c == ' ' || c == ',' || c == '\n' || c == '\r' || c == '\t';
  }

  /** Requires a delimiter after a number or word. */
  public void ends() {
    in.plain &=
        in.at < in.end
            ? isBlank(in.bytes[in.at]) || in.bytes[in.at] == '}' || in.bytes[in.at] == ']'
            : isLine;
  }

  /** Ends an op; counts its keywords, unless a slower parser has to read it again. */
  public Outcome end(Outcome outcome) {
    converter.words += outcome == Outcome.NOT_PLAIN ? 0 : words;
    words = 0;
    return outcome;
  }

  public Op.Type type() {
    in.take(':');
    Op.Type type = in.type();
    ends();
    return type;
  }

  /** Reads a keyword. */
  public int word() {
    in.take(':');
    int begin = in.at;
    while (in.at < in.end && isOfWord(in.bytes[in.at])) {
      in.at++;
    }
    in.plain &= in.at > begin;
    ends();
    return in.text(begin, in.at - begin);
  }

  private static boolean isOfWord(byte c) {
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
      case 'n' -> ended(in.literal("nil", Values.NIL));
      case 't' -> ended(in.literal("true", values.of(true)));
      case 'f' -> ended(in.literal("false", values.of(false)));
      default -> ended(in.number());
    };
  }

  private int ended(int value) {
    ends();
    return value;
  }

  private int string() {
    int text = in.string();
    in.plain &= text >= 0 && converter.isUnambiguous(text, false);
    return text;
  }

  /** Reads a keyword within a list; alone, it may be the error of an operation. */
  private int keyword(int depth) {
    in.plain &= depth < FastScanner.DEPTH_MAX;
    int text = word();
    in.plain &= text >= 0 && converter.isUnambiguous(text, true);
    words++;
    return text;
  }

  private int list(int depth) {
    in.plain &= depth > 0;
    in.take('[');
    blanks();
    int begin = in.beginList();
    while (in.plain && !in.is(']')) {
      in.add(value(depth - 1));
      blanks();
    }
    in.take(']');
    return in.endList(begin);
  }
}
