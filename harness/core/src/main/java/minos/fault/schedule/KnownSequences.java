package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.fault.schedule.TimedRounds.Round;
import minos.generate.Seed;

/**
 * Rounds of faults in orders that published bugs needed, and that random choice rarely gives. Each
 * round takes the next of the possible sequences.
 *
 * @param sequences at least one
 * @param needed how many of them come to every selected fault that any of them has
 */
public record KnownSequences(List<Sequence> sequences, int needed, Pace pace) {
  private static final String PARTITION = BuiltInFaultType.PARTITION.label();

  /** Two majorities of fewer nodes are the same nodes. */
  private static final int NODES_MIN = 3;

  private static final List<Sequence> ALL =
      List.of(
          // A lease lasts longer than the others wait before they elect another leader.
          overlapping("clock-slow-leader", "partition-leader"),
          overlapping("clock-jump-leader", "partition-leader"),
          overlapping("clock-slow-leader", "packets-delay-leader", "members-transfer-follower"),
          // A leader hears late that it has been replaced, or not at all.
          overlapping("packets-late-leader", "members-transfer-follower"),
          overlapping("pause-leader", "partition-bridge"),
          // Votes are forgotten between two elections.
          overlapping("partition-leader", "power-loss-all"),
          // Old and new members do not have a majority in common.
          overlapping("partition-leader", "members-demote-minority"),
          shift("members-demote-minority", "kill-one"),
          shift("members-demote-minority"),
          new Sequence(MembershipSplit.FAULTS, MembershipSplit::round),
          // What only one node has acknowledged is lost.
          shift("disk-slow-one", "power-loss-one"),
          shift("power-loss-one"),
          shift("disk-flip-log-one"),
          shift("wipe-restart-one"),
          shift("kill-one"));

  /**
   * @param faults their names
   */
  private record Sequence(List<String> faults, Draw draw) {}

  private interface Draw {
    Round round(List<String> nodes, Pace pace, Seed seed);
  }

  /** Each fault begins while the earlier ones are still active. */
  private static Sequence overlapping(String... faults) {
    List<NamedFaults> kinds =
        Stream.of(faults).map(name -> new NamedFaults(name, List.of(fault(name)))).toList();
    return new Sequence(
        List.of(faults), (nodes, pace, seed) -> SchedulePattern.overlapping(kinds, pace, seed));
  }

  private static Sequence shift(String atChange) {
    return new Sequence(
        List.of(PARTITION, atChange), new MajorityShift(Optional.empty(), fault(atChange))::round);
  }

  private static Sequence shift(String during, String atChange) {
    return new Sequence(
        List.of(PARTITION, during, atChange),
        new MajorityShift(Optional.of(fault(during)), fault(atChange))::round);
  }

  private static Fault fault(String name) {
    return Fault.byLabel(name)
        .orElseThrow(() -> new IllegalStateException("unknown fault " + name));
  }

  /** The names of the faults of each sequence. */
  public static List<List<String>> names() {
    return ALL.stream().map(Sequence::faults).toList();
  }

  /**
   * The sequences of the selected faults, in random order, except that the first ones come to every
   * fault.
   */
  static KnownSequences of(List<NamedFaults> selected, int nodes, Pace pace, Seed seed) {
    List<Sequence> first = new ArrayList<>();
    List<Sequence> others = new ArrayList<>();
    List<NamedFaults> missing = new ArrayList<>(used(selected, nodes));
    for (Sequence sequence : seed.shuffle(possible(selected, nodes))) {
      (missing.removeIf(kind -> hasAnyOf(sequence, kind)) ? first : others).add(sequence);
    }
    return new KnownSequences(
        Stream.concat(first.stream(), others.stream()).toList(), first.size(), pace);
  }

  /** The selected faults that any sequence has; empty if each sequence needs others, too. */
  static List<NamedFaults> used(List<NamedFaults> selected, int nodes) {
    List<Sequence> possible = possible(selected, nodes);
    return selected.stream()
        .filter(kind -> possible.stream().anyMatch(sequence -> hasAnyOf(sequence, kind)))
        .toList();
  }

  /** Why no sequence consists of the selected faults, in one line; empty if one does. */
  static Optional<String> conflict(List<NamedFaults> selected, int nodes) {
    if (selected.isEmpty() || !used(selected, nodes).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        used(selected, NODES_MIN).isEmpty()
            ? "no known sequence needs only these faults; try partition,kill,pause, or all"
            : "the known sequences of these faults need at least " + NODES_MIN + " nodes");
  }

  private static boolean hasAnyOf(Sequence sequence, NamedFaults kind) {
    return sequence.faults().stream().anyMatch(name -> selects(kind, name));
  }

  private static List<Sequence> possible(List<NamedFaults> selected, int nodes) {
    return ALL.stream()
        .filter(sequence -> sequence.faults().stream().allMatch(name -> affects(name, nodes)))
        .filter(sequence ->
            sequence.faults().stream()
                .allMatch(name -> selected.stream().anyMatch(kind -> selects(kind, name))))
        .toList();
  }

  private static boolean affects(String name, int nodes) {
    return name.equals(PARTITION) ? nodes >= NODES_MIN : fault(name).affects(nodes);
  }

  /** Whether the user selected this fault, by its own name or by that of its type or family. */
  private static boolean selects(NamedFaults kind, String name) {
    if (name.equals(PARTITION)) {
      return kind.name().equals(name);
    }
    Fault fault = fault(name);
    boolean isWhole =
        List.of(fault.type().label(), fault.family().label()).contains(kind.name())
            && kind.faults().stream().anyMatch(each -> each.type().equals(fault.type()));
    return kind.name().equals(name) || isWhole;
  }

  Round round(int number, List<String> nodes, Seed seed) {
    return sequences.get(number % sequences.size()).draw().round(nodes, pace, seed);
  }
}
