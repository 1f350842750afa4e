package minos.history.read.csv;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.history.JsonValueNormalizer;
import minos.history.format.CsvSyntax;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.format.ReadingOption;
import minos.history.read.csv.CsvRowReader.Cell;
import minos.history.read.event.EventFieldsParser;
import minos.history.read.event.EventFieldsParser.MalformedFieldException;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.json.JsonOpParser;
import minos.history.read.operation.OperationRecordParser;
import minos.history.read.text.FastScanner.Outcome;
import minos.history.read.text.InputLimits;
import minos.history.read.text.TextExcerpt;
import minos.history.read.text.TextInput;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Reads CSV histories: a header, then one event per row. With {@code call} and {@code return} time
 * columns, each row is a whole operation.
 *
 * <p>Values are JSON ({@code 3}, {@code "3"}, {@code [1,2]}, {@code true}, {@code null}), but plain
 * words need no quotes and an empty cell is null. If the header is quoted, all cells are assumed to
 * be quoted, so {@code ""} is null, too.
 */
public final class CsvHistoryReader {
  private static final Set<String> STRING_COLUMNS = Set.of("type", "f");
  private static final Set<String> NUMBER_FIELDS =
      Set.of("index", "time", "process", "call", "return");

  private final HistoryAssembler assembler;

  private final InvalidInputHandler problems;
  private final TextInput input;
  private final CsvRowReader rows;
  private final EventFieldsParser eventParser;
  private final OperationRecordParser recordParser;

  /**
   * The names of the columns: standard names in lower case, and an empty string for an unnamed
   * column.
   */
  private final List<String> columnNames = new ArrayList<>();

  private final FieldNames fieldNames;
  private boolean hasAmbiguousNumber;
  private List<Cell> header = List.of();
  private long headerLine;
  private boolean allQuoted;
  private boolean hasOperationPerRow;
  private boolean hasParsedRow;

  private CsvHistoryReader(
      InputStream in,
      char separator,
      HistoryAssembler assembler,
      InvalidInputHandler problems,
      FieldNames fields) {
    this.assembler = assembler;
    this.problems = problems;
    this.fieldNames = fields;
    this.input = new TextInput(in, problems.file());
    this.rows = new CsvRowReader(input, separator);
    this.eventParser = new EventFieldsParser(fields, assembler.numbering());
    this.recordParser = new OperationRecordParser(fields);
  }

  public static HistoryAssembler load(
      InputStream in,
      CsvHeader header,
      HistoryAssembler assembler,
      InvalidInputHandler problems,
      FieldNames fieldNames)
      throws IOException, MalformedHistoryException {
    CsvHistoryReader reader =
        new CsvHistoryReader(in, header.separator(), assembler, problems, fieldNames);
    for (int row = 0; row < header.rowsAbove(); row++) {
      reader.rows.skipLine();
    }
    reader.readHeader(fieldNames);
    reader.readRows(header.separator());
    if (reader.hasOperationPerRow) {
      return reader.recordParser.finish(problems);
    }
    reader.eventParser.finish(problems);
    reader.assembler.noteKeyField(reader.columnNames.contains("key"));
    return reader.assembler;
  }

  private void readHeader(FieldNames fields) throws IOException, MalformedHistoryException {
    header = rows.next();
    headerLine = rows.line();
    allQuoted = header.stream().allMatch(Cell::quoted);
    Set<String> seenNames = new HashSet<>();
    for (Cell cell : header) {
      String name = unquoteName(cell.text().strip());
      String lowerCase = name.toLowerCase(Locale.ROOT);
      boolean isStandard =
          CsvSyntax.COLUMNS.contains(lowerCase) && !fields.customNames().containsValue(name);
      columnNames.add(isStandard ? lowerCase : name);
      if (!name.isEmpty() && !seenNames.add(columnNames.getLast())) {
        throw new MalformedHistoryException(
            problems.file(), headerLine, cell.column(), "column " + name + " occurs twice");
      }
    }
    hasOperationPerRow = fields.hasCallTimes(columnNames);
  }

