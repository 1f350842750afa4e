package minos.history.read.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import minos.history.Op;
import minos.history.Values;

/**
 * Reads the most common values directly from bytes: ASCII strings without escapes, and integers of
 * up to 18 digits. For anything else {@link #plain} becomes false, and a slower parser has to read
 * the op again.
 */
public final class FastScanner {
  /** The result for a value that could not be read; {@link #plain} is false then. */
  public static final int NOT_PLAIN = -1;

  /** How deep lists may be nested: a transaction has steps, and a step may have read a list. */
  public static final int DEPTH_MAX = 4;

  /** A bit for each standard field of an event. */
  public static final int INDEX = 1;

  public static final int TIME = 2;
  public static final int PROCESS = 4;
  public static final int TYPE = 8;
  public static final int F = 16;
  public static final int KEY = 32;
  public static final int VALUE = 64;
  public static final int REQUIRED = PROCESS | TYPE | F;

  private static final int DIGITS_MAX = 18;
  private static final int INITIAL_CAPACITY = 64;

  /** The result of parsing an op. */
  public enum Outcome {
    ADDED,
    /** The op has another form and was not read. */
    NOT_PLAIN,
    /** The op was read, but contradicts earlier ones. */
    OUT_OF_PLACE
  }

  final Values values;
  private final StringCache stringCache;
  public byte[] bytes = {};
  public int at;
  public int end;
  public boolean plain;

  /** A stack of the elements of the lists being read; the innermost list is on top. */
  private int[] elements = new int[INITIAL_CAPACITY];

  private int elementCount;

  public FastScanner(Values values) {
    this.values = values;
    this.stringCache = new StringCache(values);
  }

  public void reset(byte[] from, int first, int last) {
    bytes = from;
    at = first;
    end = last;
    plain = true;
    elementCount = 0;
  }

  /** Whether the next byte is the expected one. */
  public boolean nextIs(char expected) {
    return at < end && bytes[at] == expected;
  }

  public void expect(char expected) {
    plain &= nextIs(expected);
    at++;
  }

  public void skipBlanks() {
    while (nextIs(' ')) {
      at++;
    }
  }

  /** Reads a word if it comes next. */
  public boolean tryConsume(String word) {
    int length = word.length();
    if (at + length > end) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (bytes[at + i] != word.charAt(i)) {
        return false;
      }
    }
    at += length;
    return true;
  }

  /** Reads the name of a standard field; returns its bit, or 0 if no such name comes next. */
  public int fieldName() {
    if (at + 2 >= end) {
      return 0;
    }
    return switch (bytes[at]) {
      case 'i' -> tryConsumeField("index", INDEX);
      case 't' ->
          bytes[at + 1] == 'i' ? tryConsumeField("time", TIME) : tryConsumeField("type", TYPE);
      case 'p' -> tryConsumeField("process", PROCESS);
      case 'f' -> tryConsumeField("f", F);
      case 'k' -> tryConsumeField("key", KEY);
      case 'v' -> tryConsumeField("value", VALUE);
      default -> 0;
    };
  }

  private int tryConsumeField(String name, int bit) {
    return tryConsume(name) ? bit : 0;
  }

  /** Reads the word for the type of an event. */
  public Op.Type type() {
    if (tryConsume("invoke")) {
      return Op.Type.INVOKE;
    } else if (tryConsume("ok")) {
      return Op.Type.OK;
    } else if (tryConsume("info")) {
      return Op.Type.INFO;
    }
    plain &= tryConsume("fail");
    return Op.Type.FAIL;
  }

  public int literal(String word, int value) {
    plain &= tryConsume(word);
    return value;
  }

  public long readUnsigned() {
    int begin = at;
    int next = at;
    long number = 0;
    while (next < end && bytes[next] >= '0' && bytes[next] <= '9') {
      number = 10 * number + (bytes[next++] - '0');
    }
    at = next;
    int digits = next - begin;
    plain &= digits > 0 && digits <= DIGITS_MAX && (digits == 1 || bytes[begin] != '0');
    return number;
  }

  /** Reads an integer, which may be negative, and returns its value id. */
  public int number() {
    if (!nextIs('-')) {
      return values.ofNumber(readUnsigned());
    }
    at++;
    long number = readUnsigned();
    plain &= number > 0;
    return values.ofNumber(-number);
  }

  /** Begins a list; returns what {@link #endList} needs. */
  public int beginList() {
    return elementCount;
  }

  /** Adds an element to the list that was begun last. */
  public void add(int element) {
    if (elementCount == elements.length) {
      elements = Arrays.copyOf(elements, 2 * elementCount);
    }
    elements[elementCount++] = element;
  }

  /** Ends the innermost list and returns its value id, if all of its elements were read. */
  public int endList(int begin) {
    int list = plain ? values.ofList(elements, begin, elementCount) : NOT_PLAIN;
    elementCount = begin;
    return list;
  }

  /** Reads a quoted string. */
  public int string() {
    expect('"');
    int begin = at;
    while (at < end && bytes[at] != '"') {
      plain &= bytes[at] >= ' ' && bytes[at] != '\\';
      at++;
    }
    int length = at - begin;
    expect('"');
    return internString(begin, length);
  }

  /** Returns the value id of the string in a range of bytes. */
  public int internString(int begin, int length) {
    return plain ? stringCache.of(bytes, begin, length) : NOT_PLAIN;
  }

  /** A cache from the bytes of strings to their value ids. */
  private static final class StringCache {
    private static final int CAPACITY = 1 << 10;

    private final Values values;
    private final byte[][] cachedBytes = new byte[CAPACITY][];
    private final int[] valueIds = new int[CAPACITY];

    StringCache(Values values) {
      this.values = values;
    }

    /**
     * Returns the value id of a string; remembers only the last string of each slot, to limit
     * memory.
     */
    int of(byte[] from, int begin, int length) {
      int hash = length;
      for (int i = begin; i < begin + length; i++) {
        hash = 31 * hash + from[i];
      }
      int slot = (hash ^ (hash >>> 10)) & (CAPACITY - 1);
      byte[] cached = cachedBytes[slot];
      if (cached != null && Arrays.equals(cached, 0, cached.length, from, begin, begin + length)) {
        return valueIds[slot];
      }
      cachedBytes[slot] = Arrays.copyOfRange(from, begin, begin + length);
      valueIds[slot] = values.of(new String(cachedBytes[slot], StandardCharsets.US_ASCII));
      return valueIds[slot];
    }
  }
}
