package minos.history.read.jepsen;

import minos.history.Op;
import minos.history.Values;
import minos.history.read.edn.EdnValueConverter;
import minos.history.read.edn.FastEdnValueReader;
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
  private final FastEdnValueReader valueReader;

  FastJepsenLogParser(HistoryAssembler assembler, EdnValueConverter converter) {
    this.assembler = assembler;
    this.scanner = new FastScanner(assembler.values());
    this.valueReader =
        new FastEdnValueReader(assembler.values(), converter, scanner, /* isWholeLine= */ true);
  }

  /**
   * Parses and adds the event in a byte range, unless it needs the slow parser.
   *
   * @param time in nanoseconds
   */
  Outcome parse(byte[] bytes, int from, int length, long time) {
    scanner.reset(bytes, from, from + length);
    long process = scanner.readUnsigned();
    valueReader.requireDelimiter();
    valueReader.skipBlanks();
    Op.Type type = valueReader.readType();
    valueReader.skipBlanks();
    int operationNameId = valueReader.readKeywordId();
    valueReader.skipBlanks();
    int valueId = valueReader.readValue();
    valueReader.skipBlanks();
    // The reads above clear canParseFast on input that they cannot handle.
    boolean needsSlowParser =
        !scanner.canParseFast || scanner.position != scanner.end || process > Integer.MAX_VALUE;
    if (needsSlowParser) {
      return valueReader.commitKeywordCount(Outcome.NEEDS_SLOW_PARSER);
    }
    long index = assembler.numbering().nextIndex();
    return valueReader.commitKeywordCount(
        assembler.add(
            index,
            time,
            (int) process,
            type,
            operationNameId,
            /* key= */ Values.NIL,
            valueId,
            /* extra= */ Values.NIL));
  }
}
