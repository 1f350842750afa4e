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
 * Fault sequences that triggered published bugs; random choice rarely produces them. Each round
 * runs the next sequence.
 *
 * @param sequences not empty
 * @param roundsNeeded the rounds needed to inject every selected fault that occurs in a sequence
 */
public record KnownSequences(List<Sequence> sequences, int roundsNeeded, Pace pace) {
  /** Names a type, not a single fault: the sequence chooses the partitions itself. */
  private static final String PARTITION = BuiltInFaultType.PARTITION.label();

  /** With fewer nodes, all majorities are identical. */
  private static final int NODES_MIN = 3;

  private static final List<Sequence> ALL =
      List.of(
          // A lease outlasts the followers' election timeout.
          overlapping("clock-slow-leader", "partition-leader"),
          overlapping("clock-jump-leader", "partition-leader"),
          overlapping("clock-slow-leader", "packets-delay-leader", "members-transfer-follower"),
          // A leader learns late, or never, that it has been replaced.
          overlapping("packets-late-leader", "members-transfer-follower"),
          overlapping("pause-leader", "partition-bridge"),
          // Votes are forgotten between two elections.
          overlapping("partition-leader", "power-loss-all"),
          // The old and new configurations have disjoint majorities.
          overlapping("partition-leader", "members-demote-minority"),
          majorityShift("members-demote-minority", "kill-one"),
          majorityShift("members-demote-minority"),
          new Sequence(MembershipSplit.FAULTS, MembershipSplit::round),
          // The only node in both majorities loses acknowledged writes.
          majorityShift("disk-slow-one", "power-loss-one"),
          majorityShift("power-loss-one"),
          majorityShift("disk-flip-log-one"),
          majorityShift("wipe-restart-one"),
          majorityShift("kill-one"));

  private record Sequence(List<String> faultNames, RoundSource source) {}

  private interface RoundSource {
    Round drawRound(List<String> nodes, Pace pace, Seed seed);
  }

  /** Each fault begins while the earlier ones are still active. */
  private static Sequence overlapping(String... faultNames) {
    List<NamedFaults> kinds =
        Stream.of(faultNames).map(name -> new NamedFaults(name, List.of(fault(name)))).toList();
    return new Sequence(
        List.of(faultNames),
        (nodes, pace, seed) -> SchedulePattern.overlappingRound(kinds, pace, seed));
  }

  /**
   * Cuts off one minority, then another; at the switch, a fault hits the nodes in both majorities.
   */
  private static Sequence majorityShift(String switchFault) {
    return new Sequence(
        List.of(PARTITION, switchFault),
        new MajorityShift(/* background= */ Optional.empty(), fault(switchFault))::round);
  }

  /** A majority shift with a background fault that spans both partitions. */
  private static Sequence majorityShift(String background, String switchFault) {
    return new Sequence(
        List.of(PARTITION, background, switchFault),
        new MajorityShift(Optional.of(fault(background)), fault(switchFault))::round);
  }

  private static Fault fault(String name) {
    return Fault.byLabel(name)
        .orElseThrow(() -> new IllegalStateException("unknown fault " + name));
  }

  /** The names of the faults of each sequence. */
  public static List<List<String>> names() {
    return ALL.stream().map(Sequence::faultNames).toList();
  }

  /**
   * Shuffles the sequences that the selection allows; those that use a selected fault for the first
   * time go first.
   */
  static KnownSequences of(List<NamedFaults> selected, int nodeCount, Pace pace, Seed seed) {
    List<Sequence> covering = new ArrayList<>();
    List<Sequence> others = new ArrayList<>();
    List<NamedFaults> uncovered = new ArrayList<>(coveredKinds(selected, nodeCount));
    for (Sequence sequence : seed.shuffle(possibleSequences(selected, nodeCount))) {
      boolean coversNewKind = uncovered.removeIf(kind -> usesKind(sequence, kind));
      if (coversNewKind) {
        covering.add(sequence);
      } else {
        others.add(sequence);
      }
    }
    return new KnownSequences(
        Stream.concat(covering.stream(), others.stream()).toList(), covering.size(), pace);
  }

  /** The selected faults that occur in a possible sequence; empty if none is possible. */
  static List<NamedFaults> coveredKinds(List<NamedFaults> selected, int nodeCount) {
    List<Sequence> possible = possibleSequences(selected, nodeCount);
    return selected.stream()
        .filter(kind -> possible.stream().anyMatch(sequence -> usesKind(sequence, kind)))
        .toList();
  }

  /** A one-line error if no sequence can be built from the selected faults. */
  static Optional<String> findConflict(List<NamedFaults> selected, int nodeCount) {
    if (selected.isEmpty() || !coveredKinds(selected, nodeCount).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        coveredKinds(selected, NODES_MIN).isEmpty()
            ? "no known sequence needs only these faults; try partition,kill,pause, or all"
            : "the known sequences of these faults need at least " + NODES_MIN + " nodes");
  }

  private static boolean usesKind(Sequence sequence, NamedFaults kind) {
    return sequence.faultNames().stream().anyMatch(name -> selects(kind, name));
  }

  private static List<Sequence> possibleSequences(List<NamedFaults> selected, int nodeCount) {
    return ALL.stream()
        .filter(sequence ->
            sequence.faultNames().stream().allMatch(name -> appliesToSize(name, nodeCount)))
        .filter(sequence ->
            sequence.faultNames().stream()
                .allMatch(name -> selected.stream().anyMatch(kind -> selects(kind, name))))
        .toList();
  }

  private static boolean appliesToSize(String name, int nodeCount) {
    return name.equals(PARTITION)
        ? nodeCount >= NODES_MIN
        : fault(name).appliesToNodeCount(nodeCount);
  }

  /** Whether the user selected this fault by name, type or family. */
  private static boolean selects(NamedFaults kind, String name) {
    if (name.equals(PARTITION)) {
      return kind.name().equals(name);
    }
    Fault fault = fault(name);
    boolean selectsTypeOrFamily =
        List.of(fault.type().label(), fault.family().label()).contains(kind.name())
            && kind.faults().stream().anyMatch(each -> each.type().equals(fault.type()));
    return kind.name().equals(name) || selectsTypeOrFamily;
  }

  Round drawRound(int number, List<String> nodes, Seed seed) {
    return sequences.get(number % sequences.size()).source().drawRound(nodes, pace, seed);
  }
}
