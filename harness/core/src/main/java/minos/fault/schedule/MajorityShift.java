package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.schedule.FaultSchedule.Step;
import minos.fault.schedule.TimedRounds.Round;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.generate.Seed;

/**
 * Partitions off one minority, then another, so that the two majorities barely overlap. In the
 * second majority, only the nodes shared by both hold the first majority's writes. Another fault
 * hits these nodes at the switch from the first partition to the second.
 *
 * @param background a fault that spans both partitions
 * @param switchFault the fault at the switch
 */
record MajorityShift(Optional<Fault> background, Fault switchFault) {
  Round round(List<String> nodes, Pace pace, Seed seed) {
    List<String> order = seed.child("order").shuffle(nodes);
    int majoritySize = nodes.size() / 2 + 1;
    int minoritySize = nodes.size() - majoritySize;
    List<String> sharedNodes = order.subList(minoritySize, majoritySize);
    List<String> firstMinority = order.subList(majoritySize, nodes.size());
    List<String> secondMinority = order.subList(0, minoritySize);
    Fault targetedSwitchFault = retarget(sharedNodes, switchFault);
    long startAt =
        background.isEmpty()
            ? 0
            : seed.child("begin").between(pace.durationMinNanos() / 8, pace.durationMinNanos() / 2);
    long switchAt =
        startAt + seed.child("first").between(pace.durationMinNanos(), pace.durationMaxNanos());
    long endAt =
        switchAt + seed.child("second").between(pace.durationMinNanos(), pace.durationMaxNanos());
    long switchFaultAt =
        switchAt + seed.child("hit").between(0, SchedulePattern.SIMULTANEOUS_NANOS);
    List<Step> steps = new ArrayList<>();
    background.ifPresent(fault -> steps.add(Step.inject(0, retarget(sharedNodes, fault))));
    steps.add(Step.inject(startAt, partitionIsolating(firstMinority)));
    steps.add(Step.heal(switchAt, Fault.Family.PARTITION));
    steps.add(Step.inject(switchAt, partitionIsolating(secondMinority)));
    steps.add(Step.inject(switchFaultAt, targetedSwitchFault));
    steps.add(Step.heal(endAt, Fault.Family.PARTITION));
    // Readmitting a node needs a majority, so such a fault is healed only after the partition.
    boolean removesNodes =
        targetedSwitchFault.family() == Fault.Family.WIPE
            || targetedSwitchFault.family() == Fault.Family.MEMBERS;
    long earlyHealAt = switchFaultAt + seed.child("lasts").between(0, (endAt - switchAt) / 4);
    steps.add(Step.heal(removesNodes ? endAt : earlyHealAt, targetedSwitchFault.family()));
    background.ifPresent(fault -> steps.add(Step.heal(endAt, fault.family())));
    // The sort is stable, so the first partition heals before the second one begins.
    steps.sort(Comparator.comparingLong(Step::nanos));
    return new Round(
        steps, endAt + seed.child("quiet").between(pace.quietMinNanos(), pace.quietMaxNanos()));
  }

  /** Retargets a single-node fault at these nodes; returns any other fault unchanged. */
  private static Fault retarget(List<String> nodes, Fault fault) {
    return fault.target() == AutomaticTargetNodes.ONE ? Fault.onNodes(fault.type(), nodes) : fault;
  }

  static Fault partitionIsolating(List<String> nodes) {
    return new Fault.Partition(BuiltInFaultType.PARTITION, new ExplicitTargetNodes(nodes));
  }
}
