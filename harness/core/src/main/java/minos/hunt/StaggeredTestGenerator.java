package minos.hunt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.generate.Seed;
import minos.run.Test;

/**
 * Generates a random test from a seed, for bugs that clients see only around a change of the
 * leader: a partition, mostly with a kill or a power loss, often with a membership change, and
 * sometimes with other faults, each with its own begin and end.
 */
final class StaggeredTestGenerator {
  private static final List<Integer> NODES = List.of(3, 3, 3, 5, 5, 4);

  private static final List<String> PARTITIONS =
      List.of(
          "partition-leader",
          "partition-leader",
          "partition-leader",
          "partition-halves",
          "partition-bridge",
          "partition-one-way",
          "partition");

  /** Mostly power losses, which end processes like a kill, and lose what was not fsynced. */
  private static final List<String> KILLS =
      List.of(
          "kill-leader",
          "kill-majority",
          "kill-all",
          "power-loss-leader",
          "power-loss-majority",
          "power-loss-majority",
          "power-loss-all",
          "power-loss-all",
          "power-loss-torn-all");

  /**
   * Faults that a test may have besides, one of each family. So a family with many kinds does not
   * keep out the others.
   */
  private static final List<List<String>> OTHERS =
      List.of(
          List.of("pause-leader", "pause-one"),
          List.of("clock-slow-leader", "clock-jump-leader", "clock-fast-follower"),
          List.of(
              "packets-delay-leader",
              "packets-reorder-all",
              "packets-duplicate-all",
              "packets-loss-all"),
          List.of("disk-slow-one", "disk-flip-log-one", "wipe-one"));

  /** Membership changes; those of several nodes at once have the most states in between. */
  private static final List<String> CHANGES =
      List.of(
          "members-demote-minority",
          "members-demote-minority",
          "members-transfer-follower",
          "members-replace-one");

  private StaggeredTestGenerator() {}

  /**
   * @param pattern the settings that are not random, the seed, and the duration
   * @param choosesServers whether clients of the workload can read from all servers
   */
  static Test draw(Test pattern, boolean choosesServers, Map<Capability, String> lacks) {
    Seed seed = new Seed(pattern.seed()).child("staggered");
    int nodes = seed.child("nodes").pick(NODES);
    return pattern
        .with(pattern.deployment().withNodes(nodes).inSwarm(true))
        .with(ClientPlanGenerator.draw(pattern.clients(), choosesServers, seed))
        .with(
            SwarmTestGenerator.faultPlan(
                faults(seed, nodes, new FaultSupport(nodes, lacks)),
                SchedulePattern.STAGGERED,
                seed.child("interval").pick(List.of(1000, 1750, 2750))));
  }

  private static List<String> faults(Seed seed, int nodes, FaultSupport support) {
    // Only two equal halves tell an even number of nodes from the next lower one.
    String partition =
        nodes % 2 == 0 ? "partition-halves" : seed.child("partition").pick(PARTITIONS);
    Stream<String> kill =
        seed.child("kills").below(4) > 0 ? Stream.of(seed.child("kill").pick(KILLS)) : Stream.of();
    Stream<String> changes =
        seed.child("changes").flip() ? Stream.of(seed.child("change").pick(CHANGES)) : Stream.of();
    Seed draw = seed.child("others");
    List<String> others = new ArrayList<>();
    for (List<String> family : OTHERS) {
      if (draw.child("any").below(3) == 0) {
        others.add(draw.child("one").pick(family));
      }
      draw = draw.next();
    }
    return SwarmTestGenerator.withIntactMajority(
        Stream.of(Stream.of(partition), kill, changes, others.stream())
            .flatMap(faults -> faults)
            .filter(fault -> SwarmTestGenerator.isPossible(fault, support))
            .map(fault -> NamedFaults.of(List.of(fault), support))
            .toList());
  }
}
