package minos.history.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts details that a format cannot represent but that do not affect the verdict, such as times.
 */
final class ConversionLosses {
  private final Map<String, Long> counts = new TreeMap<>();

  void add(String kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  /**
   * One line for each kind of loss: the format's name, the kind ("omits nemesis events") and the
   * count.
   */
  List<String> notes(String format) {
    List<String> notes = new ArrayList<>();
    counts.forEach((kind, count) -> notes.add("%s %s (%,d)".formatted(format, kind, count)));
    return notes;
  }
}
