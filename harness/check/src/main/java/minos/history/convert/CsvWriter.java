package minos.history.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedSet;
import minos.history.Op;
import minos.history.format.CsvSyntax;
import minos.history.write.JsonLines;
import org.jspecify.annotations.Nullable;

/**
 * Writes histories as CSV: a header, then one event per row, with a column for each extra field.
 * Strings that spreadsheets would evaluate, such as {@code =1+1}, are written as JSON strings.
 */
final class CsvWriter implements OpWriter {

  private final List<String> extraColumns;

  private final JsonLines json = new JsonLines();
  private final StringBuilder row = new StringBuilder();

  CsvWriter(SortedSet<String> furtherFields) {
    extraColumns = List.copyOf(furtherFields);
  }

  @Override
  public String header() {
    List<String> names = new ArrayList<>(CsvSyntax.COLUMNS);
    names.addAll(extraColumns);
    return String.join(",", names.stream().map(CsvWriter::nameCell).toList()) + "\n";
  }

  @Override
  public String line(Op op) throws NotRepresentableException {
    for (String name : op.extra().keySet()) {
      boolean wouldBeMisread =
          name.isBlank()
              || !name.strip().equals(name)
              || CsvSyntax.isQuotedFormula(name)
              || CsvSyntax.COLUMNS.contains(name.toLowerCase(Locale.ROOT));
      if (wouldBeMisread) {
        throw new NotRepresentableException(op, "CSV cannot have a column named '" + name + "'");
      }
    }
    if (!op.f().strip().equals(op.f())) {
      throw new NotRepresentableException(
          op, "CSV cannot represent the blanks around the operation " + op.f());
    }
    if (CsvSyntax.isQuotedFormula(op.f())) {
      throw new NotRepresentableException(
          op, "CSV cannot represent the quotes around the operation " + op.f());
    }
    row.setLength(0);
    row.append(op.index()).append(',').append(op.time()).append(',');
    row.append(op.isByNemesis() ? "nemesis" : String.valueOf(op.process())).append(',');
    row.append(op.type().label()).append(',').append(nameCell(op.f())).append(',');
    row.append(cell(op.key())).append(',').append(cell(op.value()));
    for (String name : extraColumns) {
      row.append(',').append(cell(op.extra().get(name)));
    }
    return row.append('\n').toString();
  }

  private String cell(@Nullable Object value) {
    if (value == null || value instanceof Long) {
      return Objects.toString(value, "");
    }
    boolean isPlainString =
        value instanceof String text && !CsvSyntax.isAmbiguous(text) && !CsvSyntax.isFormula(text);
    return quoteIfNeeded(isPlainString ? String.valueOf(value) : json.format(value));
  }

  private static String nameCell(String name) {
    return quoteIfNeeded(CsvSyntax.isFormula(name) ? JsonLines.toJson(name) : name);
  }

  private static String quoteIfNeeded(String text) {
    boolean needsQuotes =
        text.contains(",") || text.contains("\"") || text.contains("\n") || text.contains("\r");
    return needsQuotes ? "\"" + text.replace("\"", "\"\"") + "\"" : text;
  }
}
