package minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.NamedPartitionShape;
import minos.fault.target.TargetNodes;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Kinds of faults, as users ask for them,")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class NamedFaultsTest {
  private static final FaultSupport ALL = new FaultSupport(5, Map.of());
  private static final Set<FaultType> ONLY_BY_NAME =
      Set.of(
          BuiltInFaultType.ERROR_AT_CALL,
          BuiltInFaultType.DELETE_POD,
          BuiltInFaultType.PACKETS_LATE,
          BuiltInFaultType.MEMBERS_JOIN,
          BuiltInFaultType.WIPE_RESTART,
          BuiltInFaultType.PARTITION_DISCARD,
          BuiltInFaultType.PACKETS_HOLD,
          BuiltInFaultType.DISK_REVERT_LOG,
          BuiltInFaultType.DISK_REVERT_SNAPSHOT);

  private static final List<String> FIVE = List.of("n1", "n2", "n3", "n4", "n5");

  @Test
  void that_are_available_never_remove_the_only_member() {
    assertTrue(available(3).contains("members"));
    assertFalse(available(1).contains("members"));
  }

  private static List<String> available(int nodes) {
    return NamedFaults.parse("available", new FaultSupport(nodes, Map.of())).stream()
        .map(NamedFaults::name)
        .toList();
  }

  @Test
  void are_a_family_or_one_of_its_members() {
    List<NamedFaults> kinds =
        NamedFaults.parse("partition, kill-leader", new FaultSupport(5, Map.of()));

    assertEquals(
        List.of("partition", "kill-leader"), kinds.stream().map(NamedFaults::name).toList());
    assertEquals(
        Arrays.stream(NamedPartitionShape.values()).filter(shape -> shape.weight() > 0).count(),
        kinds.getFirst().faults().size());
    assertEquals(
        List.of(new Fault.OnNodes(BuiltInFaultType.KILL, AutomaticTargetNodes.LEADER)),
        kinds.getLast().faults());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "kill-minority-third",
    "kill-random",
    "kill-primaries",
    "partition-minority-third",
    "kill-n1+n3",
    "partition-n2"
  })
  void are_drawn_by_chance_only_where_earlier_seeds_know_them(String byItsNameOnly) {
    Fault fault = NamedFaults.parse(byItsNameOnly, ALL).getFirst().faults().getFirst();

    assertEquals(byItsNameOnly, fault.label());
    assertTrue(
        NamedFaults.parse(fault.type().label(), ALL).getFirst().faults().stream()
            .noneMatch(fault::equals));
  }

  @Test
  void are_one_for_each_family_where_the_user_asks_for_all() {
    FaultSupport here =
        new FaultSupport(
            5, Map.of(Capability.PACKETS_NETEM, "no netem in the kernel"), List.of("compact"));
    List<NamedFaults> all = NamedFaults.parse("all", here);

    assertEquals(Fault.Family.values().length, all.size());
    for (FaultType group : BuiltInFaultType.values()) {
      assertEquals(
          group.requiredCapability() != Capability.PACKETS_NETEM && !ONLY_BY_NAME.contains(group),
          all.stream()
              .flatMap(kind -> kind.faults().stream())
              .anyMatch(it -> it.type().equals(group)),
          group.label());
    }
  }

  @Test
  void name_exactly_the_nodes_that_they_hit() {
    TargetNodes listed = new ExplicitTargetNodes(List.of("n4", "n2"));

    assertEquals(
        Optional.of(new Fault.OnNodes(BuiltInFaultType.PAUSE, listed)),
        Fault.byLabel("pause-n4+n2"));
    assertEquals(
        new TargetNodes.Choice(List.of("n2", "n4"), List.of()),
        listed.choose(FIVE, List.of(), new Seed(1)));
    assertEquals(Optional.empty(), Fault.byLabel("pause-n2+n2"), "twice");
    assertEquals(Optional.empty(), Fault.byLabel("pause-n01"));
  }

  @Test
  void include_chosen_nodes_unless_the_user_asked_for_the_leader() {
    Fault partition = Fault.byLabel("partition-n2").orElseThrow();
    Fault delay = Fault.byLabel("packets-delay-n2").orElseThrow();

    assertTrue(named("partition").covers(partition));
    assertTrue(named("packets-delay-one").covers(delay));
    assertFalse(named("partition-leader").covers(partition));
    assertFalse(named("packets-delay-leader").covers(delay));
    assertFalse(named("packets-delay-one").covers(partition));
  }

  private static NamedFaults named(String name) {
    return NamedFaults.parse(name, ALL).getFirst();
  }

  @Test
  void are_refused_with_the_reason_where_the_system_is_not_open_to_them() {
    FaultSupport noPause = new FaultSupport(5, Map.of(Capability.PAUSE, "nothing can stop it"));

    assertEquals(
        "fault pause-one is not available here: nothing can stop it",
        assertThrows(
                FaultUnavailableException.class, () -> NamedFaults.parse("kill,pause-one", noPause))
            .getMessage());
    assertEquals(1, NamedFaults.parse("kill", noPause).size());
  }

  @Test
  void are_none_if_none_is_asked_for() {
    List<NamedFaults> kinds = NamedFaults.parse("none", new FaultSupport(5, Map.of()));

    assertEquals(List.of(), kinds);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  void are_all_known_by_the_names_in_the_list(String name) {
    List<NamedFaults> kinds = NamedFaults.parse(name, new FaultSupport(5, Map.of()));

    assertEquals(name, kinds.getFirst().name());
    assertTrue(kinds.getFirst().faults().stream().allMatch(f -> f.label().startsWith(name)));
  }

  static Stream<String> names() {
    return NamedFaults.allNames();
  }

  @Test
  void leave_out_what_would_do_nothing_in_so_small_a_cluster() {
    List<Fault> faults =
        NamedFaults.parse("partition", new FaultSupport(3, Map.of())).getFirst().faults();

    assertEquals(
        List.of(
            "partition-one",
            "partition-halves",
            "partition-bridge",
            "partition-one-way",
            "partition-leader",
            "partition-all"),
        faults.stream().map(Fault::label).toList());
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "partition | 1 | fault partition has no effect on 1 node: use at least 2, or drop it",
        "kill,partition-ring | 3 | fault partition-ring has no effect on 3 nodes: use at least 4,"
            + " or drop it",
        "kill-n1+n4 | 3 | fault kill-n1+n4 has no effect on 3 nodes: use at least 4, or drop it",
        "partition-n1+n2 | 2 | fault partition-n1+n2 has no effect on 2 nodes: use at least 3, or"
            + " drop it",
        "pause-minority | 2 | fault pause-minority has no effect on 2 nodes: use at least"
            + " 3, or drop it",
        "kill,kill | 5 | fault kill is listed twice: list it once",
        "none,kill | 5 | fault none cannot be combined with others: drop it or the others"
      })
  void are_refused_in_one_line(String list, int nodes, String message) {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> NamedFaults.parse(list, new FaultSupport(nodes, Map.of())));

    assertEquals(message, e.getMessage());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"partion, partition", "kil-leader, kill-leader", "pause_all, pause-all"})
  void are_guessed_where_they_are_unknown(String wrong, String meant) {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> NamedFaults.parse(wrong, new FaultSupport(5, Map.of())));

    String message = String.valueOf(e.getMessage());
    assertEquals(
        "unknown fault '%s', did you mean %s? (see: minos list faults)".formatted(wrong, meant),
        message);
  }

  @ParameterizedTest(name = "{0} of {1} is {2}")
  @CsvSource({
    "ONE, 5, 1",
    "MINORITY, 5, 2",
    "MAJORITY, 5, 3",
    "ALL, 5, 5",
    "LEADER, 5, 1",
    "MINORITY_THIRD, 5, 1",
    "MINORITY_THIRD, 3, 0",
    "MINORITY_THIRD, 7, 2",
    "MINORITY, 4, 1",
    "MAJORITY, 4, 3",
    "MINORITY, 3, 1",
    "ONE, 1, 1",
    "MINORITY, 1, 0"
  })
  void hit_as_many_nodes_as_they_say(AutomaticTargetNodes target, int nodes, int size) {
    assertEquals(size, target.targetCount(nodes));
  }

  @Test
  void hit_the_leader_that_is_known() {
    TargetNodes.Choice choice =
        AutomaticTargetNodes.LEADER.choose(FIVE, List.of("n4"), new Seed(1));

    assertEquals(new TargetNodes.Choice(List.of("n4"), List.of()), choice);
  }

  @Test
  void hit_all_who_claim_to_lead() {
    assertEquals(
        List.of("n2", "n5"),
        AutomaticTargetNodes.PRIMARIES.choose(FIVE, List.of("n5", "n2"), new Seed(1)).nodes());
    assertEquals(
        List.of("n5"),
        AutomaticTargetNodes.LEADER.choose(FIVE, List.of("n5", "n2"), new Seed(1)).nodes());
  }

  @Test
  void hit_any_number_of_nodes_where_even_that_is_chance() {
    List<Integer> sizes =
        Stream.iterate(new Seed(1), Seed::next)
            .limit(200)
            .map(seed -> AutomaticTargetNodes.RANDOM.choose(FIVE, List.of(), seed).nodes().size())
            .distinct()
            .sorted()
            .toList();

    assertEquals(List.of(1, 2, 3, 4, 5), sizes);
  }

  @Test
  void hit_other_nodes_with_another_seed() {
    List<List<String>> hit =
        Stream.iterate(new Seed(1), Seed::next)
            .limit(100)
            .map(seed -> AutomaticTargetNodes.MINORITY.choose(FIVE, List.of(), seed).nodes())
            .distinct()
            .toList();

    assertEquals(10, hit.size(), "all pairs of five");
  }
}
