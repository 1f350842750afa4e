package minos.history.read.csv;

import java.io.IOException;
import java.util.List;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.CsvSyntax;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;
import minos.history.read.text.TextInput;
import minos.history.read.text.Token;

/**
 * The fast path for common rows: integers, lists of them and plain words in the standard columns,
 * and nothing in the others. Leaves all other rows to {@link CsvHistoryReader}.
 */
final class FastCsvParser {
  private static final Token[] LITERALS = {
    FastScanner.NIL, FastScanner.NULL, FastScanner.TRUE, FastScanner.FALSE
  };
  private static final Token CARRIAGE_RETURN = new Token("\r");
  private static final Token LIST_START = new Token("\"[");
  private static final Token COMMA = new Token(",");
  private static final Token LIST_END = new Token("]\"");

  private final HistoryAssembler assembler;
  private final FastScanner scanner;
  private final char separator;

  /** The bit of each column's field; 0 for a column that is not a standard one. */
  private final int[] fields;

  FastCsvParser(HistoryAssembler assembler, List<String> columnNames, char separator) {
    this.assembler = assembler;
    this.separator = separator;
    scanner = new FastScanner(assembler.values());
    // The bits of the scanner are in the order of the standard columns.
    fields =
        columnNames.stream()
            .mapToInt(CsvSyntax.COLUMNS::indexOf)
            .map(at -> at < 0 ? 0 : 1 << at)
            .toArray();
  }

  /** Reads the next row with its newline, unless it needs the slow parser. */
  Outcome parse(TextInput in) throws IOException {
    in.exposeBufferTo(scanner);
    long index = assembler.numbering().nextIndex();
    long time = EventNumbering.NO_TIME;
    long process = 0;
    Op.Type type = Op.Type.INVOKE;
    int f = Values.NIL;
    int key = Values.NIL;
    int value = Values.NIL;
    for (int column = 0; column < fields.length && scanner.canParseFast; column++) {
      if (column > 0) {
        scanner.expect(separator);
      }
      switch (fields[column]) {
        case FastScanner.INDEX -> index = scanner.readUnsigned();
        case FastScanner.TIME -> time = scanner.readUnsigned();
        case FastScanner.PROCESS -> process = scanner.readUnsigned();
        case FastScanner.TYPE -> type = scanner.readType();
        case FastScanner.F -> f = readWord();
        case FastScanner.KEY -> key = readCell();
        case FastScanner.VALUE -> value = readCell();
        default -> {}
      }
    }
    scanner.tryConsume(CARRIAGE_RETURN);
    scanner.expect('\n');
    if (!scanner.canParseFast || process > Integer.MAX_VALUE) {
      return Outcome.NEEDS_SLOW_PARSER;
    }
    in.advanceTo(scanner.position);
    long clampedTime = assembler.numbering().clampTime(time);
    return assembler.add(index, clampedTime, (int) process, type, f, key, value, Values.NIL);
  }

  private int readCell() {
    if (scanner.nextIs(separator) || scanner.nextIs('\n') || scanner.nextIs('\r')) {
      return Values.NIL;
    }
    if (!scanner.tryConsume(LIST_START)) {
      return isLetterNext() ? readWord() : scanner.readNumber();
    }
    int start = scanner.beginList();
    do {
      scanner.addElement(scanner.tryConsume(FastScanner.NULL) ? Values.NIL : scanner.readNumber());
    } while (scanner.canParseFast && scanner.tryConsume(COMMA));
    scanner.canParseFast &= scanner.tryConsume(LIST_END);
    return scanner.endList(start);
  }

  /** Reads small letters, and digits and hyphens after the first one. */
  private int readWord() {
    int start = scanner.position;
    scanner.canParseFast &= isLetterNext();
    for (Token literal : LITERALS) {
      scanner.canParseFast &= !scanner.tryConsume(literal);
    }
    while (isLetterNext() || isNextIn('0', '9') || scanner.nextIs('-')) {
      scanner.position++;
    }
    return scanner.internString(start, scanner.position - start);
  }

  private boolean isLetterNext() {
    return isNextIn('a', 'z');
  }

  private boolean isNextIn(char first, char last) {
    return scanner.position < scanner.end
        && scanner.bytes[scanner.position] >= first
        && scanner.bytes[scanner.position] <= last;
  }
}
