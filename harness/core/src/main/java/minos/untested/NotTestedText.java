package minos.untested;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats {@link NotTested} entries for reports. Entries with the same cause, that is, the same
 * reason and remedy, share a line.
 */
public final class NotTestedText {
  private static final int LINES_MAX = 9;
  private static final int TOP_CAUSES = 3;

  private NotTestedText() {}

  /**
   * Returns a few lines that explain the important entries, and a last line that names the rest.
   *
   * @param entries the entries, the most important first
   * @param file the file that explains the rest
   */
  public static List<String> briefLines(List<NotTested> entries, String file) {
    List<String> lines = new ArrayList<>();
    List<NotTested> unexplained = new ArrayList<>(entries);
    List<NotTested> important =
        entries.stream().filter(entry -> entry.importance() != NotTested.Importance.LOW).toList();
    groupByCause(important).stream()
        .limit(LINES_MAX)
        .forEach(group -> {
          lines.add(line(group));
          unexplained.removeAll(group);
        });
    if (!unexplained.isEmpty()) {
      lines.add("%s%s: see %s".formatted(lines.isEmpty() ? "" : "also ", names(unexplained), file));
    }
    return lines;
  }

  /**
   * A line for each of the top three causes, plus a count of the other entries.
   *
   * @param entries sorted by importance
   * @param file the file that lists the rest
   */
  public static List<String> topCauses(List<NotTested> entries, String file) {
    List<List<NotTested>> shown = groupByCause(entries).stream().limit(TOP_CAUSES).toList();
    List<String> lines = new ArrayList<>(shown.stream().map(NotTestedText::line).toList());
    int omittedCount = entries.size() - shown.stream().mapToInt(List::size).sum();
    if (omittedCount > 0) {
      lines.add("%d more: see %s".formatted(omittedCount, file));
    }
    return lines;
  }

  /** A sentence for each cause: {@code Not tested: partitions: REASON; REMEDY.} */
  public static List<String> sentences(List<NotTested> entries) {
    return groupByCause(entries).stream().map(group -> "Not tested: " + line(group) + ".").toList();
  }

  private static Collection<List<NotTested>> groupByCause(List<NotTested> entries) {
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
    return entries.stream().map(NotTested::subject).collect(Collectors.joining(", "));
  }
}
