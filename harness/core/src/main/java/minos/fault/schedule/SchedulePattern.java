package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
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

/** The schedules that {@code --fault-schedule} offers. */
public enum SchedulePattern {
  TURNS("one fault at a time, with pauses between"),
  ROTATION(
      "rounds of several faults at once, with pauses between; the first rounds cover all faults"),
  IN_ORDER("in the given order, each while the previous ones are still active"),
  BURSTS("all faults in quick succession, then a long pause"),
  STAGGERED(
      "rounds of one to three random faults, each with its own begin and end; one often begins"
          + " together with another one, or when that one ends"),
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

  private static final int CRASHES = 4;
  private static final int STAGGERED_MAX = 3;

  /** Faults that begin together do so within this time, while the first one is still unnoticed. */
  static final long TOGETHER_NANOS = 100_000_000;

  private final String summary;

  SchedulePattern(String summary) {
    this.summary = summary;
  }

  /** A description for lists and help. */
  public String summary() {
    return summary;
  }

  /** The name of the pattern in the form that users write. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The faults that the pattern chooses itself; empty if the user selects them. */
  public List<String> faults() {
    return switch (this) {
      case TURNS, ROTATION, IN_ORDER, BURSTS, STAGGERED, KNOWN_SEQUENCES, DENSE, POWER_LOSS_FIRST ->
          List.of();
      case PAUSE_THEN_KILL -> List.of("pause-leader", "kill-minority");
      case PARTITION_THEN_KILL -> List.of("partition-leader", "kill-one");
      case PARTITION_THEN_MEMBERS -> List.of("partition-leader", "members-replace-one");
      case ROLLING_RESTART, STAGGERED_KILLS, CRASH_LOOP -> List.of("kill");
    };
  }

  /**
   * The selected faults that the pattern comes to, if a run is long enough.
   *
   * @param nodes how many the cluster has
   */
  public List<NamedFaults> used(List<NamedFaults> kinds, int nodes) {
    return this == KNOWN_SEQUENCES ? KnownSequences.used(kinds, nodes) : kinds;
  }

  /**
   * Why this pattern cannot combine these faults, in one line; empty if it can.
   *
   * @param nodes how many the cluster has
   */
  public Optional<String> conflict(List<NamedFaults> kinds, int nodes) {
    if (this == KNOWN_SEQUENCES) {
      return KnownSequences.conflict(kinds, nodes);
    }
    if (this == DENSE) {
      return DenseRounds.conflict(kinds);
    }
    Map<Fault.Family, NamedFaults> families = new EnumMap<>(Fault.Family.class);
    for (NamedFaults kind : kinds) {
      NamedFaults before = families.put(kind.family(), kind);
      if (this == IN_ORDER && before != null) {
        return Optional.of(
            "%s and %s are healed together, so they cannot be active at the same time"
                .formatted(before.name(), kind.name()));
      }
    }
    return Optional.empty();
  }

  /**
   * The schedule of a run; empty if no fault is selected.
   *
   * @param kinds the user's, or those of {@link #faults()}
   */
  FaultSchedule schedule(
      List<NamedFaults> kinds, Roles roles, Pace pace, Optional<Duration> interval, Seed seed) {
    if (kinds.isEmpty()) {
      return FaultSchedule.NONE;
    }
    List<String> nodes = roles.main().nodes();
    List<String> all = roles.nodes(NodeRole::isFaultTarget);
    return switch (this) {
      case TURNS -> TurnRounds.schedule(kinds, pace, seed);
      case POWER_LOSS_FIRST -> TurnRounds.withPowerLossFirst(kinds, pace, seed);
      case ROTATION -> {
        List<List<NamedFaults>> families = families(kinds);
        List<List<NamedFaults>> deal = deal(families);
        yield TimedRounds.schedule(
            (n, draw) ->
                n < deal.size()
                    ? together(deal.get(n), pace, draw)
                    : selection(n, families, pace, draw),
            pace,
            seed);
      }
      case DENSE -> DenseRounds.schedule(kinds, roles, interval, seed);
      case BURSTS -> TimedRounds.schedule((n, draw) -> burst(kinds, pace, draw), pace, seed);
      case STAGGERED ->
          TimedRounds.schedule(
              (n, draw) -> staggered(n, kinds, pace, draw), pace, seed, kinds.size());
      case KNOWN_SEQUENCES -> {
        KnownSequences known =
            KnownSequences.of(kinds, nodes.size(), pace, seed.child("sequences"));
        yield TimedRounds.schedule(
            (n, draw) -> known.round(n, nodes, draw), pace, seed, known.needed());
      }
      case IN_ORDER, PAUSE_THEN_KILL, PARTITION_THEN_KILL, PARTITION_THEN_MEMBERS ->
          TimedRounds.schedule((n, draw) -> overlapping(kinds, pace, draw), pace, seed);
      case ROLLING_RESTART -> TimedRounds.schedule((n, draw) -> restarts(all, pace), pace, seed);
      case STAGGERED_KILLS ->
          TimedRounds.schedule((n, draw) -> StaggeredKills.round(n, nodes, pace, draw), pace, seed);
      case CRASH_LOOP ->
          TimedRounds.schedule((n, draw) -> restarts(sameAgain(all, draw), pace), pace, seed);
    };
  }

  private static List<List<NamedFaults>> families(List<NamedFaults> kinds) {
    return List.copyOf(
        kinds.stream()
            .collect(Collectors.groupingBy(NamedFaults::family, TreeMap::new, Collectors.toList()))
            .values());
  }

