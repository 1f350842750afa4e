package minos.text;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Formats rows of text in columns, two spaces apart. */
public final class TextTable {
  private static final String GAP = "  ";

  private final int[] widths;

  /**
   * Creates a table whose rows are printed one by one. A cell that is too long shifts the rest of
   * its row.
   *
   * @param widths the column widths; a negative width means right-aligned
   */
  public TextTable(int... widths) {
    this.widths = widths.clone();
  }

  /**
   * Formats a whole table. Each column is as wide as its widest cell; empty columns are omitted.
   *
   * @param rows rows of equal length, the header first
   */
  public static List<String> formatRows(List<List<String>> rows) {
    int[] keptColumns =
        IntStream.range(0, rows.getFirst().size())
            .filter(column -> rows.stream().skip(1).anyMatch(row -> !row.get(column).isEmpty()))
            .toArray();
    int[] keptWidths =
        IntStream.of(keptColumns)
            .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0))
            .toArray();
    TextTable table = new TextTable(keptWidths);
    return rows.stream()
        .map(row -> table.formatRow(IntStream.of(keptColumns).mapToObj(row::get).toArray()))
        .toList();
  }

  /** Formats one row. */
  public String formatRow(Object... cells) {
    StringJoiner line = new StringJoiner(GAP);
    for (int column = 0; column < cells.length; column++) {
      String cell = cells[column].toString();
      String padding = " ".repeat(Math.max(0, Math.abs(widths[column]) - cell.length()));
      boolean isRightAligned = widths[column] < 0;
      line.add(isRightAligned ? padding + cell : cell + padding);
    }
    return line.toString().stripTrailing();
  }
}
