package minos.hunt;

import static minos.fault.schedule.SchedulePattern.BURSTS;
import static minos.fault.schedule.SchedulePattern.IN_ORDER;
import static minos.fault.schedule.SchedulePattern.ROTATION;
import static minos.fault.schedule.SchedulePattern.TURNS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.generate.Seed;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.Test;

/**
 * Generates a random test from a seed: fault kinds, schedule, and the numbers of nodes, clients and
 * objects. Each test omits most features, which finds more bugs than using all at once (Groce et
 * al.: Swarm testing, ISSTA 2012).
 */
final class SwarmTestGenerator {
  private static final int FAULT_KINDS_MAX = 5;
  private static final int DEPOSING_FAULTS_MAX = 3;

  /**
   * Half of the tests last only a third of the time: most bugs show early, so three short runs find
   * more than one long run.
   */
  private static final int SHORT_TEST_DIVISOR = 3;

  private static final long INTERVAL_MIN_MILLIS = 2_000;
  private static final long INTERVAL_MAX_MILLIS = 8_000;

  /**
   * The minimum interval for rapid faults. Some bugs need a leader to fail before it replicates its
   * last entries.
   */
  private static final long RAPID_INTERVAL_MIN_MILLIS = 300;

  private static final long RAPID_INTERVAL_MAX_MILLIS = 1_500;
  private static final int RAPID_ONE_IN = 4;

  /** Half of the tests include a basic fault, since most other faults do little alone. */
  private static final List<FaultType> BASIC_FAULTS =
      List.of(BuiltInFaultType.PARTITION, BuiltInFaultType.KILL, BuiltInFaultType.POWER_LOSS);

  /**
   * The fault families that simulated nodes support; changing this list changes every seed's test.
   */
  private static final List<Fault.Family> FAMILIES =
      Arrays.stream(Fault.Family.values())
          .filter(family -> family != Fault.Family.UPGRADE && family != Fault.Family.CUSTOM)
          .toList();

  private static final Set<String> SINGLE_NODE_TARGETS = Set.of("leader", "one");

  /**
   * Faults that depose the leader or erase its memory before its last entries are replicated. One
   * is listed twice to make it more likely.
   */
  private static final List<String> DEPOSING_FAULTS =
      List.of(
          "partition-leader",
          "partition-leader",
          "pause-leader",
          "kill-leader",
          "power-loss-leader",
          "power-loss-all",
          "members-transfer-follower");

  /** Faults that cause an election. */
  private static final List<String> ELECTION_FAULTS =
      List.of("partition-leader", "pause-leader", "kill-leader");

  /** The fault sequences behind published bugs, which random draws would rarely produce. */
  private static final List<List<String>> BUG_SEQUENCES =
      List.of(
          // A vote is forgotten between elections.
          List.of("partition-leader", "kill-leader"),
          // Voters are demoted under a partitioned leader, or just before a split.
          List.of("partition-leader", "members-demote-minority"),
          List.of("members-demote-minority", "partition-halves"),
          // Leadership is transferred while packets are delayed.
          List.of("packets-delay-leader", "members-transfer-follower"),
          // A slow clock extends a lease.
          List.of("clock-slow-leader", "partition-leader"));

  private SwarmTestGenerator() {}

  /**
   * Draws a test. A choice that is listed several times is that much more likely.
   *
   * @param template the settings that are not random, the seed, and the maximum duration
   */
  static Test draw(Test template, Map<Capability, String> missingCapabilities) {
    Seed seed = new Seed(template.seed()).child("swarm");
    int nodeCount = seed.child("nodes").pick(List.of(3, 3, 3, 5, 5, 5, 4));
    SchedulePattern schedule =
        seed.child("rhythm").pick(List.of(TURNS, ROTATION, ROTATION, BURSTS, IN_ORDER, IN_ORDER));
    Duration time =
        seed.child("short").flip()
            ? template.time().dividedBy(SHORT_TEST_DIVISOR)
            : template.time();
    FaultSupport support = new FaultSupport(nodeCount, missingCapabilities);
    List<String> faults;
    if (schedule == IN_ORDER) { // each fault begins while the earlier ones are active
      faults =
          seed.child("known").flip()
              ? pickBugSequence(seed.child("order"), support)
              : drawSequence(seed.child("in order"), support);
    } else if (schedule == TURNS) { // one fault at a time
      faults = drawDeposingFaults(seed.child("reigns"), support);
    } else {
      faults = drawKinds(seed, schedule, support);
    }
    boolean isRapid = schedule == TURNS || seed.child("hurry").below(RAPID_ONE_IN) == 0;
    long intervalMillis =
        isRapid
            ? seed.child("interval").between(RAPID_INTERVAL_MIN_MILLIS, RAPID_INTERVAL_MAX_MILLIS)
            : seed.child("interval")
                .between(INTERVAL_MIN_MILLIS, intervalMaxMillis(time, faults.size()));
    return template
        .with(template.deployment().withNodes(nodeCount).inSwarm(true))
        .with(
            new ClientPlan(
                    template.clients().workload(),
                    seed.child("concurrency").pick(List.of(2, 5, 10, 20)),
                    seed.child("rate").pick(List.of(30, 100, 200)),
                    seed.child("keys").pick(List.of(1, 3, 5)))
                .with(template.clients().settings()))
        .with(faultSelection(faults, schedule, intervalMillis))
        .withTime(time);
  }

