package minos.history.read.json;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;
import minos.history.read.text.Token;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for common JSON lines: no escapes or fractions, and at most one extra field.
 * Anything else clears {@link FastScanner#canParseFast}, which leaves the line to the slower {@link
 * JsonOpParser}. Values are returned as their ids in {@link Values}.
 */
final class FastJsonParser {
  /** The bit for any non-standard field; it follows the field bits of {@link FastScanner}. */
  private static final int EXTRA_FIELD = 128;

  private static final int NO_FIELD = 0;

  private final HistoryAssembler assembler;
  private final FastScanner scanner;

  /**
   * Caches maps with a single extra field: (name id, value id) packed into a long, to the map's
   * value id.
   */
  private final Map<Long, Integer> extraFieldMaps = new HashMap<>();

  /** A bit mask of the fields seen in any op so far. */
  private int seenFields;

  /** By the position of the field; a ninth one would repeat a field, which ends the line. */
  private final @Nullable Gap[] gaps = new Gap[9];

  /** The text between two values, and the field that it names. */
  private record Gap(Token text, int field) {}

  FastJsonParser(HistoryAssembler assembler) {
    this.assembler = assembler;
    this.scanner = new FastScanner(assembler.values());
  }

  boolean hasKeyField() {
    return (seenFields & FastScanner.KEY) != 0;
  }

  boolean hasValueField() {
    return (seenFields & FastScanner.VALUE) != 0;
  }

  Outcome parse(byte[] bytes, int from, int length) {
    int end = from + length;
    boolean endsWithCr = length > 0 && bytes[end - 1] == '\r';
    scanner.reset(bytes, from, endsWithCr ? end - 1 : end);
    return parseFields();
  }

  private Outcome parseFields() {
    // The defaults, for fields that the line omits.
    long index = assembler.numbering().nextIndex();
    long time = assembler.numbering().clampTime(EventNumbering.NO_TIME);
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    int extra = Values.NIL;
    int presentFields = 0;
    int count = 0;
    do {
      int field = readUpToValue(count++);
      boolean isDuplicate = (presentFields & field) != 0;
      scanner.canParseFast &= !isDuplicate;
      presentFields |= field;
      switch (field) {
        case FastScanner.INDEX -> index = scanner.readUnsigned();
        case FastScanner.TIME -> time = assembler.numbering().clampTime(scanner.readUnsigned());
        case FastScanner.PROCESS -> process = scanner.readUnsigned();
        case FastScanner.TYPE -> type = readType();
        case FastScanner.F -> f = readOperationName();
        case FastScanner.KEY -> key = readValue(FastScanner.DEPTH_MAX);
        case FastScanner.VALUE -> value = readValue(FastScanner.DEPTH_MAX);
        case EXTRA_FIELD -> extra = readExtraField();
        default -> scanner.canParseFast = false;
      }
    } while (scanner.canParseFast && !scanner.nextIs('}'));
    scanner.expect('}');
    boolean isComplete =
        scanner.position == scanner.end
            && (presentFields & FastScanner.REQUIRED_FIELDS) == FastScanner.REQUIRED_FIELDS;
    if (!scanner.canParseFast || !isComplete || process > Integer.MAX_VALUE) {
      Arrays.fill(gaps, null); // A known one may have matched only the beginning of a wider gap.
      return Outcome.NEEDS_SLOW_PARSER;
    }
    seenFields |= presentFields;
    return assembler.add(index, time, (int) process, type, f, key, value, extra);
  }

  /**
   * Reads what precedes a value, such as {@code ,"time":}, and returns the bit of its field. That
   * text is nearly always the same as in the line before.
   *
   * @param number how many fields the line had so far
   */
  private int readUpToValue(int number) {
    Gap known = gaps[number];
    if (known != null && scanner.tryConsume(known.text)) {
      return known.field;
    }
    int start = scanner.position;
    if (number == 0) {
      scanner.expect('{');
    } else {
      scanner.canParseFast &= tryComma();
    }
    int field = readFieldName();
    boolean isStandard = scanner.canParseFast && field != EXTRA_FIELD;
    if (isStandard && scanner.position - start <= Token.LENGTH_MAX) {
      gaps[number] = new Gap(new Token(scanner.bytes, start, scanner.position), field);
    }
    return field;
  }

