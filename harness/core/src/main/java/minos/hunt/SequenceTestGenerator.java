package minos.hunt;

import java.util.List;
import java.util.Map;
import minos.cluster.Capability;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.generate.Seed;
import minos.run.Test;

/**
 * Generates a random test from a seed: a few of the known sequences of faults, again and again.
 *
 * <p>In most tests network, disks and nodes are as they usually are. What happens between the
 * faults of a sequence takes milliseconds, which a slow network would cover.
 */
final class SequenceTestGenerator {
  /** As many as have their turn within half a minute. */
  private static final int SEQUENCES = 4;

  private static final int UNUSUAL_ONE_IN = 4;

  private SequenceTestGenerator() {}

  /**
   * @param pattern the settings that are not random, the seed, and the duration
   * @param choosesServers whether clients of the workload can read from all servers
   */
  static Test draw(Test pattern, boolean choosesServers, Map<Capability, String> lacks) {
    Seed seed = new Seed(pattern.seed()).child("sequences");
    int nodes = seed.child("nodes").pick(List.of(3, 3, 5, 5, 4));
    return pattern
        .with(
            pattern
                .deployment()
                .withNodes(nodes)
                .inSwarm(seed.child("unusual").below(UNUSUAL_ONE_IN) == 0))
        .with(ClientPlanGenerator.draw(pattern.clients(), choosesServers, seed))
        .with(
            SwarmTestGenerator.faultPlan(
                faults(seed.child("faults"), new FaultSupport(nodes, lacks)),
                SchedulePattern.KNOWN_SEQUENCES,
                seed.child("interval").pick(List.of(1000, 1500, 2000))));
  }

  private static List<String> faults(Seed seed, FaultSupport support) {
    List<List<NamedFaults>> possible =
        SchedulePattern.knownSequences().stream()
            .filter(sequence ->
                sequence.stream().allMatch(name -> SwarmTestGenerator.isPossible(name, support)))
            .map(sequence -> NamedFaults.of(sequence, support))
            .toList();
    return SwarmTestGenerator.withIntactMajority(
        seed.shuffle(possible).stream().limit(SEQUENCES).toList());
  }
}
