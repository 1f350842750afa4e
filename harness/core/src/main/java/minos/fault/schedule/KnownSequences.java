package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Step;
import minos.fault.schedule.KnownSequences.MajorityShift;
import minos.fault.schedule.TimedRounds.Round;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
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

  /**
   * Partitions off one minority, then another, so that the two majorities barely overlap. In the
   * second majority, only the nodes shared by both hold the first majority's writes. Another fault
   * hits these nodes at the switch from the first partition to the second.
   *
   * @param background a fault that spans both partitions
   * @param switchFault the fault at the switch
   */
  record MajorityShift(Optional<Fault> background, Fault switchFault) {
    Round round(List<String> nodes, Pace pace, Seed seed) {
      List<String> order = seed.child("order").shuffle(nodes);
      int majoritySize = nodes.size() / 2 + 1;
      int minoritySize = nodes.size() - majoritySize;
      List<String> sharedNodes = order.subList(minoritySize, majoritySize);
      List<String> firstMinority = order.subList(majoritySize, nodes.size());
      List<String> secondMinority = order.subList(0, minoritySize);
      Fault targetedSwitchFault = retarget(sharedNodes, switchFault);
      long startAt =
          background.isEmpty()
              ? 0
              : seed.child("begin")
                  .between(pace.durationMinNanos() / 8, pace.durationMinNanos() / 2);
      long switchAt =
          startAt + seed.child("first").between(pace.durationMinNanos(), pace.durationMaxNanos());
      long endAt =
          switchAt + seed.child("second").between(pace.durationMinNanos(), pace.durationMaxNanos());
      long switchFaultAt =
          switchAt + seed.child("hit").between(0, SchedulePattern.SIMULTANEOUS_NANOS);
      List<Step> steps = new ArrayList<>();
      background.ifPresent(fault -> steps.add(Step.inject(0, retarget(sharedNodes, fault))));
      steps.add(Step.inject(startAt, partitionIsolating(firstMinority)));
      steps.add(Step.heal(switchAt, Fault.Family.PARTITION));
      steps.add(Step.inject(switchAt, partitionIsolating(secondMinority)));
      steps.add(Step.inject(switchFaultAt, targetedSwitchFault));
      steps.add(Step.heal(endAt, Fault.Family.PARTITION));
      // Readmitting a node needs a majority, so such a fault is healed only after the partition.
      boolean removesNodes =
          targetedSwitchFault.family() == Fault.Family.WIPE
              || targetedSwitchFault.family() == Fault.Family.MEMBERS;
      long earlyHealAt = switchFaultAt + seed.child("lasts").between(0, (endAt - switchAt) / 4);
      steps.add(Step.heal(removesNodes ? endAt : earlyHealAt, targetedSwitchFault.family()));
      background.ifPresent(fault -> steps.add(Step.heal(endAt, fault.family())));
      // The sort is stable, so the first partition heals before the second one begins.
      steps.sort(Comparator.comparingLong(Step::nanos));
      return new Round(
          steps, endAt + seed.child("quiet").between(pace.quietMinNanos(), pace.quietMaxNanos()));
    }

    /** Retargets a single-node fault at these nodes; returns any other fault unchanged. */
    private static Fault retarget(List<String> nodes, Fault fault) {
      return fault.target() == AutomaticTargetNodes.ONE
          ? Fault.onNodes(fault.type(), nodes)
          : fault;
    }

    static Fault partitionIsolating(List<String> nodes) {
      return new Fault.Partition(BuiltInFaultType.PARTITION, new ExplicitTargetNodes(nodes));
    }
  }

  /**
   * A round of faults that demotes a minority of the nodes to non-voters, and partitions the
   * cluster mid-change. One side has the leader and a majority of the new voters; the second side
   * has a majority of the old voters. Without joint consensus, both sides can have a leader. With
   * three nodes, or an even number of nodes, the second side lacks a majority, so the partition
   * only disturbs the change.
   *
   * <p>The second side's messages are delayed, so it briefly knows of the change but not of its
   * completion.
   */
  static final class MembershipSplit {
    /** The names of the faults in this round, as users select them. */
    static final List<String> FAULTS =
        List.of(
            "packets-delay-one",
            "members-transfer-follower",
            "members-demote-minority",
            "partition");

    private static final long MILLISECOND = 1_000_000;
    private static final int DELAY_MIN_MILLIS = 20;
    private static final int DELAY_MAX_MILLIS = 100;

    private MembershipSplit() {}

    static Round round(List<String> nodes, Pace pace, Seed seed) {
      List<String> shuffledNodes = seed.child("order").shuffle(nodes);
      int newVoterCount = nodes.size() / 2 + 1;
      int leaderSideSize = newVoterCount / 2 + 1;
      long delayMillis = seed.child("delay").between(DELAY_MIN_MILLIS, DELAY_MAX_MILLIS);
      List<String> newLeader = shuffledNodes.subList(0, 1);
      List<String> leaderSide = shuffledNodes.subList(0, leaderSideSize);
      List<String> secondSide = shuffledNodes.subList(leaderSideSize, nodes.size());
      List<String> demoted = shuffledNodes.subList(newVoterCount, nodes.size());
      Map<String, Long> delays =
          secondSide.stream().collect(Collectors.toMap(Function.identity(), node -> delayMillis));

      long transferAtNanos = pace.durationMinNanos() / 8;
      long demoteAtNanos = 2 * transferAtNanos;
      // The change takes a round trip to the second side, plus one more message.
      long splitAtNanos =
          demoteAtNanos + seed.child("split").between(delayMillis, 4 * delayMillis) * MILLISECOND;
      long healAtNanos =
          splitAtNanos
              + seed.child("lasts").between(pace.durationMinNanos(), pace.durationMaxNanos());
      List<Step> steps =
          List.of(
              Step.inject(
                  0,
                  new Fault.Resolved(
                      Fault.onNodes(BuiltInFaultType.PACKETS_DELAY, shuffledNodes),
                      new FaultValue.PacketFaultAmounts(delays))),
              Step.inject(
                  transferAtNanos, Fault.onNodes(BuiltInFaultType.MEMBERS_TRANSFER, newLeader)),
              new Step(
                  demoteAtNanos,
                  new FaultAction.Inject(Fault.onNodes(BuiltInFaultType.MEMBERS_DEMOTE, demoted)),
                  /* waitsForCompletion= */ false),
              Step.inject(splitAtNanos, MajorityShift.partitionIsolating(leaderSide)),
              Step.heal(healAtNanos, Fault.Family.PARTITION),
              Step.heal(healAtNanos, Fault.Family.PACKETS),
              Step.heal(healAtNanos, Fault.Family.MEMBERS));
      return Round.withPause(steps, pace, seed);
    }
  }
}
