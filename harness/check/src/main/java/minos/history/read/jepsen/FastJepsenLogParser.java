package minos.history.read.jepsen;

import minos.history.Op;
import minos.history.Values;
import minos.history.read.edn.EdnValueConverter;
import minos.history.read.edn.FastEdnValues;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;

/**
 * The fast path for common lines of Jepsen's log: events without an error, such as {@code 3 :invoke
 * :write 4}. {@link JepsenLogReader} handles all other lines.
 */
final class FastJepsenLogParser {
  private final HistoryAssembler assembler;
  private final FastScanner scanner;
  private final FastEdnValues values;

  FastJepsenLogParser(HistoryAssembler assembler, EdnValueConverter converter) {
    this.assembler = assembler;
    this.scanner = new FastScanner(assembler.values());
    this.values = new FastEdnValues(assembler.values(), converter, scanner, true);
  }

  /**
   * Parses the event in a part of a line; adds nothing if it is not in the usual form.
   *
   * @param time in nanoseconds
   */
  Outcome parse(byte[] bytes, int from, int length, long time) {
    scanner.reset(bytes, from, from + length);
    long process = scanner.readUnsigned();
    values.requireDelimiter();
    values.skipBlanks();
    Op.Type type = values.readType();
    values.skipBlanks();
    int f = values.readName();
    values.skipBlanks();
    int value = values.readValue();
    values.skipBlanks();
    if (!scanner.isPlain || scanner.at != scanner.end || process > Integer.MAX_VALUE) {
      return values.finishOp(Outcome.NOT_PLAIN);
    }
    long index = assembler.numbering().nextIndex();
    return values.finishOp(
        assembler.add(index, time, (int) process, type, f, Values.NIL, value, Values.NIL));
  }
}
