package minos.hunt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.KnownSequences;
import minos.fault.schedule.SchedulePattern;
import minos.generate.Seed;
import minos.run.ClientPlan;
import minos.run.Test;
import minos.run.WorkloadSettings;

/**
 * Generates random tests for bugs that clients see only around a change of the leader. In the lists
 * to draw from, repeating a value makes it more likely.
 *
 * @param template the settings that are not random, the seed, and the duration
 * @param canReadFromAll whether clients of the workload can read from all servers
 */
record TargetedTestGenerator(
    Test template, boolean canReadFromAll, Map<Capability, String> missingCapabilities) {
  private static final int READS_PER_NODE = 3;

  /** The number of fault sequences that can be scheduled within half a minute. */
  private static final int SEQUENCES_PER_TEST = 4;

  private static final int RANDOM_SETUP_ONE_IN = 4;
  private static final int EXTRA_FAULT_ONE_IN = 3;
  private static final List<Integer> CLUSTER_SIZES = List.of(3, 3, 3, 5, 5, 4);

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
   * Extra faults by family. A test takes at most one per family, so that large families do not
   * dominate.
   */
  private static final List<List<String>> EXTRA_FAULTS =
      List.of(
          List.of("pause-leader", "pause-one"),
          List.of("clock-slow-leader", "clock-jump-leader", "clock-fast-follower"),
          List.of(
              "packets-delay-leader",
              "packets-reorder-all",
              "packets-duplicate-all",
              "packets-loss-all"),
          List.of("disk-slow-one", "disk-flip-log-one", "wipe-one"));

  /** Membership changes; changing several nodes at once has the most intermediate states. */
  private static final List<String> MEMBERSHIP_CHANGES =
      List.of(
          "members-demote-minority",
          "members-demote-minority",
          "members-transfer-follower",
          "members-replace-one");

  /**
   * Draws a few of the known fault sequences, which then repeat.
   *
   * <p>Most tests use the default network, disk and node settings. The races in these sequences
   * last milliseconds, and a slow network would mask them.
   */
  Test drawKnownSequences() {
    Seed seed = new Seed(template.seed()).child("sequences");
    int nodeCount = seed.child("nodes").pick(List.of(3, 3, 5, 5, 4));
    List<List<NamedFaults>> possible = supportedGroups(KnownSequences.names().stream(), nodeCount);
    List<List<NamedFaults>> chosen =
        seed.child("faults").shuffle(possible).stream().limit(SEQUENCES_PER_TEST).toList();
    boolean hasRandomSetup = seed.child("unusual").below(RANDOM_SETUP_ONE_IN) == 0;
    return baseTest(seed, nodeCount, hasRandomSetup)
        .with(
            SwarmTestGenerator.faultSelection(
                safeFaultNames(chosen),
                SchedulePattern.KNOWN_SEQUENCES,
                /* intervalMillis= */ seed.child("interval").pick(List.of(1000, 1500, 2000))));
  }

  /**
   * Draws a partition and usually a kill or power loss. May add a membership change and other
   * faults. Each fault has its own start and end.
   */
  Test drawStaggeredFaults() {
    Seed seed = new Seed(template.seed()).child("staggered");
    int nodeCount = seed.child("nodes").pick(CLUSTER_SIZES);
    Stream<List<String>> singleFaultGroups = drawFaults(seed, nodeCount).stream().map(List::of);
    return baseTest(seed, nodeCount, /* hasRandomSetup= */ true)
        .with(
            SwarmTestGenerator.faultSelection(
                safeFaultNames(supportedGroups(singleFaultGroups, nodeCount)),
                SchedulePattern.STAGGERED,
                /* intervalMillis= */ seed.child("interval").pick(List.of(1000, 1750, 2750))));
  }

  /**
   * Draws everything but the faults. In half of the tests, clients read from all servers and switch
   * servers every few reads, so that they observe leader changes.
   */
  private Test baseTest(Seed seed, int nodeCount, boolean hasRandomSetup) {
    WorkloadSettings defaults =
        canReadFromAll && seed.child("any server").flip()
            ? WorkloadSettings.NONE.readingFromAll().withReadsPerNode(READS_PER_NODE)
            : WorkloadSettings.NONE;
    ClientPlan clients =
        new ClientPlan(
            template.clients().workload(),
            seed.child("concurrency").pick(List.of(5, 10, 20)),
            seed.child("rate").pick(List.of(50, 100, 200)),
            seed.child("keys").pick(List.of(1, 3, 5)));
    return template
        .with(template.deployment().withNodes(nodeCount).inSwarm(hasRandomSetup))
        .with(clients.with(defaults.and(template.clients().settings())));
  }

  private static List<String> drawFaults(Seed seed, int nodeCount) {
    List<String> faults = new ArrayList<>();
    // An even cluster size tests something new only if it is split into equal halves.
    faults.add(nodeCount % 2 == 0 ? "partition-halves" : seed.child("partition").pick(PARTITIONS));
    if (seed.child("kills").below(4) > 0) { // in three of four tests
      faults.add(seed.child("kill").pick(KILLS));
    }
    if (seed.child("changes").flip()) {
      faults.add(seed.child("change").pick(MEMBERSHIP_CHANGES));
    }
    Seed familySeed = seed.child("others");
    for (List<String> family : EXTRA_FAULTS) {
      if (familySeed.child("any").below(EXTRA_FAULT_ONE_IN) == 0) {
        faults.add(familySeed.child("one").pick(family));
      }
      familySeed = familySeed.next();
    }
    return faults;
  }

  /** The groups (a sequence, or a single fault) in which the cluster supports every fault. */
  private List<List<NamedFaults>> supportedGroups(Stream<List<String>> groups, int nodeCount) {
    FaultSupport support = new FaultSupport(nodeCount, missingCapabilities);
    return groups
        .filter(
            group -> group.stream().allMatch(name -> SwarmTestGenerator.isSupported(name, support)))
        .map(group -> NamedFaults.resolveNames(group, support))
        .toList();
  }

  /**
   * Returns the distinct fault names. Omits the groups with membership changes if any group loses
   * data, since together they could leave no intact majority.
   */
  private static List<String> safeFaultNames(List<List<NamedFaults>> groups) {
    boolean losesData = groups.stream().anyMatch(group -> hasAny(group, Fault::losesData));
    Predicate<Fault> changesMembers = fault -> fault.family() == Fault.Family.MEMBERS;
    return groups.stream()
        .filter(group -> !losesData || !hasAny(group, changesMembers))
        .flatMap(List::stream)
        .map(NamedFaults::name)
        .distinct()
        .toList();
  }

  private static boolean hasAny(List<NamedFaults> kinds, Predicate<Fault> property) {
    return kinds.stream().flatMap(kind -> kind.faults().stream()).anyMatch(property);
  }
}
