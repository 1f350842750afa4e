package minos.fault.schedule;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultSchedule.Step;
import minos.fault.schedule.TimedRounds.Round;
import minos.generate.Seed;

/**
 * A minority of the nodes loses its vote, and in the middle of that change a partition separates
 * the leader and a majority of the new voters from a majority of the old ones. Both sides can have
 * a leader, unless both majorities decide together. With three nodes or an even number, the second
 * side misses that majority by one node, so the partition only disturbs the change.
 *
 * <p>Messages of the second side are delayed: it knows the change, but not yet its end, for as long
 * as one message takes.
 */
final class MembershipSplit {
  /** The names of its faults, as users select them. */
  static final List<String> FAULTS =
      List.of(
          "packets-delay-one", "members-transfer-follower", "members-demote-minority", "partition");

  private static final long MILLISECOND = 1_000_000;
  private static final int DELAY_MIN = 20;
  private static final int DELAY_MAX = 100;

  private MembershipSplit() {}

  static Round round(List<String> nodes, Pace pace, Seed seed) {
    List<String> order = seed.child("order").shuffle(nodes);
    int voters = nodes.size() / 2 + 1;
    int first = voters / 2 + 1;
    long delay = seed.child("delay").between(DELAY_MIN, DELAY_MAX);
    Map<String, Long> delays =
        order.subList(first, nodes.size()).stream()
            .collect(Collectors.toMap(Function.identity(), node -> delay));

    long transfer = pace.lastsMin() / 8;
    long change = 2 * transfer;
    // The change takes a message to the second side, its answer, and another message.
    long split = change + seed.child("split").between(delay, 4 * delay) * MILLISECOND;
    long end = split + seed.child("lasts").between(pace.lastsMin(), pace.lastsMax());
    List<Step> steps =
        List.of(
            Step.inject(
                0,
                new Fault.Resolved(
                    Fault.on(BuiltInFaultType.PACKETS_DELAY, order),
                    new FaultValue.Amounts(delays))),
            Step.inject(transfer, Fault.on(BuiltInFaultType.MEMBERS_TRANSFER, order.subList(0, 1))),
            new Step(
                change,
                new FaultAction.Inject(
                    Fault.on(BuiltInFaultType.MEMBERS_DEMOTE, order.subList(voters, nodes.size()))),
                false),
            Step.inject(split, MajorityShift.isolation(order.subList(0, first))),
            Step.heal(end, Fault.Family.PARTITION),
            Step.heal(end, Fault.Family.PACKETS),
            Step.heal(end, Fault.Family.MEMBERS));
    return Round.withPause(steps, pace, seed);
  }
}
