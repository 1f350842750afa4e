package minos.untested;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One thing that a run could have tested and did not.
 *
 * @param what its name, which is the same in every run: {@code power loss}
 * @param reason why it was left out
 * @param remedy what the user can do to have it tested
 */
public record NotTested(
    Kind kind, Importance importance, String what, String reason, String remedy) {
  /** What was left out. */
  public enum Kind {
    FAULTS,
    OPERATIONS,
    OBJECTS,
    NODES
  }

  /** How much it limits a pass, the most important first. */
  public enum Importance {
    /** The user described it, or no pass means anything without it: the run is unknown. */
    REQUIRED,
    /** Many bugs show only with it. */
    HIGH,
    LOW
  }

  /** Sorts entries by importance, and keeps the order of equals. */
  public static List<NotTested> sorted(Stream<NotTested> entries) {
    return entries.sorted(Comparator.comparing(NotTested::importance)).toList();
  }

  /** The entries that all of these runs have, in the words of the first. */
  public static List<NotTested> commonTo(List<List<NotTested>> runs) {
    return runs.stream()
        .limit(1)
        .flatMap(List::stream)
        .filter(entry -> runs.stream().allMatch(run -> run.stream().anyMatch(entry::isAboutSame)))
        .toList();
  }

  private boolean isAboutSame(NotTested other) {
    return kind == other.kind && what.equals(other.what);
  }

  public boolean isRequired() {
    return importance == Importance.REQUIRED;
  }

  /** A copy that makes the run unknown. */
  public NotTested required() {
    return new NotTested(kind, Importance.REQUIRED, what, reason, remedy);
  }

  /** A copy with other texts, such as without secrets. */
  public NotTested mapTexts(UnaryOperator<String> change) {
    return new NotTested(
        kind, importance, change.apply(what), change.apply(reason), change.apply(remedy));
  }
}
