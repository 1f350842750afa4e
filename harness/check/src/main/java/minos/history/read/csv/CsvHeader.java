package minos.history.read.csv;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.history.format.FieldNames;

/**
 * The position and separator of a CSV header row. Spreadsheets may put a title and blank rows above
 * it.
 *
 * @param rowsAbove the number of lines above the header
 */
public record CsvHeader(int rowsAbove, char separator) {
  private static final char[] SEPARATORS = {',', ';', '\t'};
  private static final int SEARCHED_ROWS_MAX = 20;
  private static final Set<String> ROW_PER_EVENT_COLUMNS = Set.of("process", "type", "f");
  private static final Set<String> ROW_PER_OPERATION_COLUMNS = Set.of("process", "f");

  /**
   * Finds the header in the first bytes of a file; empty if no row has the required column names.
   */
  public static Optional<CsvHeader> find(byte[] head, FieldNames names) {
    List<String> lines =
        new String(head, StandardCharsets.UTF_8).lines().limit(SEARCHED_ROWS_MAX).toList();
    for (int row = 0; row < lines.size(); row++) {
      for (char separator : SEPARATORS) {
        List<String> cells =
            Arrays.stream(lines.get(row).split("[" + separator + "]", -1))
                .map(name -> name.replace('"', ' ').strip())
                .toList();
        if (cells.size() > 2 && isHeader(cells, names)) {
          return Optional.of(new CsvHeader(row, separator));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isHeader(List<String> cells, FieldNames names) {
    try {
      Map<String, String> fieldByName = names.resolveFields(cells);
      List<String> fields = cells.stream().map(name -> fieldByName.getOrDefault(name, "")).toList();
      return fields.containsAll(ROW_PER_EVENT_COLUMNS)
          || (names.hasCallTimes(cells) && fields.containsAll(ROW_PER_OPERATION_COLUMNS));
    } catch (IllegalArgumentException e) {
      // A header in which two columns mean the same field; the reader reports that later.
      return true;
    }
  }
}
