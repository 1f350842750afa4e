package minos.untested;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One thing that a run could have tested and did not.
 *
 * @param subject its name, which is the same in every run: {@code power loss}
 * @param reason why it was left out
 * @param remedy what the user can do to have it tested
 */
public record NotTested(
    Kind kind, Importance importance, String subject, String reason, String remedy) {
  /** What was left out. */
  public enum Kind {
    FAULTS,
    OPERATIONS,
    OBJECTS,
    NODES
  }

  /** How much the omission weakens a passing verdict, the most important first. */
  public enum Importance {
    /** The verdict is unknown: the user configured the item, or a pass means nothing without it. */
    REQUIRED,
    /** Many bugs appear only if the item is tested. */
    HIGH,
    LOW
  }

  /** Sorts entries by importance; the sort is stable. */
  public static List<NotTested> sorted(Stream<NotTested> entries) {
    return entries.sorted(Comparator.comparing(NotTested::importance)).toList();
  }

  /**
   * Returns the entries common to all runs. The wording is that of the run with the fewest gaps,
   * whose remedy is the most useful.
   */
  public static List<NotTested> commonTo(List<List<NotTested>> runs) {
    List<NotTested> fewestGaps =
        runs.stream().min(Comparator.comparingInt(List::size)).orElse(List.of());
    return fewestGaps.stream()
        .filter(
            entry -> runs.stream().allMatch(run -> run.stream().anyMatch(entry::hasSameSubject)))
        .toList();
  }

  public boolean hasSameSubject(NotTested other) {
    return kind == other.kind && subject.equals(other.subject);
  }

  public boolean isRequired() {
    return importance == Importance.REQUIRED;
  }

  /** A copy that makes the verdict unknown. */
  public NotTested asRequired() {
    return new NotTested(kind, Importance.REQUIRED, subject, reason, remedy);
  }

  /** Returns a copy with its strings transformed, for example to redact secrets. */
  public NotTested mapStrings(UnaryOperator<String> mapper) {
    return new NotTested(
        kind, importance, mapper.apply(subject), mapper.apply(reason), mapper.apply(remedy));
  }
}
