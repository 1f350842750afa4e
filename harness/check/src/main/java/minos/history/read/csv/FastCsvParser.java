package minos.history.read.csv;

import java.util.List;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.CsvSyntax;
import minos.history.read.csv.CsvRowReader.Cell;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.text.FastScanner.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for common CSV rows: integers and plain words in the standard columns. {@link
 * CsvHistoryReader} handles all other rows.
 */
final class FastCsvParser {
  private static final int DIGITS_MAX = 18;
  private static final int NONE = -1;

  private final HistoryAssembler assembler;

  /** The cell index of each of the {@link CsvSyntax#COLUMNS}. */
  private final int[] columnIndices;

  private final boolean hasStandardColumns;

  /** Creates a parser for rows with the given column names. */
  FastCsvParser(HistoryAssembler assembler, List<String> names) {
    this.assembler = assembler;
    this.columnIndices = CsvSyntax.COLUMNS.stream().mapToInt(names::indexOf).toArray();
    this.hasStandardColumns =
        CsvSyntax.COLUMNS.containsAll(names) && names.containsAll(List.of("process", "type", "f"));
  }

  Outcome parse(List<Cell> row) {
    if (!hasStandardColumns) {
      return Outcome.NOT_PLAIN;
    }
    long index =
        columnIndices[0] == NONE
            ? assembler.numbering().nextIndex()
            : parseUnsigned(row.get(columnIndices[0]));
    long time =
        columnIndices[1] == NONE
            ? assembler.numbering().nextTime()
            : parseUnsigned(row.get(columnIndices[1]));
    long process = parseUnsigned(row.get(columnIndices[2]));
    Op.Type type = type(row.get(columnIndices[3]).text());
    int f = valueId(row.get(columnIndices[4]));
    int key = columnIndices[5] == NONE ? Values.NIL : valueId(row.get(columnIndices[5]));
    int value = columnIndices[6] == NONE ? Values.NIL : valueId(row.get(columnIndices[6]));
    boolean hasPlainNumbers =
        index >= 0 && time >= 0 && process >= 0 && process <= Integer.MAX_VALUE;
    boolean hasPlainValues = f >= 0 && key >= 0 && value >= 0;
    if (!hasPlainNumbers || !hasPlainValues || type == null || !isString(f)) {
      return Outcome.NOT_PLAIN;
    }
    return assembler.add(
        index,
        assembler.numbering().clampWithinTolerance(time),
        (int) process,
        type,
        f,
        key,
        value,
        Values.NIL);
  }

  private boolean isString(int valueId) {
    return valueId != Values.NIL && assembler.values().get(valueId) instanceof String;
  }

  private static Op.@Nullable Type type(String text) {
    return switch (text) {
      case "invoke" -> Op.Type.INVOKE;
      case "ok" -> Op.Type.OK;
      case "fail" -> Op.Type.FAIL;
      case "info" -> Op.Type.INFO;
      default -> null;
    };
  }

  /** Returns the cell's non-negative integer, or -1. */
  private static long parseUnsigned(Cell cell) {
    String text = cell.text();
    if (text.isEmpty()
        || text.length() > DIGITS_MAX
        || (text.length() > 1 && text.charAt(0) == '0')) {
      return NONE;
    }
    long number = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return NONE;
      }
      number = 10 * number + (c - '0');
    }
    return number;
  }

  /** Returns the cell's value id; -1 unless it is an integer or a plain word. */
  private int valueId(Cell cell) {
    String text = cell.text();
    if (text.isEmpty()) {
      return cell.quoted() ? NONE : Values.NIL;
    }
    long number = parseUnsigned(cell);
    if (number >= 0) {
      return assembler.values().ofNumber(number);
    }
    return CsvSyntax.isAmbiguous(text) ? NONE : assembler.values().of(text);
  }
}
