package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Step;
import minos.fault.schedule.TimedRounds.Round;
import minos.generate.Seed;
import minos.text.Labelled;

/**
 * The schedules that {@code --fault-schedule} offers. A <em>kind</em> is a name in {@code
 * --faults}, and a <em>family</em> holds the fault types that are healed together.
 */
public enum SchedulePattern implements Labelled {
  TURNS("one fault at a time, with pauses between"),
  ROTATION(
      "rounds of several faults at once, with pauses between; the first rounds cover all faults"),
  IN_ORDER("in the given order, each while the previous ones are still active"),
  BURSTS("all faults in quick succession, then a long pause"),
  STAGGERED(
      "rounds of one to three random faults, each with its own start and end; a fault often"
          + " starts when another starts or ends"),
  KNOWN_SEQUENCES(
      "rounds of faults in orders that published bugs needed, as far as the selected faults allow"),
  PAUSE_THEN_KILL("pauses the leader, then kills a minority"),
  PARTITION_THEN_KILL("isolates the leader, then kills a node"),
  PARTITION_THEN_MEMBERS("isolates the leader, then removes and adds a node"),
  ROLLING_RESTART("kills and restarts every node, one after the other"),
  STAGGERED_KILLS(
      "kills nodes one after the other until a majority is down, or each as soon as the previous"
          + " one is back; restarts them in another order"),
  CRASH_LOOP("kills one node four times, each time as soon as it runs again"),
  DENSE(
      "short, overlapping faults that follow elections, writes and restarts, at the pace of the"
          + " store; the default for a described store"),
  POWER_LOSS_FIRST(
      "like turns, but begins with the power losses, right after the first changes; the default for"
          + " raft-kv");

  private static final int CRASH_LOOP_KILLS = 4;
  private static final int STAGGERED_FAULTS_MAX = 3;

  /** "Simultaneous" faults begin within this time, before the store notices the first. */
  static final long SIMULTANEOUS_NANOS = 100_000_000;

  private final String summary;

  SchedulePattern(String summary) {
    this.summary = summary;
  }

  /** A description for lists and help. */
  public String summary() {
    return summary;
  }

  /** The faults that the pattern chooses itself; empty if the user selects them. */
  public List<String> fixedFaults() {
    return switch (this) {
      case TURNS, ROTATION, IN_ORDER, BURSTS, STAGGERED, KNOWN_SEQUENCES, DENSE, POWER_LOSS_FIRST ->
          List.of();
      case PAUSE_THEN_KILL -> List.of("pause-leader", "kill-minority");
      case PARTITION_THEN_KILL -> List.of("partition-leader", "kill-one");
      case PARTITION_THEN_MEMBERS -> List.of("partition-leader", "members-replace-one");
      case ROLLING_RESTART, STAGGERED_KILLS, CRASH_LOOP -> List.of("kill");
    };
  }

  /** The selected faults that the pattern injects, if the run is long enough. */
  public List<NamedFaults> coveredKinds(List<NamedFaults> kinds, int nodeCount) {
    return this == KNOWN_SEQUENCES ? KnownSequences.coveredKinds(kinds, nodeCount) : kinds;
  }

  /** Why this pattern cannot combine these faults, in one line; empty if it can. */
  public Optional<String> findConflict(List<NamedFaults> kinds, int nodeCount) {
    if (this == KNOWN_SEQUENCES) {
      return KnownSequences.findConflict(kinds, nodeCount);
    }
    if (this == DENSE) {
      return DenseRounds.findConflict(kinds);
    }
    Map<Fault.Family, NamedFaults> kindByFamily = new EnumMap<>(Fault.Family.class);
    for (NamedFaults kind : kinds) {
      NamedFaults earlierInFamily = kindByFamily.put(kind.family(), kind);
      if (this == IN_ORDER && earlierInFamily != null) {
        return Optional.of(
            "%s and %s are healed together, so they cannot be active at the same time"
                .formatted(earlierInFamily.name(), kind.name()));
      }
    }
    return Optional.empty();
  }

