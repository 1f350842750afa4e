package minos.history.read.json;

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

/**
 * Parses the most common JSON lines fast: without escapes or fractions, and with at most one extra
 * field. {@link JsonOpParser} handles all other lines.
 */
final class FastJsonParser {
  private static final int EXTRA_FIELD = 128;

  private final HistoryAssembler assembler;
  private final FastScanner scanner;

  /**
   * Caches the maps that contain a single extra field: from the ids of the field's name and value
   * to the id of the map.
   */
  private final Map<Long, Integer> extraFieldMaps = new HashMap<>();

  /** The bits of all fields that some op had so far. */
  private int seenFields;

  FastJsonParser(HistoryAssembler assembler) {
    this.assembler = assembler;
    this.scanner = new FastScanner(assembler.values());
  }

  boolean hasKeys() {
    return (seenFields & FastScanner.KEY) != 0;
  }

  boolean hasValues() {
    return (seenFields & FastScanner.VALUE) != 0;
  }

  Outcome parse(byte[] bytes, int from, int length) {
    int end = from + length;
    scanner.reset(bytes, from, length > 0 && bytes[end - 1] == '\r' ? end - 1 : end);
    return fields();
  }

  private Outcome fields() {
    long index = assembler.numbering().nextIndex();
    long time = assembler.numbering().timeFrom(EventNumbering.NO_TIME);
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    int extra = Values.NIL;
    int present = 0;
    scanner.expect('{');
    do {
      int field = readFieldName();
      scanner.plain &= (present & field) == 0;
      present |= field;
      switch (field) {
        case FastScanner.INDEX -> index = scanner.readUnsigned();
        case FastScanner.TIME ->
            time = assembler.numbering().orderedTimeFrom(scanner.readUnsigned());
        case FastScanner.PROCESS -> process = scanner.readUnsigned();
        case FastScanner.TYPE -> type = type();
        case FastScanner.F -> f = nonEmptyString();
        case FastScanner.KEY -> key = value(FastScanner.DEPTH_MAX);
        case FastScanner.VALUE -> value = value(FastScanner.DEPTH_MAX);
        case EXTRA_FIELD -> extra = extraFieldMap();
        default -> scanner.plain = false;
      }
    } while (scanner.plain && readCommaOrClose());
    boolean whole =
        scanner.at == scanner.end && (present & FastScanner.REQUIRED) == FastScanner.REQUIRED;
    if (!scanner.plain || !whole || process > Integer.MAX_VALUE) {
      return Outcome.NOT_PLAIN;
    }
    seenFields |= present;
    return assembler.add(index, time, (int) process, type, f, key, value, extra);
  }

  private boolean readCommaOrClose() {
    boolean more = comma();
    if (!more) {
      scanner.expect('}');
    }
    return more;
  }

  /** Reads a comma and the blanks after it, if it comes next. */
  private boolean comma() {
    if (!scanner.nextIs(',')) {
      return false;
    }
    scanner.at++;
    scanner.skipBlanks();
    return true;
  }

  private void colon() {
    scanner.expect(':');
    scanner.skipBlanks();
  }

  /**
   * Reads the name of a standard field and returns its bit; consumes nothing if the field has
   * another name.
   */
  private int readFieldName() {
    if (!scanner.plain) {
      return 0;
    }
    int start = scanner.at;
    scanner.expect('"');
    int field = scanner.fieldName();
    scanner.expect('"');
    colon();
    if (scanner.plain && field != 0) {
      return field;
    }
    scanner.at = start;
    scanner.plain = true;
    return EXTRA_FIELD;
  }

  /** Reads an extra field; returns the id of the map that has only this field. */
  private int extraFieldMap() {
    int name = scanner.string();
    colon();
    int value = scanner.plain ? value(0) : Values.NIL;
    if (!scanner.plain || value == Values.NIL) {
      scanner.plain = false;
      return FastScanner.NOT_PLAIN;
    }
    int extra =
        extraFieldMaps.computeIfAbsent(
            ((long) name << 32) | value, unused -> extraFieldMap(name, value));
    scanner.plain &= extra != FastScanner.NOT_PLAIN;
    return extra;
  }

  private int extraFieldMap(int name, int value) {
    String text = String.valueOf(assembler.values().get(name));
    boolean isStandardField = FieldNames.isEventField(text) || FieldNames.isAlias(text);
    return !isStandardField && !text.equals(FieldNames.RESULT)
        ? assembler.values().of(Map.of(text, Objects.requireNonNull(assembler.values().get(value))))
        : FastScanner.NOT_PLAIN;
  }

  private Op.Type type() {
    scanner.expect('"');
    Op.Type type = scanner.type();
    scanner.expect('"');
    return type;
  }

  /**
   * @param depth how deep lists may be nested
   */
  private int value(int depth) {
    if (scanner.at >= scanner.end) {
      scanner.plain = false;
      return FastScanner.NOT_PLAIN;
    }
    return switch (scanner.bytes[scanner.at]) {
      case '"' -> scanner.string();
      case 'n' -> scanner.literal("null", Values.NIL);
      case 't' -> scanner.literal("true", assembler.values().of(true));
      case 'f' -> scanner.literal("false", assembler.values().of(false));
      case '[' -> list(depth);
      default -> scanner.number();
    };
  }

  private int list(int depth) {
    scanner.plain &= depth > 0;
    scanner.expect('[');
    int start = scanner.beginList();
    boolean more = scanner.plain && !scanner.nextIs(']');
    while (more) {
      scanner.add(value(depth - 1));
      more = scanner.plain && comma();
    }
    scanner.expect(']');
    return scanner.endList(start);
  }

  /** Reads a string that is not empty. */
  private int nonEmptyString() {
    int start = scanner.at;
    int text = scanner.string();
    scanner.plain &= scanner.at > start + 2;
    return text;
  }
}
