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

  private final HistoryAssembler assembler;
  private final FastScanner scanner;
  private final FastEdnValues values;

  private int seenFields;

  FastEdnParser(HistoryAssembler assembler, EdnValueConverter converter) {
    this.assembler = assembler;
    this.scanner = new FastScanner(assembler.values());
    this.values = new FastEdnValues(assembler.values(), converter, scanner, false);
  }

  /** Whether the last op has a key. */
  boolean hasKey() {
    return (seenFields & FastScanner.KEY) != 0;
  }

  /** Parses an op; if it has another form, reads nothing. */
  Outcome parse(TextInput in) throws IOException {
    in.exposeBufferTo(scanner);
    Outcome outcome = values.finishOp(fields());
    if (outcome != Outcome.NOT_PLAIN) {
      in.advanceTo(scanner.at);
    }

    return outcome;
  }

  private Outcome fields() {
    long index = assembler.numbering().nextIndex();
    long time = EventNumbering.NO_TIME;
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    seenFields = 0;
    scanner.expect('{');
    values.skipBlanks();
    while (scanner.plain && !scanner.nextIs('}')) {
      int field = field();
      scanner.plain &= (seenFields & field) == 0;
      seenFields |= field;
      switch (field) {
        case FastScanner.INDEX ->
            index = trySkipMinusOne() ? assembler.numbering().nextIndex() : readNatural();
        case FastScanner.TIME -> time = trySkipMinusOne() ? EventNumbering.NO_TIME : readNatural();
        case FastScanner.PROCESS -> process = readNatural();
        case FastScanner.TYPE -> type = values.type();
        case FastScanner.F -> f = values.word();
        case FastScanner.KEY -> key = values.value();
        case FastScanner.VALUE -> value = values.value();
        default -> scanner.plain = false;
      }
      values.skipBlanks();
    }
    scanner.expect('}');
    if (!scanner.plain
        || (seenFields & FastScanner.REQUIRED) != FastScanner.REQUIRED
        || process > Integer.MAX_VALUE) {
      return Outcome.NOT_PLAIN;
    }
    return assembler.add(
        index,
        assembler.numbering().timeFrom(time),
        (int) process,
        type,
        f,
        key,
        value,
        Values.NIL);
  }

  /** Reads a key and the blanks after it; returns its bit, or 0 if it is unknown. */
  private int field() {
    scanner.expect(':');
    int field = scanner.fieldName();
    scanner.plain &= scanner.at < scanner.end && FastEdnValues.isBlank(scanner.bytes[scanner.at]);
    values.skipBlanks();
    return field;
  }

  /** Reads -1 if it is next, which Jepsen writes for a missing index or time. */
  private boolean trySkipMinusOne() {
    boolean none = scanner.tryConsume("-1");
    if (none) {
      values.requireDelimiter();
    }
    return none;
  }

  private long readNatural() {
    long number = scanner.readUnsigned();
    values.requireDelimiter();
    return number;
  }
}