  /**
   * The schedule of a run; {@link FaultSchedule#NONE} if no fault is selected.
   *
   * @param kinds the user's selection, or {@link #fixedFaults()}
   */
  FaultSchedule schedule(
      List<NamedFaults> kinds, Roles roles, Pace pace, Optional<Duration> interval, Seed seed) {
    if (kinds.isEmpty()) {
      return FaultSchedule.NONE;
    }
    List<String> mainRoleNodes = roles.mainRole().nodes();
    List<String> allNodes = roles.nodes(NodeRole::isFaultTarget);
    TimedRounds.Factory timed = new TimedRounds.Factory(pace, seed);
    return switch (this) {
      case TURNS -> TurnRounds.schedule(kinds, pace, seed);
      case POWER_LOSS_FIRST -> TurnRounds.withPowerLossFirst(kinds, pace, seed);
      case DENSE -> DenseRounds.schedule(kinds, roles, interval, seed);
      case ROTATION -> timed.of((round, roundSeed) -> rotationRound(round, kinds, pace, roundSeed));
      case BURSTS -> timed.of((round, roundSeed) -> burst(kinds, pace, roundSeed));
      case STAGGERED ->
          timed.of(
              (round, roundSeed) -> staggeredRound(round, kinds, pace, roundSeed),
              /* roundsNeeded= */ kinds.size());
      case KNOWN_SEQUENCES -> {
        KnownSequences known =
            KnownSequences.of(kinds, mainRoleNodes.size(), pace, seed.child("sequences"));
        yield timed.of(
            (round, roundSeed) -> known.drawRound(round, mainRoleNodes, roundSeed),
            known.roundsNeeded());
      }
      case IN_ORDER, PAUSE_THEN_KILL, PARTITION_THEN_KILL, PARTITION_THEN_MEMBERS ->
          timed.of((round, roundSeed) -> overlappingRound(kinds, pace, roundSeed));
      case ROLLING_RESTART -> timed.of((round, roundSeed) -> restartRound(allNodes, pace));
      case STAGGERED_KILLS ->
          timed.of(
              (round, roundSeed) -> StaggeredKills.round(round, mainRoleNodes, pace, roundSeed));
      case CRASH_LOOP ->
          timed.of((round, roundSeed) -> restartRound(repeatOneNode(allNodes, roundSeed), pace));
    };
  }

  /** The first rounds share all kinds evenly, with at most one kind of each family per round. */
  private static Round rotationRound(int round, List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<List<NamedFaults>> families = groupByFamily(kinds);
    int firstRounds = families.stream().mapToInt(List::size).max().orElse(0);
    if (round >= firstRounds) {
      return randomRound(round, families, pace, seed);
    }
    List<NamedFaults> all = families.stream().flatMap(List::stream).toList();
    IntStream positions = IntStream.iterate(round, i -> i < all.size(), i -> i + firstRounds);
    return combinedRound(positions.mapToObj(all::get).toList(), pace, seed);
  }

  private static List<List<NamedFaults>> groupByFamily(List<NamedFaults> kinds) {
    return List.copyOf(
        kinds.stream()
            .collect(Collectors.groupingBy(NamedFaults::family, TreeMap::new, Collectors.toList()))
            .values());
  }

  /**
   * Combines these faults in one round. Kills come last, since a dead process cannot be paused.
   * Faults inside the process and membership changes come first, since they take effect only while
   * the node serves requests.
   */
  private static Round combinedRound(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> chosen = new ArrayList<>(seed.shuffle(kinds));
    chosen.sort(killsLast().thenComparing(kind -> !needsServingNode(kind.family())));
    return overlappingRound(chosen, pace, seed);
  }

  /** Draws a round from a random selection of families, with the next kind of fault from each. */
  private static Round randomRound(
      int roundIndex, List<List<NamedFaults>> families, Pace pace, Seed seed) {
    List<NamedFaults> onePerFamily =
        families.stream().map(family -> family.get(roundIndex % family.size())).toList();
    int size = 1 + seed.child("size").below(onePerFamily.size());
    List<NamedFaults> chosen = new ArrayList<>(seed.shuffle(onePerFamily).subList(0, size));
    chosen.sort(killsLast());
    return overlappingRound(chosen, pace, seed);
  }

  private static Comparator<NamedFaults> killsLast() {
    return Comparator.comparing(kind -> kind.family() == Fault.Family.KILL);
  }