  /** Reads a comma and the blanks after it, if it comes next. */
  private boolean tryComma() {
    if (!scanner.nextIs(',')) {
      return false;
    }
    scanner.position++;
    scanner.skipBlanks();
    return true;
  }

  private void expectColon() {
    scanner.expect(':');
    scanner.skipBlanks();
  }

  /**
   * Reads the name of a standard field and returns its bit. For any other name, consumes nothing
   * and returns {@link #EXTRA_FIELD}.
   */
  private int readFieldName() {
    if (!scanner.canParseFast) {
      return NO_FIELD;
    }
    int start = scanner.position;
    scanner.expect('"');
    int field = scanner.readFieldBit();
    scanner.expect('"');
    expectColon();
    if (scanner.canParseFast && field != NO_FIELD) {
      return field;
    }
    // Undo the failed attempt; readExtraField reads the name again.
    scanner.position = start;
    scanner.canParseFast = true;
    return EXTRA_FIELD;
  }

  /** Reads an extra field; returns the value id of a single-entry map. */
  private int readExtraField() {
    int name = scanner.readString();
    expectColon();
    int value = scanner.canParseFast ? readValue(/* depthLeft= */ 0) : Values.NIL;
    if (!scanner.canParseFast || value == Values.NIL) {
      scanner.canParseFast = false;
      return FastScanner.NEEDS_SLOW_PARSER;
    }
    int extra =
        extraFieldMaps.computeIfAbsent(
            ((long) name << 32) | value, unused -> internExtraField(name, value));
    scanner.canParseFast &= extra != FastScanner.NEEDS_SLOW_PARSER;
    return extra;
  }

  private int internExtraField(int name, int value) {
    String text = String.valueOf(assembler.values().get(name));
    boolean isStandardField = FieldNames.isEventField(text) || FieldNames.isAlias(text);
    if (isStandardField || text.equals(FieldNames.RESULT)) {
      return FastScanner.NEEDS_SLOW_PARSER;
    }
    return assembler
        .values()
        .of(Map.of(text, Objects.requireNonNull(assembler.values().get(value))));
  }

  private Op.Type readType() {
    scanner.expect('"');
    Op.Type type = scanner.readType();
    scanner.expect('"');
    return type;
  }

  /**
   * Reads a value, and returns its id.
   *
   * @param depthLeft how deep lists may be nested
   */
  private int readValue(int depthLeft) {
    if (scanner.position >= scanner.end) {
      scanner.canParseFast = false;
      return FastScanner.NEEDS_SLOW_PARSER;
    }
    return switch (scanner.bytes[scanner.position]) {
      case '"' -> scanner.readString();
      case 'n' -> scanner.readLiteral(FastScanner.NULL, Values.NIL);
      case 't' -> scanner.readLiteral(FastScanner.TRUE, assembler.values().of(true));
      case 'f' -> scanner.readLiteral(FastScanner.FALSE, assembler.values().of(false));
      case '[' -> readList(depthLeft);
      default -> scanner.readNumber();
    };
  }

  private int readList(int depthLeft) {
    scanner.canParseFast &= depthLeft > 0;
    scanner.expect('[');
    int start = scanner.beginList();
    boolean hasMore = scanner.canParseFast && !scanner.nextIs(']');
    while (hasMore) {
      scanner.addElement(readValue(depthLeft - 1));
      hasMore = scanner.canParseFast && tryComma();
    }
    scanner.expect(']');
    return scanner.endList(start);
  }

  /** Reads {@code f}. Empty names and keywords such as {@code ":read"} need the slow parser. */
  private int readOperationName() {
    int start = scanner.position;
    int valueId = scanner.readString();
    boolean isEmpty = scanner.position <= start + 2; // only the two quotes
    scanner.canParseFast &= !isEmpty && scanner.bytes[start + 1] != ':';
    return valueId;
  }
}
