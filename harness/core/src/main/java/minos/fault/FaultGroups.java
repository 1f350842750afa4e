package minos.fault;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Groups the types of faults that show the same bugs. Most families are a group, and so is each
 * fault of a description. The names are a part of fingerprints, so they never change.
 */
public final class FaultGroups {
  public static final String KILL = BuiltInFaultType.KILL.label();
  public static final String POWER_LOSS = BuiltInFaultType.POWER_LOSS.label();

  private static final String NETWORK = "network";

  /** The groups that kill a server, and do more. */
  private static final Set<String> STRONGER_THAN_KILL =
      Set.of(
          POWER_LOSS,
          Fault.Family.DISK.label(),
          Fault.Family.WIPE.label(),
          Fault.Family.UPGRADE.label());

  private FaultGroups() {}

  public static String of(FaultType type) {
    if (type.losesPower() || type == BuiltInFaultType.POWER_LOSS_AT_CALL) {
      return POWER_LOSS;
    }
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      return Fault.Family.PAUSE.label();
    }
    if (type == BuiltInFaultType.ERROR_AT_CALL) {
      return Fault.Family.DISK.label();
    }
    // To a node, packets that are late or lost look like a short partition.
    if (type.family().has(FamilyTrait.OF_LINKS)) {
      return NETWORK;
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
    // To its peers, a paused node is one that the network has cut off.
    if (group.equals(Fault.Family.PAUSE.label())) {
      return List.of(group, NETWORK);
    }
    return STRONGER_THAN_KILL.contains(group) ? List.of(group, KILL) : List.of(group);
  }

  /** {@code kill} and the faults of a description name themselves; {@code disk} needs a noun. */
  public static String inWords(String group) {
    return Set.of(NETWORK, "clock", "disk", "members", "resources").contains(group)
        ? group + " faults"
        : group;
  }
}