  private static boolean needsServingNode(Fault.Family family) {
    return family.has(FamilyTrait.INSIDE_PROCESS) || family == Fault.Family.MEMBERS;
  }

  /** Starts the faults in sequence, so that all overlap for a while; their families must differ. */
  static Round overlappingRound(List<NamedFaults> kinds, Pace pace, Seed seed) {
    long duration = seed.child("lasts").between(pace.durationMinNanos(), pace.durationMaxNanos());
    // All faults start within the first half of the duration.
    long startGapNanos = duration / (2L * kinds.size());
    List<Step> steps = new ArrayList<>();
    Seed subSeed = seed.child("faults");
    for (int i = 0; i < kinds.size(); i++) {
      Fault fault = kinds.get(i).draw(subSeed);
      subSeed = subSeed.next();
      steps.add(Step.inject(i * startGapNanos, fault));
      steps.add(Step.heal(duration + i * startGapNanos, fault.family()));
    }
    return Round.withPause(steps, pace, seed);
  }

  private static Round burst(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<Step> steps = new ArrayList<>();
    Seed subSeed = seed.child("faults");
    long offsetNanos = 0;
    for (NamedFaults kind : seed.shuffle(kinds)) {
      Fault fault = kind.draw(subSeed);
      long duration =
          subSeed.child("lasts").between(pace.durationMinNanos() / 2, pace.durationMinNanos());
      steps.add(Step.inject(offsetNanos, fault));
      steps.add(Step.heal(offsetNanos + duration, fault.family()));
      offsetNanos += duration + subSeed.child("quiet").between(0, pace.quietMinNanos() / 4);
      subSeed = subSeed.next();
    }
    return new Round(steps, offsetNanos + 2 * pace.quietMaxNanos());
  }

  /**
   * Draws a round with the next fault kind and up to two others. Their families differ, since
   * healing ends all faults of a family.
   */
  private static Round staggeredRound(
      int roundIndex, List<NamedFaults> kinds, Pace pace, Seed seed) {
    int size = 1 + seed.child("size").below(STAGGERED_FAULTS_MAX);
    Set<Fault.Family> usedFamilies = EnumSet.noneOf(Fault.Family.class);
    List<NamedFaults> chosen =
        Stream.concat(Stream.of(kinds.get(roundIndex % kinds.size())), seed.shuffle(kinds).stream())
            .filter(kind -> usedFamilies.add(kind.family()))
            .limit(size)
            .toList();
    long duration = seed.child("lasts").between(pace.durationMinNanos(), pace.durationMaxNanos());
    List<Step> steps = new ArrayList<>();
    Seed subSeed = seed.child("faults");
    long end = 0;
    for (NamedFaults kind : chosen) {
      Fault fault = kind.draw(subSeed);
      long begin =
          steps.isEmpty()
              ? 0
              : switch (subSeed.child("when").below(4)) {
                case 0 -> subSeed.child("begin").between(0, SIMULTANEOUS_NANOS);
                case 1 -> subSeed.child("begin").between(0, duration);
                default -> end; // when the previous fault ends
              };
      end = begin + subSeed.child("own").between(duration / 2, duration * 3 / 2);
      steps.add(Step.inject(begin, fault));
      steps.add(Step.heal(end, fault.family()));
      subSeed = subSeed.next();
    }
    return Round.withPause(steps, pace, seed);
  }

  private static List<String> repeatOneNode(List<String> nodes, Seed seed) {
    return Collections.nCopies(CRASH_LOOP_KILLS, seed.child("node").pick(nodes));
  }

  private static Round restartRound(List<String> nodes, Pace pace) {
    List<Step> steps = new ArrayList<>();
    long offsetNanos = 0;
    for (String node : nodes) {
      Fault kill = Fault.onNodes(BuiltInFaultType.KILL, List.of(node));
      steps.add(Step.inject(offsetNanos, kill));
      steps.add(Step.heal(offsetNanos + pace.durationMinNanos() / 4, kill.family()));
      offsetNanos += pace.durationMinNanos() / 2;
    }
    return new Round(steps, offsetNanos + pace.quietMaxNanos());
  }
}
