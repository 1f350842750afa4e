package minos.fault;

import java.util.List;
import minos.untested.NotTested.Importance;

/**
 * Types of faults that provoke the same bugs, as users think of them. A run has tested a topic if
 * one of its types was effective and observed.
 *
 * @param types the first one is the usual one
 * @param toEnable what a described store usually needs for it
 */
public record FaultTopic(
    String name, Importance importance, String toEnable, List<FaultType> types) {

  /** A fault that the description defines. */
  public static FaultTopic custom(FaultType type) {
    return new FaultTopic(
        "the fault " + type.label(),
        Importance.HIGH,
        "define it for a role that faults hit",
        List.of(type));
  }

  public Fault.Family family() {
    return types.getFirst().family();
  }

  public boolean has(Fault fault) {
    return types.contains(fault.type());
  }
}
