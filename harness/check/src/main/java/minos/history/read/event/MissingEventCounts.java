package minos.history.read.event;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts of the events that a history lacks because malformed lines were skipped.
 *
 * @param counts the count of each kind that occurs; {@code NOTHING} counts the skipped lines that
 *     lost no event
 */
public record MissingEventCounts(Map<MissingEventKind, Long> counts) {
  public static final MissingEventCounts NONE = new MissingEventCounts(Map.of());

  public MissingEventCounts {
    counts = Map.copyOf(counts);
  }

  /** Number of skipped lines. */
  public long lineCount() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Whether the skipped lines may hide a violation, so that a valid verdict is not certain. */
  public boolean mayHideViolation() {
    return counts.keySet().stream().anyMatch(kind -> kind != MissingEventKind.NOTHING);
  }

  /**
   * Whether skipping the lines may have caused a false violation, so an invalid verdict is not
   * certain.
   */
  public boolean mayCauseFalseAlarm() {
    return counts.keySet().stream().anyMatch(MissingEventKind::mayLoseOperation);
  }

  /**
   * Returns the counts for machine-readable output, keyed by labels such as {@code
   * missing-completion}.
   */
  public SortedMap<String, Long> byLabel() {
    SortedMap<String, Long> all = new TreeMap<>();
    counts.forEach(
        (kind, count) -> all.put(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), count));
    return all;
  }

  /** Formats the counts of lost events: {@code 2 completions, 1 invocation}. May be empty. */
  public String describe() {
    return Arrays.stream(MissingEventKind.values())
        .filter(kind -> kind != MissingEventKind.NOTHING && counts.containsKey(kind))
        .map(kind -> kind.formatCount(counts.getOrDefault(kind, 0L)))
        .collect(Collectors.joining(", "));
  }
}
