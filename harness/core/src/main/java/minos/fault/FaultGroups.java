package minos.fault;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Groups the types of faults that show the same bugs. A group is a family, except that all ways to
 * end a server are either {@code kill} or {@code power-loss}, and that each fault of a description
 * is a group of its own. The names are a part of fingerprints, so they never change.
 */
public final class FaultGroups {
  public static final String KILL = BuiltInFaultType.KILL.label();
  public static final String POWER_LOSS = BuiltInFaultType.POWER_LOSS.label();

  /** What a group does besides: a power loss also kills, and a partition also delays packets. */
  private static final Map<String, String> WEAKER =
      Map.of(
          POWER_LOSS,
          KILL,
          Fault.Family.DISK.label(),
          KILL,
          Fault.Family.WIPE.label(),
          KILL,
          Fault.Family.UPGRADE.label(),
          KILL,
          Fault.Family.PARTITION.label(),
          Fault.Family.PACKETS.label());

  private FaultGroups() {}

  public static String of(FaultType type) {
    if (type.losesPower() || type == BuiltInFaultType.POWER_LOSS_AT_CALL) {
      return POWER_LOSS;
    }
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      return Fault.Family.PAUSE.label();
    }
    if (type.family() == Fault.Family.CRASH) {
      return KILL;
    }
    return type.family() == Fault.Family.CUSTOM ? type.label() : type.family().label();
  }

  /** The groups of some faults, sorted. */
  public static List<String> of(Stream<Fault> faults) {
    return faults.map(fault -> of(fault.type())).distinct().sorted().toList();
  }

  /** A group, and the one whose bugs it shows, too. */
  public static List<String> withWeaker(String group) {
    return Stream.concat(Stream.of(group), Stream.ofNullable(WEAKER.get(group))).toList();
  }
}
