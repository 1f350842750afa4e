package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.schedule.FaultSchedule.Step;
import minos.fault.schedule.TimedRounds.Round;
import minos.generate.Seed;

/**
 * Rounds that kill a majority, one node at a time. In half of the rounds, all victims are briefly
 * down together, and restart in another order. Otherwise each victim is killed as soon as the
 * previous victim has restarted, possibly before it has caught up.
 */
final class StaggeredKills {
  private StaggeredKills() {}

  /**
   * @param roundIndex the round index, from 0; needed since {@link FaultAction.Heal#faultNumber}
   *     counts across rounds
   */
  static Round round(int roundIndex, List<String> nodes, Pace pace, Seed seed) {
    List<String> victims = seed.child("victims").shuffle(nodes).subList(0, nodes.size() / 2 + 1);
    long firstFaultNumber = (long) roundIndex * victims.size() + 1;
    List<Step> steps =
        seed.child("together").flip()
            ? overlappingKills(victims, firstFaultNumber, pace, seed)
            : sequentialKills(victims, firstFaultNumber, pace, seed);
    return Round.withPause(steps, pace, seed);
  }

  private static List<Step> overlappingKills(
      List<String> victims, long firstFaultNumber, Pace pace, Seed seed) {
    // The kills fall in the first half of the shortest fault duration, the restarts in the second.
    long killGapNanos = pace.durationMinNanos() / (2L * victims.size());
    List<Step> steps = new ArrayList<>();
    Seed stepSeed = seed.child("steps");
    for (int i = 0; i < victims.size(); i++) {
      steps.add(
          Step.inject(
              i * killGapNanos + stepSeed.between(0, killGapNanos / 2), kill(victims.get(i))));
      long restartAt =
          pace.durationMinNanos() / 2
              + stepSeed.child("restart").between(0, pace.durationMinNanos() / 2);
      steps.add(restart(restartAt, firstFaultNumber + i));
      stepSeed = stepSeed.next();
    }

    return steps;
  }

  private static List<Step> sequentialKills(
      List<String> victims, long firstFaultNumber, Pace pace, Seed seed) {
    long downtimeNanos =
        seed.child("lasts").between(pace.durationMinNanos() / 4, pace.durationMinNanos() / 2);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < victims.size(); i++) {
      steps.add(Step.inject(i * downtimeNanos, kill(victims.get(i))));
      steps.add(restart((i + 1) * downtimeNanos, firstFaultNumber + i));
    }
    return steps;
  }

  private static Fault kill(String node) {
    return Fault.onNodes(BuiltInFaultType.KILL, List.of(node));
  }

  private static Step restart(long offsetNanos, long faultNumber) {
    return new Step(
        offsetNanos,
        new FaultAction.Heal(Fault.Family.KILL, OptionalLong.of(faultNumber)),
        /* waitsForCompletion= */ true);
  }
}
