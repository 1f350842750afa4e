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
   * @param ordered by their beginnings
   */
  static Optional<String> first(List<Entry> ordered) {
    for (int later = 1; later < ordered.size(); later++) {
      for (Entry open : ordered.subList(0, later)) {
        Entry next = ordered.get(later);
        Optional<String> why = open.isOpenAt(next.begin()) ? between(open, next) : Optional.empty();
        if (why.isPresent()) {
          return Optional.of(
              "%s cannot begin while %s is active: %s"
                  .formatted(next.labelWithTime(), open.labelWithTime(), why.get()));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> between(Entry open, Entry next) {
    Family family = next.fault().family();
    if (family == Family.PARTITION && open.fault().family() == family) {
      return open.fault().type().manner() == next.fault().type().manner()
          ? Optional.empty()
          : Optional.of("simultaneous partitions must all drop, all reject or all flap");
    }
    if (family == Family.PACKETS && open.fault().family() == family) {
      return isSameTrouble(open.fault(), next.fault())
          ? Optional.empty()
          : Optional.of("simultaneous packet faults must have the same type and amount");
    }
    Set<String> both = new TreeSet<>(FaultFootprint.nodes(open.fault()));
    both.retainAll(FaultFootprint.nodes(next.fault()));
    return both.isEmpty() ? Optional.empty() : onOneNode(open, next, String.join(", ", both));
  }

  private static Optional<String> onOneNode(Entry open, Entry next, String nodes) {
    if (open.fault().family().has(FamilyTrait.TAKES_NODES_DOWN)
        && next.fault().type().requiredState() != TargetChooser.RequiredState.ANY) {
      return Optional.of(nodes + " is down at that time");
    }
    return open.fault().family() == next.fault().family() && open.fault().family() != Family.MEMBERS
        ? Optional.of(nodes + " can have only one such fault at a time")
        : Optional.empty();
  }

  private static boolean isSameTrouble(Fault open, Fault next) {
    return open.type().equals(next.type())
        && open instanceof Fault.Resolved(Fault as, FaultValue amounts)
        && next instanceof Fault.Resolved(Fault other, FaultValue others)
        && Set.copyOf(amounts.amounts().values()).equals(Set.copyOf(others.amounts().values()));
  }
}
