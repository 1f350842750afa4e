package minos.history.read.edn;

import java.io.IOException;
import minos.history.Op;
import minos.history.Values;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;
import minos.history.read.text.TextInput;
import minos.history.read.text.Token;

/**
 * The fast path for common EDN ops: no extra fields, and only numbers, strings and lists as values.
 * {@link EdnHistoryReader} handles all other ops: anything unusual clears {@link
 * FastScanner#canParseFast}.
 */
final class FastEdnParser {
  private static final Token MINUS_ONE = new Token("-1");

  private final HistoryAssembler assembler;
  private final FastScanner scanner;

  /** The fields of the current op, one bit each. */
  private int seenFields;

  private final Values values;
  private final EdnValueConverter converter;

  /** The number of keywords in the values of the current op. */
  private long keywordCount;

  FastEdnParser(HistoryAssembler assembler, EdnValueConverter converter) {
    this.assembler = assembler;
    this.scanner = new FastScanner(assembler.values());
    this.values = assembler.values();
    this.converter = converter;
  }

  /** Whether the last op has a key. */
  boolean hasKey() {
    return (seenFields & FastScanner.KEY) != 0;
  }

  /** Parses an op; consumes nothing if the slow parser is needed. */
  Outcome parse(TextInput in) throws IOException {
    in.exposeBufferTo(scanner);
    keywordCount = 0;
    Outcome outcome = parseFields();
    if (outcome != Outcome.NEEDS_SLOW_PARSER) {
      converter.keywordCount += keywordCount;
      in.advanceTo(scanner.position);
    }

    return outcome;
  }

  private Outcome parseFields() {
    long index = assembler.numbering().nextIndex();
    long time = EventNumbering.NO_TIME;
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    seenFields = 0;
    scanner.expect('{');
    skipBlanks();
    while (scanner.canParseFast && !scanner.nextIs('}')) {
      int field = readFieldName();
      boolean isDuplicate = (seenFields & field) != 0;
      scanner.canParseFast &= !isDuplicate;
      seenFields |= field;
      switch (field) {
        case FastScanner.INDEX ->
            index = trySkipMinusOne() ? assembler.numbering().nextIndex() : readUnsigned();
        case FastScanner.TIME -> time = trySkipMinusOne() ? EventNumbering.NO_TIME : readUnsigned();
        case FastScanner.PROCESS -> process = readUnsigned();
        case FastScanner.TYPE -> type = readType();
        case FastScanner.F -> f = readKeywordId();
        case FastScanner.KEY -> key = readValue(FastScanner.DEPTH_MAX);
        case FastScanner.VALUE -> value = readValue(FastScanner.DEPTH_MAX);
        default -> scanner.canParseFast = false;
      }
      skipBlanks();
    }
    scanner.expect('}');
    boolean hasRequiredFields =
        (seenFields & FastScanner.REQUIRED_FIELDS) == FastScanner.REQUIRED_FIELDS;
    if (!scanner.canParseFast || !hasRequiredFields || process > Integer.MAX_VALUE) {
      return Outcome.NEEDS_SLOW_PARSER;
    }
    return assembler.add(
        index,
        assembler.numbering().clampTime(time),
        (int) process,
        type,
        f,
        key,
        value,
        /* extra= */ Values.NIL);
  }

  /**
   * Reads a field's name and the blanks after it; returns the field's bit, or 0 if it is unknown.
   */
  private int readFieldName() {
    scanner.expect(':');
    int field = scanner.readFieldBit();
    boolean nameEndsHere =
        scanner.position < scanner.end && isBlank(scanner.bytes[scanner.position]);
    scanner.canParseFast &= nameEndsHere;
    skipBlanks();
    return field;
  }

  /** Skips -1, Jepsen's marker for a missing index or time. */
  private boolean trySkipMinusOne() {
    boolean skipped = scanner.tryConsume(MINUS_ONE);
    if (skipped) {
      requireDelimiter();
    }
    return skipped;
  }

  private long readUnsigned() {
    long number = scanner.readUnsigned();
    requireDelimiter();
    return number;
  }

  private void skipBlanks() {
    int at = scanner.position;
    while (at < scanner.end && isBlank(scanner.bytes[at])) {
      at++;
    }
    scanner.position = at;
  }

  private static boolean isBlank(byte c) {
    return c <= ',' && (c == ' ' || c == ',' || c == '\n' || c == '\r' || c == '\t');
  }

  private static boolean isDelimiter(byte c) {
    return isBlank(c) || c == '}' || c == ']';
  }

  /** Requires a delimiter after a number or word. */
  private void requireDelimiter() {
    scanner.canParseFast &=
        scanner.position < scanner.end && isDelimiter(scanner.bytes[scanner.position]);
  }

  private Op.Type readType() {
    scanner.expect(':');
    Op.Type type = scanner.readType();
    requireDelimiter();
    return type;
  }

  /** Reads a keyword as a value id. */
  private int readKeywordId() {
    scanner.expect(':');
    int start = scanner.position;
    while (scanner.position < scanner.end && isKeywordChar(scanner.bytes[scanner.position])) {
      scanner.position++;
    }
    scanner.canParseFast &= scanner.position > start;
    requireDelimiter();
    return scanner.internString(start, scanner.position - start);
  }

  private static boolean isKeywordChar(byte c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  }

  /** Reads a value in which lists may be nested {@code depthLeft} deep, and returns its id. */
  private int readValue(int depthLeft) {
    if (scanner.position >= scanner.end) {
      scanner.canParseFast = false;
      return FastScanner.NEEDS_SLOW_PARSER;
    }
    return switch (scanner.bytes[scanner.position]) {
      case '"' -> readString();
      case '[' -> readList(depthLeft);
      case ':' -> readKeyword(depthLeft);
      case 'n' -> checkDelimited(scanner.readLiteral(FastScanner.NIL, Values.NIL));
      case 't' -> checkDelimited(scanner.readLiteral(FastScanner.TRUE, values.of(true)));
      case 'f' -> checkDelimited(scanner.readLiteral(FastScanner.FALSE, values.of(false)));
      default -> checkDelimited(scanner.readNumber());
    };
  }

  private int checkDelimited(int value) {
    requireDelimiter();
    return value;
  }

  private int readString() {
    int valueId = scanner.readString();
    scanner.canParseFast &=
        valueId >= 0 && converter.recordAndCheckUnambiguous(valueId, /* isKeyword= */ false);
    return valueId;
  }

  /**
   * Reads a keyword within a list. A top-level keyword is left to the slow parser, since it may be
   * an operation's error.
   */
  private int readKeyword(int depthLeft) {
    boolean isInList = depthLeft < FastScanner.DEPTH_MAX;
    scanner.canParseFast &= isInList;
    int valueId = readKeywordId();
    scanner.canParseFast &=
        valueId >= 0 && converter.recordAndCheckUnambiguous(valueId, /* isKeyword= */ true);
    keywordCount++;
    return valueId;
  }

  private int readList(int depthLeft) {
    scanner.canParseFast &= depthLeft > 0;
    scanner.expect('[');
    skipBlanks();
    int start = scanner.beginList();
    while (scanner.canParseFast && !scanner.nextIs(']')) {
      scanner.addElement(readValue(depthLeft - 1));
      skipBlanks();
    }
    scanner.expect(']');
    return scanner.endList(start);
  }
}
