package minos.history.read.jepsen;

import minos.history.Op;
import minos.history.Values;
import minos.history.read.edn.EdnValueConverter;
import minos.history.read.edn.FastEdnValues;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner;
import minos.history.read.text.FastScanner.Outcome;

/**
 * Parses the most common lines of Jepsen's log fast: events without an error, such as {@code 3
 * :invoke :write 4}. {@link JepsenLogReader} handles all others.
 */
final class FastJepsenLogParser {
  private final HistoryAssembler columns;
  private final FastScanner line;
  private final FastEdnValues values;

  FastJepsenLogParser(HistoryAssembler columns, EdnValueConverter converter) {
    this.columns = columns;
    this.line = new FastScanner(columns.values());
    this.values = new FastEdnValues(columns.values(), converter, line, true);
  }

  /**
   * Parses the event in a part of a line; adds nothing if it is not in the usual form.
   *
   * @param time in nanoseconds
   */
  Outcome parse(byte[] bytes, int from, int length, long time) {
    line.begin(bytes, from, from + length);
    long process = line.natural();
    values.ends();
    values.blanks();
    Op.Type type = values.type();
    values.blanks();
    int f = values.word();
    values.blanks();
    int value = values.value();
    values.blanks();
    if (!line.plain || line.at != line.end || process > Integer.MAX_VALUE) {
      return values.end(Outcome.NOT_PLAIN);
    }
    long index = columns.numbering().nextIndex();
    return values.end(
        columns.add(index, time, (int) process, type, f, Values.NIL, value, Values.NIL));
  }
}
