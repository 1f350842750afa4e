package minos.cluster;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The groups of capabilities from which a world declares what it has. A capability in no group is
 * absent from every world that does not name it.
 */
public final class Capabilities {
  /** Those that need only the operating system; see {@link Capability#needsHelp}. */
  public static final Set<Capability> WITHOUT_HELP =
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

  /** Those of nodes whose disks and clocks Minos controls. */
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

  /** Those that the store decides on, if Minos starts its nodes. */
  public static final Set<Capability> OF_STORE =
      Set.of(
          Capability.KILL_FOR_GOOD,
          Capability.CRASH_POINT,
          Capability.MEMBERSHIP,
          Capability.MEMBER_ROLES,
          Capability.SPARES,
          Capability.UPGRADE,
          Capability.CUSTOM_FAULTS);

  private Capabilities() {}

  /** Every capability outside the given groups, with the reason; the map can be changed. */
  public static Map<Capability, String> lacksAllBut(List<Set<Capability>> available, String why) {
    Map<Capability, String> lacks = new EnumMap<>(Capability.class);
    for (Capability capability : Capability.values()) {
      if (available.stream().noneMatch(group -> group.contains(capability))) {
        lacks.put(capability, why);
      }
    }
    return lacks;
  }

  /** The capabilities of which a system has none unless it helps with them. */
  public static Map<Capability, String> lacksWithoutHelp(String system) {
    return lacksAllBut(List.of(WITHOUT_HELP), system + " nodes do not support it");
  }
}
