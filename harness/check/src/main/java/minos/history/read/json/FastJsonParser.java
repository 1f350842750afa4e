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
 * Parses the most common JSON lines fast: without escapes or fractions, and with at most one
 * further field. {@link JsonOpParser} handles all others.
 */
final class FastJsonParser {
  private static final int FURTHER = 128;

  private final HistoryAssembler columns;
  private final FastScanner line;

  /**
   * A cache of maps that contain one further field each: from the numbers of the field's name and
   * value to the number of the map.
   */
  private final Map<Long, Integer> further = new HashMap<>();

  /** The bits of all fields that some op had so far. */
  private int seen;

  FastJsonParser(HistoryAssembler columns) {
    this.columns = columns;
    this.line = new FastScanner(columns.values());
  }

  boolean hasKeys() {
    return (seen & FastScanner.KEY) != 0;
  }

  boolean hasValues() {
    return (seen & FastScanner.VALUE) != 0;
  }

  Outcome parse(byte[] bytes, int from, int length) {
    int end = from + length;
    line.begin(bytes, from, length > 0 && bytes[end - 1] == '\r' ? end - 1 : end);
    return fields();
  }

  private Outcome fields() {
    long index = columns.numbering().nextIndex();
    long time = columns.numbering().timeFrom(EventNumbering.UNTOLD);
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    int extra = Values.NIL;
    int present = 0;
    line.take('{');
    do {
      int field = anyField();
      line.plain &= (present & field) == 0;
      present |= field;
      switch (field) {
        case FastScanner.INDEX -> index = line.natural();
        case FastScanner.TIME -> time = columns.numbering().orderedTimeFrom(line.natural());
        case FastScanner.PROCESS -> process = line.natural();
        case FastScanner.TYPE -> type = type();
        case FastScanner.F -> f = text();
        case FastScanner.KEY -> key = value(FastScanner.DEPTH_MAX);
        case FastScanner.VALUE -> value = value(FastScanner.DEPTH_MAX);
        case FURTHER -> extra = further();
        default -> line.plain = false;
      }
    } while (line.plain && more());
    boolean whole = line.at == line.end && (present & FastScanner.REQUIRED) == FastScanner.REQUIRED;
    if (!line.plain || !whole || process > Integer.MAX_VALUE) {
      return Outcome.NOT_PLAIN;
    }
    seen |= present;
    return columns.add(index, time, (int) process, type, f, key, value, extra);
  }

  private boolean more() {
    boolean more = comma();
    if (!more) {
      line.take('}');
    }
    return more;
  }

  /** Reads a comma and the blanks after it, if it comes next. */
  private boolean comma() {
    if (!line.is(',')) {
      return false;
    }
    line.at++;
    line.blanks();
    return true;
  }

  private void colon() {
    line.take(':');
    line.blanks();
  }

  /** Reads the name of a usual field; if the field has another name, reads nothing yet. */
  private int anyField() {
    if (!line.plain) {
      return 0;
    }
    int begin = line.at;
    line.take('"');
    int field = line.fieldName();
    line.take('"');
    colon();
    if (line.plain && field != 0) {
      return field;
    }
    line.at = begin;
    line.plain = true;
    return FURTHER;
  }

  /** Reads a further field; returns the number of the map that has only this field. */
  private int further() {
    int name = line.string();
    colon();
    int value = line.plain ? value(0) : Values.NIL;
    if (!line.plain || value == Values.NIL) {
      line.plain = false;
      return FastScanner.NOT_PLAIN;
    }
    int extra =
        further.computeIfAbsent(((long) name << 32) | value, unused -> further(name, value));
    line.plain &= extra != FastScanner.NOT_PLAIN;
    return extra;
  }

  private int further(int name, int value) {
    String text = String.valueOf(columns.values().get(name));
    boolean isPart = FieldNames.isPart(text) || FieldNames.isSimilar(text);
    return !isPart && !text.equals(FieldNames.RESULT)
        ? columns.values().of(Map.of(text, Objects.requireNonNull(columns.values().get(value))))
        : FastScanner.NOT_PLAIN;
  }

  private Op.Type type() {
    line.take('"');
    Op.Type type = line.type();
    line.take('"');
    return type;
  }

  /**
   * @param depth how deep lists may be nested
   */
  private int value(int depth) {
    if (line.at >= line.end) {
      line.plain = false;
      return FastScanner.NOT_PLAIN;
    }
    return switch (line.bytes[line.at]) {
      case '"' -> line.string();
      case 'n' -> line.literal("null", Values.NIL);
      case 't' -> line.literal("true", columns.values().of(true));
      case 'f' -> line.literal("false", columns.values().of(false));
      case '[' -> list(depth);
      default -> line.number();
    };
  }

  private int list(int depth) {
    line.plain &= depth > 0;
    line.take('[');
    int begin = line.beginList();
    boolean more = line.plain && !line.is(']');
    while (more) {
      line.add(value(depth - 1));
      more = line.plain && comma();
    }
    line.take(']');
    return line.endList(begin);
  }

  /** Reads a string that is not empty. */
  private int text() {
    int begin = line.at;
    int text = line.string();
    line.plain &= line.at > begin + 2;
    return text;
  }
}