  private void readRows(char separator) throws IOException, MalformedHistoryException {
    FastCsvParser fastParser = new FastCsvParser(assembler, columnNames, separator);
    boolean hasStandardColumns =
        fieldNames.customNames().isEmpty()
            && !hasOperationPerRow
            && columnNames.containsAll(List.of("process", "type", "f", "value"));
    for (boolean more = true; more; ) {
      long line = input.line();
      // The event parser needs a row to learn which fields the file has.
      switch (hasStandardColumns && hasParsedRow
          ? fastParser.parse(input)
          : Outcome.NEEDS_SLOW_PARSER) {
        case ADDED -> {}
        case REJECTED -> problems.reportRejectedEvent(line, /* column= */ 1, assembler);
        case NEEDS_SLOW_PARSER -> more = readRow();
      }
    }
  }

  /** Reads one row; returns false if the input has ended. */
  private boolean readRow() throws IOException, MalformedHistoryException {
    List<Cell> row;
    try {
      row = rows.next();
    } catch (MalformedHistoryException e) {
      if (hasParsedRow && rows.isTruncated()) {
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
    if (row.stream().allMatch(Cell::isBlank) || isRepeatedHeader(row)) {
      return true;
    }
    if (isReorderedHeader(row)) {
      // Even a lenient reading ends here, since it would misread all further rows.
      throw new MalformedHistoryException(
          problems.file(),
          rows.line(),
          /* column= */ 1,
          "a second header has the columns of line %d in another order; give all parts the same order"
              .formatted(headerLine));
    }
    if (mayBeTruncated()
        && fieldNames.reading(ReadingOption.LAST_LINE).equals(Optional.of("truncated"))) {
      return true;
    }
    if (row.size() != columnNames.size()) {
      if (mayBeTruncated() && row.size() < columnNames.size()) {
        problems.warnTruncated(rows.line());
        return true;
      }
      problems.report(
          rows.line(),
          /* column= */ 1,
          "%d cells, but the header has %d".formatted(row.size(), columnNames.size()),
          guessMissingEventKind(row));
      return true;
    }
    try {
      parseAndAdd(row);
      if (mayBeTruncated() && !row.getLast().quoted()) {
        problems.noteUnterminatedValue(row.getLast().text());
      }
      hasParsedRow = true;
    } catch (MalformedFieldException e) {
      int cellIndex = columnNames.indexOf(e.field);
      if (mayBeTruncated() && cellIndex == row.size() - 1) {
        problems.warnTruncated(rows.line());
        return true;
      }
      long column = cellIndex < 0 ? 1 : row.get(cellIndex).column();
      problems.report(
          rows.line(), column, String.valueOf(e.getMessage()), guessMissingEventKind(row));
    } catch (IllegalArgumentException e) {
      problems.report(
          rows.line(), /* column= */ 1, String.valueOf(e.getMessage()), guessMissingEventKind(row));
    }
    return true;
  }

  /** Whether the file ends in this row without a newline, and an earlier row was complete. */
  private boolean mayBeTruncated() {
    return hasParsedRow && rows.lastRowLacksNewline();
  }

  /**
   * Whether a row repeats the header, as in concatenated files. Ignores the first cell, which may
   * have a byte-order mark.
   */
  private boolean isRepeatedHeader(List<Cell> row) {
    return row.size() == header.size()
        && IntStream.range(1, row.size())
            .allMatch(at -> row.get(at).text().equals(header.get(at).text()));
  }

  private boolean isReorderedHeader(List<Cell> row) {
    return row.size() == header.size()
        && row.stream()
            .allMatch(cell -> header.stream().anyMatch(it -> it.text().equals(cell.text())));
  }

  private void parseAndAdd(List<Cell> row) throws MalformedHistoryException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (int index = 0; index < row.size(); index++) {
      String name = columnNames.get(index);
      Cell cell = row.get(index);
      Object value = STRING_COLUMNS.contains(name) ? parseString(cell) : parseValue(cell, name);
      if (value instanceof Number number && !number.toString().equals(cell.text())) {
        value = numberOrText(name, cell.text(), number);
      }
      if (name.isEmpty() && value != null) {
        throw new MalformedHistoryException(
            problems.file(), headerLine, header.get(index).column(), "a column has no name");
      }
      if (value != null || CsvSyntax.COLUMNS.contains(name)) {
        fields.put(name, value);
      }
    }
    if (hasOperationPerRow) {
      recordParser.add(fields);
      return;
    }
    problems.addOrReport(rows.line(), /* column= */ 1, eventParser.toOp(fields), assembler);
  }

  /** A cell such as 007 may be a string that differs from 7, and so may a key such as 1.10. */
  private Object numberOrText(String column, String text, Number number) {
    String field =
        fieldNames
            .resolveFields(columnNames)
            .getOrDefault(column, fieldNames.normalizeFieldName(column));
    boolean mayBeText =
        field.equals("key") || (!NUMBER_FIELDS.contains(field) && text.matches("-?0[0-9]+"));
    Optional<String> chosen = fieldNames.reading(ReadingOption.NUMBERS);
    if (mayBeText && chosen.isEmpty() && !hasAmbiguousNumber) {
      hasAmbiguousNumber = true;
      problems.reportAmbiguity(
          "Column %s has %s, which may be text or the number %s"
              .formatted(TextExcerpt.of(column), TextExcerpt.of(text), number),
          List.of(ReadingOption.NUMBERS.with("value"), ReadingOption.NUMBERS.with("text")));
    }
    return mayBeText && chosen.equals(Optional.of("text")) ? text : number;
  }

  private static @Nullable String parseString(Cell cell) {
    return cell.text().isEmpty() ? null : unquoteName(cell.text());
  }

  /** Removes the quotes that keep a spreadsheet from evaluating a name as a formula. */
  private static String unquoteName(String text) {
    if (!CsvSyntax.isQuotedFormula(text)) {
      return text;
    }
    try {
      return String.valueOf(JsonOpParser.parseValue(text));
    } catch (JacksonException e) {
      return text;
    }
  }

  /** Guesses a skipped row's kind of event, from its cells as EDN keywords: ok becomes :ok. */
  private static MissingEventKind guessMissingEventKind(List<Cell> row) {
    return row.size() == 1
        ? MissingEventKind.of(row.getFirst().text())
        : MissingEventKind.of(
            row.stream().map(cell -> " :" + cell.text()).collect(Collectors.joining()));
  }

  /** Converts a cell to a value; text without a special meaning becomes a string. */
  private @Nullable Object parseValue(Cell cell, String name) {
    String text = cell.text();
    if (text.isEmpty()) {
      boolean isExplicitEmptyString = cell.quoted() && !allQuoted;
      return isExplicitEmptyString ? text : null;
    }
    if (CsvSyntax.isInteger(text)) {
      return JsonValueNormalizer.parseNumber(text);
    }
    // Python writes True and False. Outside a flag, they may be strings that a client wrote.
    if (CsvSyntax.isSpreadsheetBoolean(text)
        || ((text.equals("True") || text.equals("False"))
            && name.matches("(?i)ok|success|found|exists|unknown|timeout"))) {
      return Boolean.valueOf(text);
    }
    if (CsvSyntax.isRounded(text)) {
      throw new MalformedFieldException(
          name,
          "column %s is %s, a number that a spreadsheet has rounded; export it as text"
              .formatted(name, text));
    }
    if (!CsvSyntax.looksLikeJson(text)) {
      return text.equals("nil") ? null : text;
    }
    try {
      return JsonOpParser.parseValue(text);
    } catch (JacksonException e) {
      if (InputLimits.exceededMessage(e).isPresent()) {
        throw new MalformedFieldException(
            name, "column %s has %s".formatted(name, JsonOpParser.describeError(e)));
      }
      throw new MalformedFieldException(
          name,
          "column %s is %s, expected valid JSON, or a string that does not begin like JSON"
              .formatted(name, TextExcerpt.of(text)));
    }
  }

  /**
   * The rows of a table that begins with a header, after any comments, with all cells as strings.
   */
  public static void readRecords(byte[] table, Consumer<Map<String, @Nullable Object>> records)
      throws IOException, MalformedHistoryException {
    String text = new String(table, StandardCharsets.UTF_8);
    long comments = text.lines().takeWhile(line -> line.startsWith("# ")).count();
    String firstLine = text.lines().skip(comments).findFirst().orElse("");
    char separator =
        Stream.of('\t', ';').filter(it -> firstLine.indexOf(it) >= 0).findFirst().orElse(',');
    CsvRowReader rows =
        new CsvRowReader(new TextInput(new ByteArrayInputStream(table), ""), separator);
    for (long line = 0; line < comments; line++) {
      rows.skipLine();
    }
    List<String> names = rows.next().stream().map(cell -> cell.text().strip()).toList();
    for (List<Cell> row = rows.next(); !row.isEmpty(); row = rows.next()) {
      Map<String, @Nullable Object> record = new LinkedHashMap<>();
      for (int at = 0; at < Math.min(names.size(), row.size()); at++) {
        record.put(names.get(at), parseString(row.get(at)));
      }
      records.accept(record);
    }
  }
}
