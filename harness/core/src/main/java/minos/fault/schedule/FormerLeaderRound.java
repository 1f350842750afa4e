package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.DELAY;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.StoreEvent.Kind;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a short round of faults in which a deposed leader gets a chance to lead again. The diagrams
 * show three nodes over time: {@code =} is connected, {@code -} is partitioned, {@code E} is
 * elected, and {@code *} restarts.
 *
 * <p>Injecting a fault returns the step that heals it; the fault lasts until that step is added.
 */
record FormerLeaderRound(DenseTargets targets, RoundBuilder steps) {
  /**
   * Whether this round can run. The store must report its leader: inferring the new leader from its
   * first write would be too late, since it has to be cut off before that write.
   */
  boolean isPossible() {
    return targets.view().leader().isPresent()
        && targets.followers().size() > 1
        && steps.has(PARTITION)
        && steps.has(KILL);
  }

  List<RoundStep> draw() {
    if (steps.nextSeed().flip()) {
      returnBeforeNewLeader();
    } else {
      reelectAfterRestart();
    }
    return steps.finish();
  }

  /**
   * The restarted voters have no log entry of the new term yet. Only the term that they stored with
   * their vote tells them to reject the former leader.
   *
   * <pre>
   * former leader ===--------=========
   * new leader    ========E------=====
   * voter         ==========*=========
   * </pre>
   */
  private void returnBeforeNewLeader() {
    // A delay keeps the new leader's first entry in flight until that leader is cut off.
    Optional<RoundStep> delayHeal =
        steps.has(DELAY) ? Optional.of(steps.delayAllPackets(steps.draw(DELAY))) : Optional.empty();
    RoundStep formerLeaderHeal = cutOffLeader();
    steps.awaitElection();
    RoundStep newLeaderHeal = cutOffLeader();
    RoundStep voterRestart = steps.inject(KILL, DenseTargets::onConnectedNodes);
    steps.add(voterRestart);
    steps.add(formerLeaderHeal);
    delayHeal.ifPresent(steps::add);
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(newLeaderHeal);
  }

  /**
   * The former leader restarts with uncommitted entries, and has to discard them. It leads again at
   * once, before a snapshot can replace whatever it got wrong.
   *
   * <pre>
   * former leader ===-------*=======E====
   * new leader    ========E======------==
   * voter         ===========----========
   * </pre>
   */
  private void reelectAfterRestart() {
    RoundStep formerLeaderHeal = steps.inject(PARTITION, DenseTargets::leaderInLargestMinority);
    steps.awaitElection();
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    // Let clients read that write at the former leader.
    steps.add(new RoundStep.RunLoad(/* electionTimes= */ 0.25));
    RoundStep formerLeaderRestart = steps.inject(KILL, List.of(targets.leader()));
    steps.add(formerLeaderRestart);
    steps.add(formerLeaderHeal);
    RoundStep voterHeal =
        steps.injectOn(PARTITION, chooser -> minorityWithoutFormerLeader(chooser.followers()));
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    RoundStep newLeaderHeal =
        steps.injectOn(
            PARTITION, chooser -> minorityWithoutFormerLeader(leaderAndFollowers(chooser)));
    steps.add(voterHeal);
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    steps.add(newLeaderHeal);
  }

  private List<String> minorityWithoutFormerLeader(List<String> candidates) {
    return candidates.stream()
        .filter(node -> !node.equals(targets.leader()))
        .limit(targets.minoritySize())
        .toList();
  }

  private static List<String> leaderAndFollowers(DenseTargets chooser) {
    return Stream.concat(Stream.of(chooser.leader()), chooser.followers().stream()).toList();
  }

  private RoundStep cutOffLeader() {
    return steps.injectOn(PARTITION, chooser -> List.of(chooser.leader()));
  }
}
