package minos.history.read.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.CsvSyntax;

/**
 * Reads "plain" values directly from bytes: ASCII strings without escapes, and integers of up to 18
 * digits. For anything else {@link #canParseFast} becomes false, and a slower parser has to read
 * the op again. A value id is the number that stands for a value in {@link Values}.
 */
public final class FastScanner {
  /** Returned for a value that needs the slow parser; {@link #canParseFast} is then false. */
  public static final int NEEDS_SLOW_PARSER = -1;

  /** The maximum list nesting: a transaction lists reads, and a read may return a list. */
  public static final int DEPTH_MAX = 4;

  // A bit for each standard field of an op.
  public static final int INDEX = 1;
  public static final int TIME = 2;
  public static final int PROCESS = 4;
  public static final int TYPE = 8;
  public static final int F = 16;
  public static final int KEY = 32;
  public static final int VALUE = 64;
  public static final int REQUIRED_FIELDS = PROCESS | TYPE | F;

  public static final Token NULL = new Token("null");
  public static final Token NIL = new Token("nil");
  public static final Token TRUE = new Token("true");
  public static final Token FALSE = new Token("false");

  /** In the order of their bits. */
  private static final Token[] FIELD_NAMES =
      CsvSyntax.COLUMNS.stream().map(Token::new).toArray(Token[]::new);

  private static final Op.Type[] TYPES = Op.Type.values();
  private static final Token[] TYPE_NAMES =
      Arrays.stream(TYPES).map(type -> new Token(type.label())).toArray(Token[]::new);

  private static final int DIGITS_MAX = 18;
  private static final int INITIAL_CAPACITY = 64;

  /** The result of parsing an op. */
  public enum Outcome {
    ADDED,
    /** The op needs the slow parser and was not read. */
    NEEDS_SLOW_PARSER,
    /** The op was read, but rejected, because it contradicts earlier ones. */
    REJECTED
  }

  final Values values;
  private final StringCache stringCache = new StringCache();
  public byte[] bytes = {};
  public int position;
  public int end;
  public boolean canParseFast;

  /** A stack of the elements of the lists being read; the innermost list is on top. */
  private int[] elements = new int[INITIAL_CAPACITY];

  private int elementCount;
  private int lastField;

  public FastScanner(Values values) {
    this.values = values;
  }

  public void reset(byte[] buffer, int start, int limit) {
    bytes = buffer;
    position = start;
    end = limit;
    canParseFast = true;
    elementCount = 0;
  }

  /** Whether the next byte is the expected one. */
  public boolean nextIs(char expected) {
    return position < end && bytes[position] == expected;
  }

  /** Consumes a byte; clears {@link #canParseFast} unless it is the expected one. */
  public void expect(char expected) {
    canParseFast &= nextIs(expected);
    position++;
  }

  public void skipBlanks() {
    while (nextIs(' ')) {
      position++;
    }
  }

  /** Reads a token if it comes next. */
  public boolean tryConsume(Token token) {
    boolean isNext = position + token.length <= end && token.isAt(bytes, position);
    position += isNext ? token.length : 0;
    return isNext;
  }

  /** Reads the name of a standard field; returns its bit, or 0 if no such name comes next. */
  public int readFieldBit() {
    // Fields usually come in the standard order, so begin after the last one.
    for (int tries = 0; tries < FIELD_NAMES.length; tries++) {
      lastField = lastField + 1 < FIELD_NAMES.length ? lastField + 1 : 0;
      if (tryConsume(FIELD_NAMES[lastField])) {
        return 1 << lastField;
      }
    }
    return 0;
  }

  /** Reads invoke, ok, info or fail. */
  public Op.Type readType() {
    for (int type = 0; type < TYPES.length; type++) {
      if (tryConsume(TYPE_NAMES[type])) {
        return TYPES[type];
      }
    }
    canParseFast = false;
    return Op.Type.FAIL;
  }

  /** Expects a word such as {@code true}, and returns the given id of its value. */
  public int readLiteral(Token word, int valueId) {
    canParseFast &= tryConsume(word);
    return valueId;
  }

  public long readUnsigned() {
    int start = position;
    int next = position;
    long number = 0;
    for (; next < end; next++) {
      char digit = (char) (bytes[next] - '0');
      if (digit > 9) {
        break;
      }
      number = 10 * number + digit;
    }
    position = next;
    int digits = next - start;
    boolean hasLeadingZero = digits > 1 && bytes[start] == '0';
    canParseFast &= digits > 0 && digits <= DIGITS_MAX && !hasLeadingZero;
    return number;
  }

  /** Reads an integer, which may be negative, and returns its value id. */
  public int readNumber() {
    if (!nextIs('-')) {
      return values.ofNumber(readUnsigned());
    }
    position++;
    long number = readUnsigned();
    canParseFast &= number > 0; // -0 is left to the slow parser
    return values.ofNumber(-number);
  }

  /** Begins a list; returns the {@code start} to pass to {@link #endList}. */
  public int beginList() {
    return elementCount;
  }

  /** Adds an element to the innermost list. */
  public void addElement(int element) {
    if (elementCount == elements.length) {
      elements = Arrays.copyOf(elements, 2 * elementCount);
    }
    elements[elementCount++] = element;
  }

  /** Ends the innermost list and returns its value id, or {@link #NEEDS_SLOW_PARSER}. */
  public int endList(int start) {
    int list = canParseFast ? values.ofList(elements, start, elementCount) : NEEDS_SLOW_PARSER;
    elementCount = start;
    return list;
  }

  /** Reads a quoted string as a value id. */
  public int readString() {
    expect('"');
    int start = position;
    int next = start;
    // Bytes outside ASCII are negative, so they end the loop, too.
    while (next < end && bytes[next] >= ' ' && bytes[next] != '"' && bytes[next] != '\\') {
      next++;
    }
    position = next;
    int length = position - start;
    expect('"');
    return internString(start, length);
  }

  /** Returns the value id of the string in a range of bytes. */
  public int internString(int start, int length) {
    return canParseFast ? stringCache.of(bytes, start, length) : NEEDS_SLOW_PARSER;
  }

  /** A cache from the bytes of strings to their value ids. */
  private final class StringCache {
    private static final int CAPACITY = 1 << 10;
    private static final int HASHED_BYTES = 16;

    private final byte[][] cachedBytes = new byte[CAPACITY][];
    private final int[] valueIds = new int[CAPACITY];

    /**
     * Returns a string's value id. A hash collision evicts the older entry, which bounds memory.
     */
    int of(byte[] buffer, int start, int length) {
      // Long strings, such as the reads of a string that grows, differ at their ends.
      int hash = length;
      for (int i = start + Math.max(0, length - HASHED_BYTES); i < start + length; i++) {
        hash = 31 * hash + buffer[i];
      }
      int slot = (hash ^ (hash >>> 10)) & (CAPACITY - 1);
      byte[] cached = cachedBytes[slot];
      if (cached != null
          && Arrays.equals(cached, 0, cached.length, buffer, start, start + length)) {
        return valueIds[slot];
      }
      cachedBytes[slot] = Arrays.copyOfRange(buffer, start, start + length);
      valueIds[slot] = values.of(new String(cachedBytes[slot], StandardCharsets.US_ASCII));
      return valueIds[slot];
    }
  }
}