  /**
   * Distributes the kinds evenly over the rounds, with at most one kind of each family per round.
   */
  private static List<List<NamedFaults>> deal(List<List<NamedFaults>> families) {
    int rounds = families.stream().mapToInt(List::size).max().orElse(0);
    List<List<NamedFaults>> deal = new ArrayList<>();
    IntStream.range(0, rounds).forEach(round -> deal.add(new ArrayList<>()));
    int place = 0;
    for (List<NamedFaults> family : families) {
      for (NamedFaults kind : family) {
        deal.get(place++ % rounds).add(kind);
      }
    }
    return deal;
  }

  /**
   * Combines all these faults in one round; kills come last, since a dead process cannot be paused.
   * Faults that a node injects into itself come first, since it reaches them only while it serves
   * requests.
   */
  private static Round together(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> chosen = new ArrayList<>(seed.shuffle(kinds));
    chosen.sort(
        Comparator.comparing((NamedFaults kind) -> kind.family() == Fault.Family.KILL)
            .thenComparing(kind -> !needsWork(kind.family())));
    return overlapping(chosen, pace, seed);
  }

  /** Draws a round from a random selection of families, with the next kind of fault from each. */
  private static Round selection(
      int number, List<List<NamedFaults>> families, Pace pace, Seed seed) {
    List<NamedFaults> all =
        families.stream().map(family -> family.get(number % family.size())).toList();
    int size = 1 + seed.child("size").below(all.size());
    List<NamedFaults> chosen = new ArrayList<>(seed.shuffle(all).subList(0, size));
    chosen.sort(Comparator.comparing((NamedFaults kind) -> kind.family() == Fault.Family.KILL));
    return overlapping(chosen, pace, seed);
  }

  private static boolean needsWork(Fault.Family family) {
    return family.has(FamilyTrait.INSIDE_PROCESS) || family == Fault.Family.MEMBERS;
  }

  /**
   * Starts one fault after the other, so that all are active for a while; each is of another
   * family.
   */
  static Round overlapping(List<NamedFaults> kinds, Pace pace, Seed seed) {
    long lasts = seed.child("lasts").between(pace.lastsMin(), pace.lastsMax());
    long apart = lasts / (2L * kinds.size());
    List<Step> steps = new ArrayList<>();
    Seed draw = seed.child("faults");
    for (int i = 0; i < kinds.size(); i++) {
      Fault fault = kinds.get(i).draw(draw);
      draw = draw.next();
      steps.add(Step.inject(i * apart, fault));
      steps.add(Step.heal(lasts + i * apart, fault.family()));
    }
    return Round.withPause(steps, pace, seed);
  }

  private static Round burst(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<Step> steps = new ArrayList<>();
    Seed draw = seed.child("faults");
    long now = 0;
    for (NamedFaults kind : seed.shuffle(kinds)) {
      Fault fault = kind.draw(draw);
      long lasts = draw.child("lasts").between(pace.lastsMin() / 2, pace.lastsMin());
      steps.add(Step.inject(now, fault));
      steps.add(Step.heal(now + lasts, fault.family()));
      now += lasts + draw.child("quiet").between(0, pace.quietMin() / 4);
      draw = draw.next();
    }
    return new Round(steps, now + 2 * pace.quietMax());
  }

  /**
   * Draws a round with the next kind of fault and up to two others, at most one of each family,
   * since a family is healed together.
   */
  private static Round staggered(int number, List<NamedFaults> kinds, Pace pace, Seed seed) {
    int size = 1 + seed.child("size").below(STAGGERED_MAX);
    Set<Fault.Family> families = EnumSet.noneOf(Fault.Family.class);
    List<NamedFaults> chosen =
        Stream.concat(Stream.of(kinds.get(number % kinds.size())), seed.shuffle(kinds).stream())
            .filter(kind -> families.add(kind.family()))
            .limit(size)
            .toList();
    long lasts = seed.child("lasts").between(pace.lastsMin(), pace.lastsMax());
    List<Step> steps = new ArrayList<>();
    Seed draw = seed.child("faults");
    long end = 0;
    for (NamedFaults kind : chosen) {
      Fault fault = kind.draw(draw);
      long begin =
          steps.isEmpty()
              ? 0
              : switch (draw.child("when").below(4)) {
                case 0 -> draw.child("begin").between(0, TOGETHER_NANOS);
                case 1 -> draw.child("begin").between(0, lasts);
                default -> end;
              };
      end = begin + draw.child("own").between(lasts / 2, lasts * 3 / 2);
      steps.add(Step.inject(begin, fault));
      steps.add(Step.heal(end, fault.family()));
      draw = draw.next();
    }
    return Round.withPause(steps, pace, seed);
  }

  private static List<String> sameAgain(List<String> nodes, Seed seed) {
    return Collections.nCopies(CRASHES, seed.child("node").pick(nodes));
  }

  private static Round restarts(List<String> nodes, Pace pace) {
    List<Step> steps = new ArrayList<>();
    long now = 0;
    for (String node : nodes) {
      Fault kill = Fault.on(BuiltInFaultType.KILL, List.of(node));
      steps.add(Step.inject(now, kill));
      steps.add(Step.heal(now + pace.lastsMin() / 4, kill.family()));
      now += pace.lastsMin() / 2;
    }
    return new Round(steps, now + pace.quietMax());
  }
}
