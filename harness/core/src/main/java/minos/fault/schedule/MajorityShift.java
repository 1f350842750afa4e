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
 * One majority of the nodes works without the others, and then another majority, which has as few
 * nodes of the first one as possible. Only these common nodes know what the first majority has
 * acknowledged, so another fault hits them at the change.
 *
 * @param during a fault that lasts from before the first partition to the end of the second
 * @param atChange the fault at the change
 */
record MajorityShift(Optional<Fault> during, Fault atChange) {
  Round round(List<String> nodes, Pace pace, Seed seed) {
    List<String> order = seed.child("order").shuffle(nodes);
    int majority = nodes.size() / 2 + 1;
    int others = nodes.size() - majority;
    List<String> common = order.subList(others, majority);
    Fault hit = on(common, atChange);
    long first =
        during.isEmpty()
            ? 0
            : seed.child("begin").between(pace.lastsMin() / 8, pace.lastsMin() / 2);
    long change = first + seed.child("first").between(pace.lastsMin(), pace.lastsMax());
    long end = change + seed.child("second").between(pace.lastsMin(), pace.lastsMax());
    long hitAt = change + seed.child("hit").between(0, SchedulePattern.TOGETHER_NANOS);
    List<Step> steps = new ArrayList<>();
    during.ifPresent(fault -> steps.add(Step.inject(0, on(common, fault))));
    steps.add(Step.inject(first, isolation(order.subList(majority, nodes.size()))));
    steps.add(Step.heal(change, Fault.Family.PARTITION));
    steps.add(Step.inject(change, isolation(order.subList(0, others))));
    steps.add(Step.inject(hitAt, hit));
    steps.add(Step.heal(end, Fault.Family.PARTITION));
    // Only a majority that knows a node can add it again.
    boolean isRemoved = hit.family() == Fault.Family.WIPE || hit.family() == Fault.Family.MEMBERS;
    long lasts = seed.child("lasts").between(0, (end - change) / 4);
    steps.add(Step.heal(isRemoved ? end : hitAt + lasts, hit.family()));
    during.ifPresent(fault -> steps.add(Step.heal(end, fault.family())));
    steps.sort(Comparator.comparingLong(Step::nanos)); // stable: heals before it isolates others
    return new Round(steps, end + seed.child("quiet").between(pace.quietMin(), pace.quietMax()));
  }

  /** The fault on these nodes, if it would hit any one node otherwise. */
  private static Fault on(List<String> nodes, Fault fault) {
    return fault.scope() == AutomaticTargetNodes.ONE ? Fault.on(fault.type(), nodes) : fault;
  }

  static Fault isolation(List<String> nodes) {
    return new Fault.Partition(BuiltInFaultType.PARTITION, new ExplicitTargetNodes(nodes));
  }
}
