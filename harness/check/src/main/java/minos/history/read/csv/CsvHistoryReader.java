package minos.history.read.csv;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.history.format.CsvSyntax;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.csv.CsvRowReader.Cell;
import minos.history.read.event.EventFieldsParser;
import minos.history.read.event.EventFieldsParser.FieldMalformed;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.json.JsonOpParser;
import minos.history.read.operation.OperationHistoryBuilder;
import minos.history.read.operation.OperationRecordParser;
import minos.history.read.text.InputLimits;
import minos.history.read.text.TextExcerpt;
import minos.history.read.text.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * Reads histories in CSV: a row of column names, then one event per row; with columns {@code call}
 * and {@code return} for times, one whole operation per row.
 *
 * <p>Values are JSON ({@code 3}, {@code "3"}, {@code [1,2]}, {@code true}, {@code null}), except
 * that plain words need no quotes and an empty cell is null. If even the names are quoted, all
 * cells are, and quotes do not turn an empty cell into a string.
 */
public final class CsvHistoryReader {
  private static final Set<String> STRING_COLUMNS = Set.of("type", "f");

  private final HistoryAssembler assembler = new HistoryAssembler();
  private final OperationHistoryBuilder records = new OperationHistoryBuilder();
  private final InvalidInputHandler problems;
  private final CsvRowReader rows;
  private final EventFieldsParser events;
  private final OperationRecordParser operations;

  /**
   * The names of the columns: standard names in lower case, and an empty string for an unnamed
   * column.
   */
  private final List<String> names = new ArrayList<>();

  private final FieldNames fieldNames;
  private final Set<String> warnedColumns = new HashSet<>();
  private FastCsvParser fastParser;
  private List<Cell> header = List.of();
  private long headerLine;
  private boolean quotesAll;
  private boolean hasOperations;
  private boolean hasEvents;

  private CsvHistoryReader(
      InputStream in, char separator, InvalidInputHandler problems, FieldNames fields) {
    this.problems = problems;
    this.fieldNames = fields;
    this.rows = new CsvRowReader(new TextInput(in, problems.file()), separator);
    this.events = new EventFieldsParser(fields, assembler.numbering());
    this.operations = new OperationRecordParser(fields, records);
    this.fastParser = new FastCsvParser(assembler, List.of());
  }

  public static HistoryAssembler load(
      InputStream in, CsvHeader header, InvalidInputHandler problems, FieldNames fields)
      throws IOException, MalformedHistoryException {
    CsvHistoryReader history = new CsvHistoryReader(in, header.separator(), problems, fields);
    for (int row = 0; row < header.rowsAbove(); row++) {
      history.rows.skipLine();
    }
    history.readHeader(fields);
    for (boolean more = true; more; ) {
      more = history.readRow();
    }
    if (history.hasOperations) {
      history.operations.finish(problems);
      return history.records.build();
    }
    history.events.finish(problems);
    history.assembler.noteKeys(history.names.contains("key"));
    return history.assembler;
  }

  private void readHeader(FieldNames fields) throws IOException, MalformedHistoryException {
    header = rows.next();
    headerLine = rows.line();
    quotesAll = header.stream().allMatch(Cell::quoted);
    Set<String> seenNames = new HashSet<>();
    for (Cell cell : header) {
      String name = name(cell.text().strip());
      String lowerCase = name.toLowerCase(Locale.ROOT);
      boolean isStandard =
          CsvSyntax.COLUMNS.contains(lowerCase) && !fields.customNames().containsValue(name);
      names.add(isStandard ? lowerCase : name);
      if (!name.isEmpty() && !seenNames.add(names.getLast())) {
        throw new MalformedHistoryException(
            problems.file(), headerLine, cell.column(), "column " + name + " occurs twice");
      }
    }
    hasOperations = fields.hasCallTimes(names);
    fastParser = new FastCsvParser(assembler, fields.customNames().isEmpty() ? names : List.of());
  }

  private boolean readRow() throws IOException, MalformedHistoryException {
    List<Cell> row;
    try {
      row = rows.next();
    } catch (MalformedHistoryException e) {
      if (hasEvents && rows.isTruncated()) {
        problems.warnTruncated(rows.line());
        return false;
      }
      problems.report(e, MissingEventKind.UNREADABLE);
      rows.skipLine();
      return true;
    }
    if (row.isEmpty()) {
      return false;
    }
    if (row.stream().allMatch(Cell::isBlank) || isHeaderAgain(row)) {
      return true;
    }
    if (row.size() != names.size()) {
      if (rows.isAtEnd() && row.size() < names.size() && hasEvents) {
        problems.warnTruncated(rows.line());
        return true;
      }
      problems.report(
          rows.line(),
          1,
          "%d cells, but the header has %d".formatted(row.size(), names.size()),
          omission(row));
      return true;
    }
    try {
      switch (fastParser.parse(row)) {
        case ADDED -> {}
        case OUT_OF_PLACE -> problems.reportOutOfOrder(rows.line(), 1, assembler);
        case NOT_PLAIN -> add(row);
      }
      if (hasEvents && rows.isAtEnd() && !row.getLast().quoted()) {
        problems.warnPossiblyTruncated(rows.line());
      }
      hasEvents = true;
    } catch (FieldMalformed e) {
      int index = names.indexOf(e.field);
      if (hasEvents && rows.isAtEnd() && index == row.size() - 1) {
        problems.warnTruncated(rows.line());
        return true;
      }
      long column = index < 0 ? 1 : row.get(index).column();
      problems.report(rows.line(), column, String.valueOf(e.getMessage()), omission(row));
    } catch (IllegalArgumentException e) {
      problems.report(rows.line(), 1, String.valueOf(e.getMessage()), omission(row));
    }
    return true;
  }

