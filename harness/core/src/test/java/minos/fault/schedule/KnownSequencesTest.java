package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.Grudge;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.KnownSequences.MembershipSplit;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.PartitionShape;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The schedule of known sequences")
@DisplayNameGeneration(ReplaceUnderscores.class)
class KnownSequencesTest {
  private static final FaultSupport FIVE = new FaultSupport(5, Map.of());
  private static final List<String> NODES = Deployment.nodeNames(5);

  @Test
  void injects_only_the_selected_faults() {
    assertEquals(
        Set.of("partition", "kill"),
        types(faults(NamedFaults.parse("partition,kill", FIVE), new Seed(1))));
    assertEquals(
        Set.of("partition", "clock-slow"),
        types(faults(NamedFaults.parse("partition-leader,clock-slow-leader", FIVE), new Seed(1))));
  }

  @Test
  void comes_to_every_sequence_of_the_selected_faults() {
    for (List<String> sequence : KnownSequences.names()) {
      List<NamedFaults> selected = NamedFaults.resolveNames(sequence, FIVE);

      Set<Fault> begun = new HashSet<>(faults(selected, new Seed(2)));

      selected.forEach(
          kind -> assertTrue(begun.stream().anyMatch(kind::covers), kind.name() + " of " + begun));
    }
  }

  @Test
  void comes_to_every_selected_fault_first() {
    SchedulePattern known = SchedulePattern.KNOWN_SEQUENCES;
    List<NamedFaults> used = known.coveredKinds(NamedFaults.parse("all", FIVE), 5);
    for (int seed = 0; seed < 50; seed++) {
      List<Fault> first = faults(used, new Seed(seed)).subList(0, 4 * used.size());

      used.forEach(
          kind -> assertTrue(first.stream().anyMatch(kind::covers), kind.name() + " of " + first));
    }
    assertEquals(
        List.of("partition", "packets", "kill", "pause", "clock", "disk", "members"),
        used.stream().map(NamedFaults::name).toList());
  }

  @Test
  void leaves_out_what_the_store_lacks_if_all_faults_are_selected() {
    FaultSupport noPowerLoss =
        new FaultSupport(5, Map.of(Capability.POWER_LOSS, "the disks are real"));

    Set<String> with = types(faults(NamedFaults.parse("all", FIVE), new Seed(3)));
    Set<String> without = types(faults(NamedFaults.parse("all", noPowerLoss), new Seed(3)));

    assertTrue(with.contains("power-loss"), with.toString());
    assertFalse(without.contains("power-loss"), without.toString());
    assertTrue(without.contains("kill"), without.toString());
  }

  @Test
  void never_restarts_a_wiped_member_unless_the_user_names_that_fault() {
    assertFalse(
        types(faults(NamedFaults.parse("all", FIVE), new Seed(4))).contains("wipe-restart"));
  }

  @Test
  void says_if_no_sequence_consists_of_the_selected_faults() {
    SchedulePattern known = SchedulePattern.KNOWN_SEQUENCES;

    assertEquals(
        Optional.of("no known sequence needs only these faults; try partition,kill,pause, or all"),
        known.findConflict(NamedFaults.parse("kill", FIVE), 5));
    assertEquals(
        Optional.empty(), known.findConflict(NamedFaults.parse("partition,kill", FIVE), 5));
  }

  @Test
  void shifts_no_majority_of_two_nodes() {
    FaultSupport two = new FaultSupport(2, Map.of());
    SchedulePattern known = SchedulePattern.KNOWN_SEQUENCES;

    Set<String> all =
        types(faults(NamedFaults.parse("all", two), Deployment.nodeNames(2), new Seed(5)));

    assertEquals(
        Optional.of("the known sequences of these faults need at least 3 nodes"),
        known.findConflict(NamedFaults.parse("partition,kill", two), 2));
    assertEquals(Set.of("clock-slow", "packets-delay", "members-transfer"), all);
  }

  @Test
  void shifts_the_majority_and_hits_only_the_nodes_that_both_have() {
    for (int size = 3; size <= 7; size++) {
      List<String> nodes = Deployment.nodeNames(size);
      List<Fault> faults =
          faults(
              NamedFaults.parse("partition,power-loss", new FaultSupport(size, Map.of())),
              nodes,
              new Seed(size));

      Set<String> first = majority(faults.get(0), nodes);
      Set<String> second = majority(faults.get(1), nodes);
      Set<String> common = new TreeSet<>(first);
      common.retainAll(second);

      assertEquals(size / 2 + 1, first.size());
      assertEquals(size / 2 + 1, second.size());
      assertEquals(size % 2 == 0 ? 2 : 1, common.size());
      assertEquals(
          common,
          faults.get(2).target() instanceof ExplicitTargetNodes(List<String> hit)
              ? new TreeSet<>(hit)
              : Set.of());
    }
  }

  @Test
  void divides_the_nodes_in_the_middle_of_a_membership_change() {
    for (int size = 5; size <= 9; size += 2) {
      List<String> nodes = Deployment.nodeNames(size);
      List<Fault> faults =
          faults(
              NamedFaults.resolveNames(MembershipSplit.FAULTS, new FaultSupport(size, Map.of())),
              nodes,
              new Seed(size));
      int change =
          IntStream.range(1, faults.size() - 1)
              .filter(i -> faults.get(i).type() == BuiltInFaultType.MEMBERS_DEMOTE)
              .filter(i -> faults.get(i - 1).type() == BuiltInFaultType.MEMBERS_TRANSFER)
              .findFirst()
              .orElseThrow();
      Set<String> voters = new TreeSet<>(nodes);
      voters.removeAll(FaultFootprint.knownTargetNodes(faults.get(change)));

      Set<String> old = majority(faults.get(change + 1), nodes);
      Set<String> others = new TreeSet<>(voters);
      others.removeAll(old);

      assertFalse(old.isEmpty());
      assertTrue(2 * others.size() > voters.size(), others + " of " + voters);
    }
  }

  /** The nodes that a partition leaves connected with a majority. */
  private static Set<String> majority(Fault partition, List<String> nodes) {
    Grudge grudge =
        partition.target() instanceof PartitionShape shape
            ? shape.grudge(nodes, List.of(), new Seed(1))
            : Grudge.NONE;
    return nodes.stream()
        .filter(node ->
            2 * nodes.stream().filter(other -> !grudge.cuts(other, node)).count() > nodes.size())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> types(List<Fault> faults) {
    return faults.stream().map(fault -> fault.type().label()).collect(Collectors.toSet());
  }

  private static List<Fault> faults(List<NamedFaults> selected, Seed seed) {
    return faults(selected, NODES, seed);
  }

  /** The faults of ten minutes, in their order. */
  private static List<Fault> faults(List<NamedFaults> selected, List<String> nodes, Seed seed) {
    FaultSchedule schedule =
        new FaultTiming(SchedulePattern.KNOWN_SEQUENCES, Optional.of(Duration.ofSeconds(4)))
            .schedule(selected, Roles.singleRole(nodes), Duration.ofMinutes(10), seed);
    return ScheduledAction.of(schedule, Long.MAX_VALUE).stream()
        .map(ScheduledAction::action)
        .filter(FaultAction.Inject.class::isInstance)
        .map(inject -> ((FaultAction.Inject) inject).fault())
        .toList();
  }
}
