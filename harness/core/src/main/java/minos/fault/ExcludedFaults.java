package minos.fault;

import java.util.Collections;
import java.util.List;

/**
 * The {@linkplain FaultGroups groups of faults} that {@code --faults} excludes. Stronger faults are
 * excluded too: {@code available,-kill} also excludes power losses.
 */
public record ExcludedFaults(List<String> groups) {
  private static final String EXCLUSION_PREFIX = "-";

  /**
   * Extracts the exclusions from a list of names.
   *
   * @param names as in {@code --faults}
   */
  public static ExcludedFaults fromNames(List<String> names) {
    return new ExcludedFaults(
        names.stream()
            .filter(name -> name.startsWith(EXCLUSION_PREFIX))
            .map(name -> name.substring(EXCLUSION_PREFIX.length()))
            .toList());
  }

  /** The names that are not exclusions. */
  public static List<String> withoutExclusions(List<String> names) {
    return names.stream().filter(name -> !name.startsWith(EXCLUSION_PREFIX)).toList();
  }

  /** Adds an exclusion to a value of {@code --faults}. */
  public static String appendExclusion(String faults, String group) {
    return faults + "," + EXCLUSION_PREFIX + group;
  }

  public boolean contains(FaultType type) {
    return !Collections.disjoint(groups, FaultGroups.selfAndWeaker(FaultGroups.of(type)));
  }

  /**
   * Returns the selected faults without the excluded groups.
   *
   * @throws IllegalArgumentException if a group is unknown, or no fault is left
   */
  List<NamedFaults> removeFrom(List<NamedFaults> selected, FaultSupport support) {
    List<String> knownGroups = support.types().stream().map(FaultGroups::of).distinct().toList();
    for (String group : groups) {
      if (!knownGroups.contains(group)) {
        throw new IllegalArgumentException(
            "cannot leave out '%s'; name one of %s"
                .formatted(group, String.join(", ", knownGroups)));
      }
    }
    List<NamedFaults> remaining =
        selected.stream()
            .map(kind ->
                new NamedFaults(
                    kind.name(),
                    kind.faults().stream().filter(fault -> !contains(fault.type())).toList()))
            .filter(kind -> !kind.faults().isEmpty())
            .toList();
    if (remaining.isEmpty()) {
      throw new IllegalArgumentException("no fault is left; select more, or use --faults none");
    }
    return remaining;
  }
}
