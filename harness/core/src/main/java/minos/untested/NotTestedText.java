package minos.untested;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Formats what was not tested as text. */
public final class NotTestedText {
  private static final int LINES_MAX = 9;
  private static final int MOST_USEFUL = 3;

  private NotTestedText() {}

  /**
   * Returns a few lines that explain the important entries, and a last line that names the rest.
   *
   * @param entries the entries, the most important first
   * @param file the file that explains the rest
   */
  public static List<String> brief(List<NotTested> entries, String file) {
    List<String> lines = new ArrayList<>();
    List<NotTested> others = new ArrayList<>(entries);
    byCause(
            entries.stream()
                .filter(entry -> entry.importance() != NotTested.Importance.LOW)
                .toList())
        .stream()
        .limit(LINES_MAX)
        .forEach(group -> {
          lines.add(line(group));
          others.removeAll(group);
        });
    if (!others.isEmpty()) {
      lines.add("%s%s: see %s".formatted(lines.isEmpty() ? "" : "also ", names(others), file));
    }
    return lines;
  }

  /**
   * A line for each of the three most important causes, and a last one that counts the other
   * entries.
   *
   * @param entries the most important first
   * @param file lists the others
   */
  public static List<String> mostUseful(List<NotTested> entries, String file) {
    List<List<NotTested>> shown = byCause(entries).stream().limit(MOST_USEFUL).toList();
    List<String> lines = new ArrayList<>(shown.stream().map(NotTestedText::line).toList());
    int others = entries.size() - shown.stream().mapToInt(List::size).sum();
    if (others > 0) {
      lines.add("%d more: see %s".formatted(others, file));
    }
    return lines;
  }

  /** A sentence for each cause: {@code Not tested: partitions: REASON; REMEDY.} */
  public static List<String> sentences(List<NotTested> entries) {
    return byCause(entries).stream().map(group -> "Not tested: " + line(group) + ".").toList();
  }

  private static Collection<List<NotTested>> byCause(List<NotTested> entries) {
    return entries.stream()
        .collect(
            Collectors.groupingBy(
                entry -> List.of(entry.reason(), entry.remedy()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values();
  }

  private static String line(List<NotTested> group) {
    return "%s: %s; %s"
        .formatted(names(group), group.getFirst().reason(), group.getFirst().remedy());
  }

  private static String names(List<NotTested> entries) {
    return entries.stream().map(NotTested::what).collect(Collectors.joining(", "));
  }
}
