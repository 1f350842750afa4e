package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.DELAY;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.util.List;
import java.util.function.Predicate;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws the rounds in which two nodes may believe that they lead. A clean partition allows that for
 * milliseconds at most; slow links stretch it. Delays are in election times.
 */
record TwoLeadersRound(DenseTargets targets, RoundBuilder steps) {
  static final Predicate<FaultType> REMOVAL = BuiltInFaultType.MEMBERS_REMOVE::equals;

  boolean canUse(Predicate<FaultType> filter) {
    return targets.followers().size() > 1 && steps.has(PARTITION) && steps.has(filter);
  }

  /**
   * The leader's messages arrive after the election of its successor. That one is then cut off, so
   * that a node leads that may have accepted them.
   */
  List<RoundStep> lateAppends() {
    RoundStep delayHeal = delayLeader(1.3);
    steps.waitElectionTimes(2);
    RoundStep successorHeal = steps.inject(PARTITION, DenseTargets::leader);
    steps.add(delayHeal);
    steps.awaitElection();
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(successorHeal);
    return steps.finish();
  }

  /**
   * The delay grows in steps that are too small for a timeout. Then the followers stop hearing the
   * leader, which still gets their old replies while they replace it.
   */
  List<RoundStep> lateReplies() {

    for (double delay : List.of(0.5, 1.0, 1.5)) {
      delayLeader(delay);
      steps.waitElectionTimes(0.5);
    }
    RoundStep heal = steps.inject(PARTITION, (now, type) -> targets.cutLeaderOutbound(type));
    steps.waitElectionTimes(1.5);
    steps.add(heal);
    steps.add(new RoundStep.Perform(new FaultAction.Heal(Fault.Family.PACKETS)));
    return steps.finish();
  }

  /** Two candidates that cannot hear each other both need the vote of the restarted leader. */
  List<RoundStep> rivalCandidates() {
    List<String> voter = List.of(targets.leader());
    RoundStep splitHeal = steps.inject(PARTITION, (now, type) -> targets.splitFollowers(type));
    RoundStep delayHeal = delayLeader(0.2);
    steps.add(steps.inject(KILL, voter));
    if (targets.view().hasSeen(Kind.VOTE) && steps.nextSeed().flip()) {
      steps.await(Kind.VOTE, Purpose.TRIGGER);
      steps.add(steps.inject(KILL, voter)); // it must remember whom it has voted for
    }
    steps.await(Kind.LEADER, Purpose.TRIGGER);
    steps.add(delayHeal);
    steps.waitElectionTimes(0.5);
    steps.add(splitHeal);
    return steps.finish();
  }

  /** Removes a member, and cuts the others into halves, of which neither is a majority. */
  List<RoundStep> evenSplit() {
    RoundStep readmit = steps.inject(REMOVAL, List.of(targets.followers().getLast()));
    RoundStep heal = steps.inject(PARTITION, (now, type) -> targets.leaderInLargestMinority(type));
    steps.waitElectionTimes(1.5);
    steps.add(heal);
    steps.await(Kind.WRITE, Purpose.RECOVERY);
    steps.add(readmit);
    return steps.finish();
  }

  private RoundStep delayLeader(double electionTimes) {
    FaultType type = steps.draw(DELAY);
    return steps.inject(
        type,
        /* isAwaited= */ true,
        (view, electionNanos) -> targets.delayLeader(type, (long) (electionTimes * electionNanos)));
  }
}
