package minos.history.read.edn;

import minos.history.Op;
import minos.history.Values;
import minos.history.read.text.FastScanner;

/** Reads the common values of EDN: numbers, strings, lists, and keywords in lists or as names. */
public final class FastEdnValues {
  private final Values values;
  private final EdnNameConflicts spellings;
  private final FastScanner in;

  /**
   * Whether the bytes are a whole line, so that a value may end where they end; otherwise more
   * bytes may follow.
   */
  private final boolean isLine;

  /** The number of keywords that were read as values. */
  public long words;

  public FastEdnValues(Values values, EdnNameConflicts spellings, FastScanner in, boolean isLine) {
    this.values = values;
    this.spellings = spellings;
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

  public Op.Type type() {
    Op.Type type =
        in.taken(":invoke")
            ? Op.Type.INVOKE
            : in.taken(":ok") ? Op.Type.OK : in.taken(":info") ? Op.Type.INFO : Op.Type.FAIL;
    in.plain &= type != Op.Type.FAIL || in.taken(":fail");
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
    in.plain &= text >= 0 && spellings.objection(text, false).isEmpty();
    return text;
  }

  /** Reads a keyword within a list; alone, it may be the error of an operation. */
  private int keyword(int depth) {
    in.plain &= depth < FastScanner.DEPTH_MAX;
    int text = word();
    in.plain &= text >= 0 && spellings.objection(text, true).isEmpty();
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
