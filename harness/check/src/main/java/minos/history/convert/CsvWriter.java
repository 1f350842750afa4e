package minos.history.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import minos.history.Columns;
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

  CsvWriter(Columns columns) {
    TreeSet<String> names = new TreeSet<>();
    columns.<RuntimeException>forEachOp(op -> names.addAll(op.extra().keySet()));
    extraColumns = List.copyOf(names);
  }

  @Override
  public String header() {
    List<String> names = new ArrayList<>(CsvSyntax.COLUMNS);
    names.addAll(extraColumns);
    return row(names.stream().map(CsvWriter::nameCell).toList());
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
    List<String> cells = new ArrayList<>();
    cells.add(String.valueOf(op.index()));
    cells.add(String.valueOf(op.time()));
    cells.add(op.isByNemesis() ? "nemesis" : String.valueOf(op.process()));
    cells.add(op.type().name().toLowerCase(Locale.ROOT));
    cells.add(nameCell(op.f()));
    cells.add(cell(op.key()));
    cells.add(cell(op.value()));
    extraColumns.forEach(name -> cells.add(cell(op.extra().get(name))));
    return row(cells);
  }

  private static String row(List<String> cells) {
    return String.join(",", cells) + "\n";
  }

  private static String cell(@Nullable Object value) {
    if (value == null) {
      return "";
    }
    boolean isPlainString =
        value instanceof String text && !CsvSyntax.isAmbiguous(text) && !CsvSyntax.isFormula(text);
    return quoteIfNeeded(isPlainString ? String.valueOf(value) : JsonLines.toJson(value));
  }

  private static String nameCell(String name) {
    return quoteIfNeeded(CsvSyntax.isFormula(name) ? JsonLines.toJson(name) : name);
  }

  private static String quoteIfNeeded(String text) {
    boolean needsQuotes = text.chars().anyMatch(c -> ",\"\n\r".indexOf(c) >= 0);
    return needsQuotes ? "\"" + text.replace("\"", "\"\"") + "\"" : text;
  }
}
