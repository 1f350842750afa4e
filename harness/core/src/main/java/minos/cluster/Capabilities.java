package minos.cluster;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Common sets of capabilities. A world (where nodes run) declares the sets it supports, and lists
 * other capabilities one by one.
 */
public final class Capabilities {
  /**
   * Capabilities that need only the operating system. {@code LOG_FILES}, {@code SNAPSHOT_FILES},
   * {@code LEARNERS} and {@code TRANSFER} are exceptions: they depend on the store, but matter only
   * together with {@code DISK_ROT} or {@code MEMBER_ROLES}, which are not in this set. See {@link
   * Capability#needsHelp}.
   */
  public static final Set<Capability> OS_LEVEL = of(Capability.Group.OS_LEVEL);

  /** Capabilities of nodes whose disks and clocks Minos controls. */
  public static final Set<Capability> DISKS_AND_CLOCKS = of(Capability.Group.DISKS_AND_CLOCKS);

  /** Store-specific capabilities; they require that Minos starts the nodes. */
  public static final Set<Capability> STORE_DEPENDENT = of(Capability.Group.STORE_DEPENDENT);

  private Capabilities() {}

  private static Set<Capability> of(Capability.Group group) {
    return Stream.of(Capability.values())
        .filter(it -> it.group == group)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns a mutable map that marks every capability outside the given sets as missing, with the
   * reason.
   */
  public static Map<Capability, String> allMissingExcept(
      List<Set<Capability>> available, String why) {
    Map<Capability, String> missing = new EnumMap<>(Capability.class);
    for (Capability capability : Capability.values()) {
      if (available.stream().noneMatch(group -> group.contains(capability))) {
        missing.put(capability, why);
      }
    }
    return missing;
  }

  /** The capabilities that a system lacks unless it implements them itself. */
  public static Map<Capability, String> missingByDefault(String system) {
    return allMissingExcept(List.of(OS_LEVEL), system + " nodes do not support it");
  }
}
