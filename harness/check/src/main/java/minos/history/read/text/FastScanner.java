package minos.history.read.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import minos.history.Op;
import minos.history.Values;

/**
 * Reads the most common values directly from bytes: ASCII texts without escapes, and whole numbers
 * of up to 18 digits. For anything else {@link #plain} becomes false, and a slower parser has to
 * read the op again.
 */
public final class FastScanner {
  /** The result for a value that could not be read; {@link #plain} is false then. */
  public static final int NOT_PLAIN = -1;

  /** How deep lists may be nested: a transaction has steps, and a step may have read a list. */
  public static final int DEPTH_MAX = 4;

  /** A bit for each usual field of an event. */
  public static final int INDEX = 1;

  public static final int TIME = 2;
  public static final int PROCESS = 4;
  public static final int TYPE = 8;
  public static final int F = 16;
  public static final int KEY = 32;
  public static final int VALUE = 64;
  public static final int REQUIRED = PROCESS | TYPE | F;

  private static final int DIGITS_MAX = 18;
  private static final int ELEMENTS_MIN = 64;

  /** The result of parsing an op. */
  public enum Outcome {
    ADDED,
    /** The op has another form and was not read. */
    NOT_PLAIN,
    /** The op was read, but contradicts earlier ones. */
    OUT_OF_PLACE
  }

  final Values values;
  private final Texts texts;
  public byte[] bytes = {};
  public int at;
  public int end;
  public boolean plain;

  /** The elements of the lists that are being read: those of an inner list are the last ones. */
  private int[] elements = new int[ELEMENTS_MIN];

  private int size;

  public FastScanner(Values values) {
    this.values = values;
    this.texts = new Texts(values);
  }

  public void begin(byte[] from, int first, int last) {
    bytes = from;
    at = first;
    end = last;
    plain = true;
    size = 0;
  }

  /** Whether the next byte is the expected one. */
  public boolean is(char expected) {
    return at < end && bytes[at] == expected;
  }

  public void take(char expected) {
    plain &= is(expected);
    at++;
  }

  public void blanks() {
    while (is(' ')) {
      at++;
    }
  }

  /** Reads a word if it comes next. */
  public boolean taken(String word) {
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

  /** Reads the name of a usual field; returns its bit, or 0 if none comes next. */
  public int fieldName() {
    if (at + 2 >= end) {
      return 0;
    }
    return switch (bytes[at]) {
      case 'i' -> named("index", INDEX);
      case 't' -> bytes[at + 1] == 'i' ? named("time", TIME) : named("type", TYPE);
      case 'p' -> named("process", PROCESS);
      case 'f' -> named("f", F);
      case 'k' -> named("key", KEY);
      case 'v' -> named("value", VALUE);
      default -> 0;
    };
  }

  private int named(String name, int bit) {
    return taken(name) ? bit : 0;
  }

  /** Reads the word for the type of an event. */
  public Op.Type type() {
    if (taken("invoke")) {
      return Op.Type.INVOKE;
    } else if (taken("ok")) {
      return Op.Type.OK;
    } else if (taken("info")) {
      return Op.Type.INFO;
    }
    plain &= taken("fail");
    return Op.Type.FAIL;
  }

  public int literal(String word, int value) {
    plain &= taken(word);
    return value;
  }

  public long natural() {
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

  /** Reads a whole number, which may be negative. */
  public int number() {
    if (!is('-')) {
      return values.ofNumber(natural());
    }
    at++;
    long number = natural();
    plain &= number > 0;
    return values.ofNumber(-number);
  }

  /** Begins a list; returns what {@link #endList} needs. */
  public int beginList() {
    return size;
  }

  /** Adds an element to the list that was begun last. */
  public void add(int element) {
    if (size == elements.length) {
      elements = Arrays.copyOf(elements, 2 * size);
    }
    elements[size++] = element;
  }

  /** Returns the number of the list that was begun last, if all of its elements were read. */
  public int endList(int begin) {
    int list = plain ? values.ofList(elements, begin, size) : NOT_PLAIN;
    size = begin;
    return list;
  }

  /** Reads a quoted string. */
  public int string() {
    take('"');
    int begin = at;
    while (at < end && bytes[at] != '"') {
      plain &= bytes[at] >= ' ' && bytes[at] != '\\';
      at++;
    }
    int length = at - begin;
    take('"');
    return text(begin, length);
  }

  /** Returns the number of the string in a range of bytes. */
  public int text(int begin, int length) {
    return plain ? texts.of(bytes, begin, length) : NOT_PLAIN;
  }

  /** A cache of strings: maps their bytes to their numbers. */
  private static final class Texts {
    private static final int CAPACITY = 1 << 10;

    private final Values values;
    private final byte[][] known = new byte[CAPACITY][];
    private final int[] numbers = new int[CAPACITY];

    Texts(Values values) {
      this.values = values;
    }

    /**
     * Returns the number of a string; remembers only the last string of each slot, to limit memory.
     */
    int of(byte[] from, int begin, int length) {
      int hash = length;
      for (int i = begin; i < begin + length; i++) {
        hash = 31 * hash + from[i];
      }
      int slot = (hash ^ (hash >>> 10)) & (CAPACITY - 1);
      byte[] here = known[slot];
      if (here != null && Arrays.equals(here, 0, here.length, from, begin, begin + length)) {
        return numbers[slot];
      }
      known[slot] = Arrays.copyOfRange(from, begin, begin + length);
      numbers[slot] = values.of(new String(known[slot], StandardCharsets.US_ASCII));
      return numbers[slot];
    }
  }
}