  static FaultSelection faultSelection(
      List<String> faults, SchedulePattern schedule, long intervalMillis) {
    FaultTiming timing = new FaultTiming(schedule, Optional.of(Duration.ofMillis(intervalMillis)));
    return new FaultSelection(faults, /* script= */ Optional.empty(), timing);
  }

  /**
   * The longest interval that fits every fault kind into the test, plus two intervals for delays.
   */
  private static long intervalMaxMillis(Duration time, int kindCount) {
    return Math.clamp(
        time.toMillis() / (kindCount + 2L), INTERVAL_MIN_MILLIS + 1, INTERVAL_MAX_MILLIS);
  }

  /**
   * Chooses fault kinds. The rotation schedule (rounds of several faults at once) gets only one
   * kind per family, since a second would start too late.
   */
  private static List<String> drawKinds(Seed seed, SchedulePattern schedule, FaultSupport support) {
    List<FaultType> supported =
        Arrays.stream(BuiltInFaultType.values())
            .filter(
                candidate -> !candidate.revertsFile() && isSupported(candidate.label(), support))
            .map(FaultType.class::cast)
            .toList();
    int kindCount = 1 + seed.child("size").below(FAULT_KINDS_MAX);
    Stream<FaultType> basicFault =
        seed.child("usual").flip()
            ? Stream.of(seed.child("one").pick(BASIC_FAULTS))
            : Stream.empty();
    Set<Fault.Family> usedFamilies = EnumSet.noneOf(Fault.Family.class);
    List<FaultType> chosen =
        Stream.concat(basicFault, spreadByFamily(seed.child("kinds"), supported))
            .distinct()
            .filter(type -> schedule != ROTATION || usedFamilies.add(type.family()))
            .limit(kindCount)
            .toList();
    // Data loss together with a membership change could leave no intact majority.
    boolean losesData = chosen.stream().anyMatch(FaultType::losesData);
    return chosen.stream()
        .filter(candidate -> !losesData || candidate.family() != Fault.Family.MEMBERS)
        .map(FaultType::label)
        .toList();
  }

  /**
   * Orders the types with one from each family first, so that families with many types do not
   * dominate.
   */
  private static Stream<FaultType> spreadByFamily(Seed seed, List<FaultType> supported) {
    List<FaultType> shuffled = seed.shuffle(supported);
    List<Fault.Family> families = seed.next().shuffle(FAMILIES);
    return Stream.concat(
        families.stream()
            .flatMap(family -> shuffled.stream().filter(type -> type.family() == family).limit(1)),
        shuffled.stream());
  }

  /** Chooses faults that depose one leader after the other. */
  private static List<String> drawDeposingFaults(Seed seed, FaultSupport support) {
    return seed.child("ends").shuffle(DEPOSING_FAULTS).stream()
        .distinct()
        .filter(deposingFault -> isSupported(deposingFault, support))
        .limit(1 + seed.child("size").below(DEPOSING_FAULTS_MAX))
        .toList();
  }

  /**
   * Chooses one or two single-node faults, then a fault that deposes the leader while they are
   * active. Half of the tests first force an election.
   */
  private static List<String> drawSequence(Seed seed, FaultSupport support) {
    Fault deposingFault = Fault.byLabel(seed.child("end").pick(DEPOSING_FAULTS)).orElseThrow();
    List<Fault> supported =
        Fault.all().stream()
            .filter(fault ->
                SINGLE_NODE_TARGETS.contains(fault.variant())
                    && fault.family() != deposingFault.family())
            .filter(fault -> !fault.losesData())
            .filter(fault -> isSupported(fault.label(), support))
            .toList();
    List<Fault> lastToFirst =
        new ArrayList<>(List.of(deposingFault, pickFault(seed.child("first"), supported)));
    if (seed.child("both").flip()) {
      lastToFirst.add(pickFault(seed.child("second"), supported));
    }
    if (seed.child("election").flip()) {
      lastToFirst.add(Fault.byLabel(seed.child("vacancy").pick(ELECTION_FAULTS)).orElseThrow());
    }
    // Of each family, keep only the fault that is injected last.
    Set<Fault.Family> seen = EnumSet.noneOf(Fault.Family.class);
    lastToFirst.removeIf(fault -> !seen.add(fault.family()));
    return lastToFirst.reversed().stream()
        .map(Fault::label)
        .filter(fault -> isSupported(fault, support))
        .toList();
  }

  private static List<String> pickBugSequence(Seed seed, FaultSupport support) {
    return seed.pick(BUG_SEQUENCES).stream().filter(fault -> isSupported(fault, support)).toList();
  }

  /** Chooses a fault; all families are equally likely, however many kinds they have. */
  private static Fault pickFault(Seed seed, List<Fault> supported) {
    List<Fault.Family> families = supported.stream().map(Fault::family).distinct().toList();
    Fault.Family family = seed.child("family").pick(families);
    return seed.child("fault")
        .pick(supported.stream().filter(fault -> fault.family() == family).toList());
  }

  static boolean isSupported(String label, FaultSupport support) {
    try {
      return !NamedFaults.resolveNames(List.of(label), support).isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
