package minos.fault;

import java.util.List;
import minos.untested.NotTested.Importance;

/**
 * A user-facing category of fault types that trigger the same bugs. The topic counts as tested once
 * such a fault was effective and visible to clients.
 *
 * @param types the fault types, the most typical first
 * @param remedy how a user can usually enable these faults
 */
public record FaultTopic(String name, Importance importance, String remedy, List<FaultType> types) {

  /** The topic of a custom fault. */
  public static FaultTopic custom(FaultType type) {
    return new FaultTopic(
        "the fault " + type.label(),
        Importance.HIGH,
        "define it for a role that faults hit",
        List.of(type));
  }

  /** The family (fault types that are healed together) of the most typical type. */
  public Fault.Family family() {
    return types.getFirst().family();
  }

  public boolean includes(Fault fault) {
    return types.contains(fault.type());
  }
}
