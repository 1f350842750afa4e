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

  private final HistoryAssembler columns;
  private final FastScanner map;
  private final FastEdnValues values;

  private int present;

  FastEdnParser(HistoryAssembler columns, EdnValueConverter converter) {
    this.columns = columns;
    this.map = new FastScanner(columns.values());
    this.values = new FastEdnValues(columns.values(), converter, map, false);
  }

  /** Whether the last op has a key. */
  boolean hasKey() {
    return (present & FastScanner.KEY) != 0;
  }

  /** Parses an op; if it has another form, reads nothing. */
  Outcome parse(TextInput in) throws IOException {
    in.show(map);
    Outcome outcome = values.end(fields());
    if (outcome != Outcome.NOT_PLAIN) {
      in.takeUpTo(map.at);
    }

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
        case FastScanner.INDEX -> index = isNone() ? columns.numbering().nextIndex() : whole();
        case FastScanner.TIME -> time = isNone() ? EventNumbering.UNTOLD : whole();
        case FastScanner.PROCESS -> process = whole();
        case FastScanner.TYPE -> type = values.type();
        case FastScanner.F -> f = values.word();
        case FastScanner.KEY -> key = values.value();
        case FastScanner.VALUE -> value = values.value();
        default -> map.plain = false;
      }
      values.blanks();
    }
    map.take('}');
    if (!map.plain
        || (present & FastScanner.REQUIRED) != FastScanner.REQUIRED
        || process > Integer.MAX_VALUE) {
      return Outcome.NOT_PLAIN;
    }
    return columns.add(
        index, columns.numbering().timeFrom(time), (int) process, type, f, key, value, Values.NIL);
  }

  /** Reads a key and the blanks after it; returns its bit, or 0 if it is unknown. */
  private int field() {
    map.take(':');
    int field = map.fieldName();
    map.plain &= map.at < map.end && FastEdnValues.isBlank(map.bytes[map.at]);
    values.blanks();
    return field;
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
