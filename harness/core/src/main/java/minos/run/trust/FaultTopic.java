package minos.run.trust;

import java.util.List;
import java.util.stream.Stream;
import minos.fault.BugClass;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.untested.NotTested.Importance;

/**
 * Types of faults that provoke the same bugs, as users think of them. A run has tested a topic if
 * one of its types was effective and observed.
 *
 * @param types the first one is the usual one
 * @param toEnable what a described store usually needs for it
 */
record FaultTopic(String name, Importance importance, String toEnable, List<FaultType> types) {
  static final FaultTopic PARTITIONS = of(BugClass.PARTITIONS);
  static final FaultTopic DAMAGED_SNAPSHOTS = of(BugClass.DAMAGED_SNAPSHOTS);
  static final List<FaultTopic> BUILT_IN =
      Stream.of(BugClass.values()).map(FaultTopic::of).toList();

  private static FaultTopic of(BugClass bugs) {
    return new FaultTopic(bugs.title(), bugs.importance(), bugs.toEnable(), bugs.types());
  }

  /** A fault that the description defines. */
  static FaultTopic custom(FaultType type) {
    return new FaultTopic(
        "the fault " + type.label(),
        Importance.HIGH,
        "define it for a role that faults hit",
        List.of(type));
  }

  Fault.Family family() {
    return types.getFirst().family();
  }

  boolean has(Fault fault) {
    return types.contains(fault.type());
  }
}
