package minos.history.read.csv;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.history.format.FieldNames;

/**
 * Where the column names of a CSV file are, and which character separates them. Spreadsheets may
 * have a title and blank rows above them.
 *
 * @param rowsAbove number of lines above them
 */
public record CsvHeader(int rowsAbove, char separator) {
  private static final char[] SEPARATORS = {',', ';', '\t'};
  private static final int ROWS_MAX = 20;
  private static final Set<String> EVENT_COLUMNS = Set.of("process", "type", "f");
  private static final Set<String> OPERATION_COLUMNS = Set.of("process", "f");

  /** Finds the names of the columns in a text; empty if they are not those of a history. */
  public static Optional<CsvHeader> find(byte[] head, FieldNames names) {
    List<String> lines = new String(head, StandardCharsets.UTF_8).lines().limit(ROWS_MAX).toList();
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
      Map<String, String> meanings = names.resolveFields(cells);
      List<String> parts = cells.stream().map(name -> meanings.getOrDefault(name, "")).toList();
      return parts.containsAll(EVENT_COLUMNS)
          || (names.hasCallTimes(cells) && parts.containsAll(OPERATION_COLUMNS));
    } catch (IllegalArgumentException e) {
      // Two columns may mean the same field; the reader reports that later.
      return true;
    }
  }
}
