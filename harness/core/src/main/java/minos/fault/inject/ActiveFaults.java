package minos.fault.inject;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import minos.cluster.Disturbance;
import minos.cluster.Grudge;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;

/**
 * The currently active faults. Injecting or healing another fault must preserve their effects.
 *
 * @param leaders the nodes that claim to be leader, newest first; empty unless the fault that is
 *     being injected needs them
 */
record ActiveFaults(List<Fault.Resolved> all, List<String> leaders) {

  ActiveFaults(List<Fault.Resolved> all) {
    this(all, /* leaders= */ List.of());
  }

  /** The nodes hit by faults of these families. */
  Set<String> nodes(Family... families) {
    return nodes(fault -> List.of(families).contains(fault.family()));
  }

  /** The nodes hit by faults of these types. */
  Set<String> nodes(Collection<FaultType> types) {
    return nodes(fault -> types.contains(fault.type()));
  }

  /**
   * The wiped nodes. They have forgotten their votes, so they stay down until readmitted as new
   * members.
   */
  Set<String> wipedNodes() {
    return nodes(List.of(BuiltInFaultType.WIPE));
  }

  /** The nodes whose processes are ended or paused until a fault is healed. */
  Set<String> downNodes() {
    return nodes(Family.KILL, Family.PAUSE, Family.CRASH, Family.WIPE);
  }

  /** The nodes with a damaged file, which may refuse to start until that is healed. */
  Set<String> damagedNodes() {
    return nodes(fault -> fault.family() == Family.DISK && fault.type().losesData());
  }

  /** The targets of armed faults (waiting for a system call), which may die at any moment. */
  Set<String> armedNodes() {
    return nodes(Fault::isArmed);
  }

  private Set<String> nodes(Predicate<Fault> filter) {
    return all.stream()
        .filter(filter)
        .flatMap(fault -> fault.namedNodes().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** All active partitions, merged into one; empty if there is none. */
  Optional<Grudge> mergedGrudge() {
    return all.stream()
        .filter(fault -> fault.family() == Family.PARTITION)
        .map(fault -> fault.value().grudge().in(fault.type().dropMode()))
        .reduce(Grudge::and);
  }

  /** All active packet faults, merged into one; empty if there is none. */
  Optional<Disturbance> mergedDisturbance() {
    return all.stream().flatMap(fault -> disturbance(fault).stream()).reduce(Disturbance::and);
  }

  private static Optional<Disturbance> disturbance(Fault.Resolved fault) {
    return fault
        .type()
        .packetFault()
        .map(packetFaultType -> new Disturbance(packetFaultType, fault.value().amounts()));
  }
}
