package minos.history.read.edn;

import java.io.IOException;
import minos.history.Op;
import minos.history.Values;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;
import minos.history.read.text.TextInput;

/**
 * Parses the most common ops in EDN fast: without further fields, and with numbers, strings and
 * lists as values. {@link EdnHistoryReader} handles all others.
 */
final class FastEdnParser {
  private static final int INDEX = 1;
  private static final int TIME = 2;
  private static final int PROCESS = 4;
  private static final int TYPE = 8;
  private static final int F = 16;
  private static final int KEY = 32;
  private static final int VALUE = 64;
  private static final int REQUIRED = PROCESS | TYPE | F;

  private final HistoryAssembler columns;
  private final FastScanner map;
  private final FastEdnValues values;

  private int present;

  FastEdnParser(HistoryAssembler columns, EdnNameConflicts spellings) {
    this.columns = columns;
    this.map = new FastScanner(columns.values());
    this.values = new FastEdnValues(columns.values(), spellings, map, false);
  }

  /** Whether the last op has a key. */
  boolean hasKey() {
    return (present & KEY) != 0;
  }

  /** The number of keywords in values. */
  long words() {
    return values.words;
  }

  /** Parses an op; if it has another form, reads nothing. */
  Outcome parse(TextInput in) throws IOException {
    in.show(map);
    long words = values.words;
    Outcome outcome = fields();
    if (outcome != Outcome.NOT_PLAIN) {
      in.takeUpTo(map.at);
    }
    values.words = outcome == Outcome.NOT_PLAIN ? words : values.words;
    return outcome;
  }

  private Outcome fields() {
    long index = columns.numbering().nextIndex();
    long time = EventNumbering.UNTOLD;
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    present = 0;
    map.take('{');
    values.blanks();
    while (map.plain && !map.is('}')) {
      int field = field();
      map.plain &= (present & field) == 0;
      present |= field;
      switch (field) {
        case INDEX -> index = isNone() ? columns.numbering().nextIndex() : whole();
        case TIME -> time = isNone() ? EventNumbering.UNTOLD : whole();
        case PROCESS -> process = whole();
        case TYPE -> type = values.type();
        case F -> f = values.word();
        case KEY -> key = values.value();
        case VALUE -> value = values.value();
        default -> map.plain = false;
      }
      values.blanks();
    }
    map.take('}');
    if (!map.plain || (present & REQUIRED) != REQUIRED || process > Integer.MAX_VALUE) {
      return Outcome.NOT_PLAIN;
    }
    return columns.add(
        index, columns.numbering().timeFrom(time), (int) process, type, f, key, value, Values.NIL);
  }

  /** Reads a key and the blanks after it; returns its bit, or 0 if it is unknown. */
  private int field() {
    map.take(':');
    if (map.at + 2 >= map.end) {
      return 0;
    }
    int field =
        switch (map.bytes[map.at]) {
          case 'i' -> named("index", INDEX);
          case 't' -> map.bytes[map.at + 1] == 'i' ? named("time", TIME) : named("type", TYPE);
          case 'p' -> named("process", PROCESS);
          case 'f' -> named("f", F);
          case 'k' -> named("key", KEY);
          case 'v' -> named("value", VALUE);
          default -> 0;
        };
    map.plain &= map.at < map.end && FastEdnValues.isBlank(map.bytes[map.at]);
    values.blanks();
    return field;
  }

  private int named(String name, int bit) {
    return map.taken(name) ? bit : 0;
  }

  /** Reads -1 if it is next, which Jepsen writes for a missing index or time. */
  private boolean isNone() {
    boolean none = map.taken("-1");
    if (none) {
      values.ends();
    }
    return none;
  }

  private long whole() {
    long number = map.natural();
    values.ends();
    return number;
  }
}
