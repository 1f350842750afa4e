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
 * A round of faults that demotes a minority of the nodes to non-voters, and partitions the cluster
 * mid-change. One side has the leader and a majority of the new voters; the second side has a
 * majority of the old voters. Without joint consensus, both sides can have a leader. With three
 * nodes, or an even number of nodes, the second side lacks a majority, so the partition only
 * disturbs the change.
 *
 * <p>The second side's messages are delayed, so it briefly knows of the change but not of its
 * completion.
 */
final class MembershipSplit {
  /** The names of the faults in this round, as users select them. */
  static final List<String> FAULTS =
      List.of(
          "packets-delay-one", "members-transfer-follower", "members-demote-minority", "partition");

  private static final long MILLISECOND = 1_000_000;
  private static final int DELAY_MIN_MILLIS = 20;
  private static final int DELAY_MAX_MILLIS = 100;

  private MembershipSplit() {}

  static Round round(List<String> nodes, Pace pace, Seed seed) {
    List<String> shuffledNodes = seed.child("order").shuffle(nodes);
    int newVoterCount = nodes.size() / 2 + 1;
    int leaderSideSize = newVoterCount / 2 + 1;
    long delayMillis = seed.child("delay").between(DELAY_MIN_MILLIS, DELAY_MAX_MILLIS);
    List<String> newLeader = shuffledNodes.subList(0, 1);
    List<String> leaderSide = shuffledNodes.subList(0, leaderSideSize);
    List<String> secondSide = shuffledNodes.subList(leaderSideSize, nodes.size());
    List<String> demoted = shuffledNodes.subList(newVoterCount, nodes.size());
    Map<String, Long> delays =
        secondSide.stream().collect(Collectors.toMap(Function.identity(), node -> delayMillis));

    long transferAtNanos = pace.durationMinNanos() / 8;
    long demoteAtNanos = 2 * transferAtNanos;
    // The change takes a round trip to the second side, plus one more message.
    long splitAtNanos =
        demoteAtNanos + seed.child("split").between(delayMillis, 4 * delayMillis) * MILLISECOND;
    long healAtNanos =
        splitAtNanos
            + seed.child("lasts").between(pace.durationMinNanos(), pace.durationMaxNanos());
    List<Step> steps =
        List.of(
            Step.inject(
                0,
                new Fault.Resolved(
                    Fault.onNodes(BuiltInFaultType.PACKETS_DELAY, shuffledNodes),
                    new FaultValue.PacketFaultAmounts(delays))),
            Step.inject(
                transferAtNanos, Fault.onNodes(BuiltInFaultType.MEMBERS_TRANSFER, newLeader)),
            new Step(
                demoteAtNanos,
                new FaultAction.Inject(Fault.onNodes(BuiltInFaultType.MEMBERS_DEMOTE, demoted)),
                /* waitsForCompletion= */ false),
            Step.inject(splitAtNanos, MajorityShift.partitionIsolating(leaderSide)),
            Step.heal(healAtNanos, Fault.Family.PARTITION),
            Step.heal(healAtNanos, Fault.Family.PACKETS),
            Step.heal(healAtNanos, Fault.Family.MEMBERS));
    return Round.withPause(steps, pace, seed);
  }
}