  /** Whether a row repeats the names of the columns, as where two files were joined. */
  private boolean isHeaderAgain(List<Cell> row) {
    return row.size() == header.size()
        && IntStream.range(1, row.size())
            .allMatch(at -> row.get(at).text().equals(header.get(at).text()));
  }

  private void add(List<Cell> row) throws MalformedHistoryException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (int index = 0; index < row.size(); index++) {
      String name = names.get(index);
      Cell cell = row.get(index);
      Object value = STRING_COLUMNS.contains(name) ? text(cell) : value(cell, name);
      warnIfNumberReformatted(name, cell.text(), value);
      if (name.isEmpty() && value != null) {
        throw new MalformedHistoryException(
            problems.file(), headerLine, header.get(index).column(), "a column has no name");
      }
      if (value != null || CsvSyntax.COLUMNS.contains(name)) {
        fields.put(name, value);
      }
    }
    if (hasOperations) {
      operations.add(fields);
      return;
    }
    problems.addOrReport(rows.line(), 1, events.op(fields), assembler);
  }

  /**
   * CSV cannot distinguish the string 1.10 from the number 1.1, so both would become the same key.
   */
  private void warnIfNumberReformatted(String column, String text, @Nullable Object value) {
    boolean isTime =
        List.of("call", "return").contains(fieldNames.operationFieldOf(column))
            || column.equals(fieldNames.customNames().getOrDefault("time", "time"));
    if (value instanceof Number
        && !isTime
        && !value.toString().equals(text)
        && warnedColumns.add(column)) {
      problems.warn(
          "column %s has %s, which is read as the number %s; write a text in three pairs of quotes, such as \"\"\"%2$s\"\"\""
              .formatted(column, text, value));
    }
  }

  private static @Nullable String text(Cell cell) {
    return cell.text().isEmpty() ? null : name(cell.text());
  }

  /** The name of a column or an operation, without the quotes that protect it in spreadsheets. */
  private static String name(String text) {
    if (!CsvSyntax.isQuotedFormula(text)) {
      return text;
    }
    try {
      return String.valueOf(JsonOpParser.value(text));
    } catch (IOException e) {
      return text;
    }
  }

  /**
   * Finds out from the operation types in a row which event the history lacks if the row is
   * skipped.
   */
  private static MissingEventKind omission(List<Cell> row) {
    return row.size() == 1
        ? MissingEventKind.of(row.getFirst().text())
        : MissingEventKind.of(
            row.stream().map(cell -> " :" + cell.text()).collect(Collectors.joining()));
  }

  /** Converts a cell to a value; text without a special meaning becomes a string. */
  private @Nullable Object value(Cell cell, String name) {
    String text = cell.text();
    if (text.isEmpty()) {
      return cell.quoted() && !quotesAll ? text : null;
    }
    if (CsvSyntax.isWholeNumber(text)) {
      return text.length() < 19 ? (Object) Long.parseLong(text) : new BigInteger(text);
    }
    if (CsvSyntax.isSpreadsheetBoolean(text)) {
      return text.equals("TRUE");
    }
    if (CsvSyntax.isRounded(text)) {
      throw new FieldMalformed(
          name,
          "column %s is %s, a number that a spreadsheet has rounded; export it as text"
              .formatted(name, text));
    }
    if (!CsvSyntax.looksLikeJson(text)) {
      return text.equals("nil") ? null : text;
    }
    try {
      return JsonOpParser.value(text);
    } catch (JsonProcessingException e) {
      if (InputLimits.exceededMessage(e).isPresent()) {
        throw new FieldMalformed(
            name, "column %s has %s".formatted(name, JsonOpParser.describeError(e)));
      }
      throw new FieldMalformed(
          name,
          "column %s is %s, expected valid JSON, or a string that does not begin like JSON"
              .formatted(name, TextExcerpt.of(text)));
    } catch (IOException e) {
      throw new IllegalStateException("reading from memory failed", e);
    }
  }
}
