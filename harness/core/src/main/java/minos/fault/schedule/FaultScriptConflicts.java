package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultScript.Entry;
import minos.fault.target.TargetChooser;

/** Finds faults of a script that cannot be active at the same time. */
final class FaultScriptConflicts {

  private FaultScriptConflicts() {}

  /**
   * Describes the first two faults that conflict, in one sentence.
   *
   * @param ordered sorted by start time
   */
  static Optional<String> findFirst(List<Entry> ordered) {
    for (int later = 1; later < ordered.size(); later++) {
      for (Entry active : ordered.subList(0, later)) {
        Entry next = ordered.get(later);
        Optional<String> reason =
            active.isActiveAt(next.startNanos()) ? pairConflict(active, next) : Optional.empty();
        if (reason.isPresent()) {
          return Optional.of(
              "%s cannot begin while %s is active: %s"
                  .formatted(next.labelWithTime(), active.labelWithTime(), reason.get()));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> pairConflict(Entry active, Entry next) {
    Family family = next.fault().family();
    if (family == Family.PARTITION && active.fault().family() == family) {
      return active.fault().type().dropMode() == next.fault().type().dropMode()
          ? Optional.empty()
          : Optional.of("simultaneous partitions must all drop, all reject or all flap");
    }
    if (family == Family.PACKETS && active.fault().family() == family) {
      return canMerge(active.fault(), next.fault())
          ? Optional.empty()
          : Optional.of(
              "simultaneous packet faults must have the same type and amount, or the same type and"
                  + " nodes");
    }
    Set<String> sharedNodes = new TreeSet<>(FaultFootprint.knownTargetNodes(active.fault()));
    sharedNodes.retainAll(FaultFootprint.knownTargetNodes(next.fault()));
    return sharedNodes.isEmpty()
        ? Optional.empty()
        : nodeConflict(active, next, String.join(", ", sharedNodes));
  }

  private static Optional<String> nodeConflict(Entry active, Entry next, String nodes) {
    boolean needsNodeThatIsDown =
        active.fault().family().has(FamilyTrait.TAKES_NODES_DOWN)
            && next.fault().type().requiredState() != TargetChooser.RequiredState.ANY;
    if (needsNodeThatIsDown) {
      return Optional.of(nodes + " is down at that time");
    }
    boolean isSameFamily = active.fault().family() == next.fault().family();
    return isSameFamily && active.fault().family() != Family.MEMBERS
        ? Optional.of(nodes + " can have only one such fault at a time")
        : Optional.empty();
  }

  /** A host has one amount for all its links. On the same nodes, the larger amount wins. */
  private static boolean canMerge(Fault active, Fault next) {
    return active.type().equals(next.type())
        && active instanceof Fault.Resolved(Fault activeFault, FaultValue activeValue)
        && next instanceof Fault.Resolved(Fault nextFault, FaultValue nextValue)
        && (activeValue.nodes().equals(nextValue.nodes())
            || Set.copyOf(activeValue.amounts().values())
                .equals(Set.copyOf(nextValue.amounts().values())));
  }
}
