package minos.cluster;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Common sets of capabilities. A world (where nodes run) declares the sets it supports, and lists
 * other capabilities one by one.
 */
public final class Capabilities {
  /**
   * Capabilities that need only the operating system. The last four are exceptions: they depend on
   * the store, but matter only together with {@code DISK_ROT} or {@code MEMBER_ROLES}, which are
   * not in this set. See {@link Capability#needsHelp}.
   */
  public static final Set<Capability> OS_LEVEL =
      Set.of(
          Capability.PARTITION,
          Capability.REJECT,
          Capability.PARTITION_CLIENT,
          Capability.PACKETS_LOSS,
          Capability.PACKETS_DELAY,
          Capability.PACKETS_DUPLICATE,
          Capability.PACKETS_NETEM,
          Capability.PACKETS_HALF_OPEN,
          Capability.PACKETS_RATE,
          Capability.KILL,
          Capability.PAUSE,
          Capability.STOP,
          Capability.CPU,
          Capability.MEMORY,
          Capability.LOG_FILES,
          Capability.SNAPSHOT_FILES,
          Capability.LEARNERS,
          Capability.TRANSFER);

  /** Capabilities of nodes whose disks and clocks Minos controls. */
  public static final Set<Capability> DISKS_AND_CLOCKS =
      Set.of(
          Capability.WIPE,
          Capability.WIPE_RESTART,
          Capability.POWER_LOSS,
          Capability.TORN_WRITES,
          Capability.DISK_ROT,
          Capability.DISK_SLOW,
          Capability.DISK_TROUBLE,
          Capability.CLOCK_WALL,
          Capability.CLOCK_RATE);

  /** Store-specific capabilities; they require that Minos starts the nodes. */
  public static final Set<Capability> STORE_DEPENDENT =
      Set.of(
          Capability.KILL_FOR_GOOD,
          Capability.CRASH_POINT,
          Capability.MEMBERSHIP,
          Capability.MEMBER_ROLES,
          Capability.SPARES,
          Capability.UPGRADE,
          Capability.CUSTOM_FAULTS);

  private Capabilities() {}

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
