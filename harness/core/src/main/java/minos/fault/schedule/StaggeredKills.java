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
 * Rounds in which a majority of the nodes is killed, one node after the other. In half of the
 * rounds all of them are down for a moment, and come back in another order. In the others each node
 * is killed when the previous one is back, which may not have caught up yet.
 */
final class StaggeredKills {
  private StaggeredKills() {}

  /**
   * @param number of the round, from 0; the faults of earlier rounds count in {@link
   *     FaultAction.Heal#number}
   */
  static Round round(int number, List<String> nodes, Pace pace, Seed seed) {
    List<String> victims = seed.child("victims").shuffle(nodes).subList(0, nodes.size() / 2 + 1);
    long first = (long) number * victims.size() + 1;
    List<Step> steps =
        seed.child("together").flip()
            ? together(victims, first, pace, seed)
            : inTurn(victims, first, pace, seed);
    return Round.withPause(steps, pace, seed);
  }

  private static List<Step> together(List<String> victims, long first, Pace pace, Seed seed) {
    long apart = pace.lastsMin() / (2L * victims.size());
    List<Step> steps = new ArrayList<>();
    Seed draw = seed.child("steps");
    for (int i = 0; i < victims.size(); i++) {
      steps.add(Step.inject(i * apart + draw.between(0, apart / 2), kill(victims.get(i))));
      long restart = pace.lastsMin() / 2 + draw.child("restart").between(0, pace.lastsMin() / 2);
      steps.add(restart(restart, first + i));
      draw = draw.next();
    }

    return steps;
  }

  private static List<Step> inTurn(List<String> victims, long first, Pace pace, Seed seed) {
    long lasts = seed.child("lasts").between(pace.lastsMin() / 4, pace.lastsMin() / 2);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < victims.size(); i++) {
      steps.add(Step.inject(i * lasts, kill(victims.get(i))));
      steps.add(restart((i + 1) * lasts, first + i));
    }
    return steps;
  }

  private static Fault kill(String node) {
    return Fault.on(BuiltInFaultType.KILL, List.of(node));
  }

  private static Step restart(long nanos, long number) {
    return new Step(nanos, new FaultAction.Heal(Fault.Family.KILL, OptionalLong.of(number)), true);
  }
}
