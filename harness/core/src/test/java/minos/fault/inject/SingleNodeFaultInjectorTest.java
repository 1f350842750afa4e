package minos.fault.inject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.Roles;
import minos.cluster.StoredFiles;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.generate.Generator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("What is done to nodes")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class SingleNodeFaultInjectorTest {

  @Test
  void to_a_file_falls_where_something_was_written() {
    assertEquals(3, StoredFiles.written(new byte[] {1, 0, 2, 0, 0}));
    assertEquals(0, StoredFiles.written(new byte[4]));
  }

  @Test
  void never_takes_what_a_majority_has_promised() {
    for (String fault : List.of("disk-flip-log-majority", "wipe-all", "wipe-n1+n2+n3")) {
      assertThrows(
          IllegalArgumentException.class,
          () -> NamedFaults.parse(fault, new FaultSupport(5, Map.of())),
          fault);
    }
    assertEquals(1, NamedFaults.parse("wipe-n1+n2", new FaultSupport(5, Map.of())).size());
    assertEquals(1, NamedFaults.parse("disk-slow-all", new FaultSupport(5, Map.of())).size());
  }

  @Test
  void takes_it_from_the_same_minority_all_over_the_run() {
    DataLossLimit promises = new DataLossLimit(() -> Roles.singleRole(Deployment.nodeNames(5)));

    assertEquals(List.of("n4"), promises.reserveNodesThatMayLoseData(List.of("n4")));
    assertEquals(List.of("n2"), promises.reserveNodesThatMayLoseData(List.of("n2", "n3")));
    assertEquals(List.of("n4"), promises.reserveNodesThatMayLoseData(List.of("n1", "n4")));
    assertEquals(
        List.of("n2"),
        promises.reserveNodesThatMayLoseData(List.of("n5")),
        "rather one again than nobody");
  }

  @Test
  void takes_it_from_no_more_than_a_minority_of_the_voters_that_are_left() {
    DataLossLimit promises = new DataLossLimit(() -> Roles.singleRole(Deployment.nodeNames(5)));
    assertEquals(
        List.of("n1", "n5"), promises.reserveRemoval(List.of("n1", "n5")), "nothing is lost yet");
    assertEquals(
        List.of("n1"),
        promises.reserveNodesThatMayLoseData(List.of("n3")),
        "who is away is missed by nobody");

    promises.markAllRejoined();

    assertEquals(List.of("n3"), promises.reserveNodesThatMayLoseData(List.of("n3")));
    assertEquals(List.of("n1"), promises.reserveRemoval(List.of("n5")), "n1 and n3 were hurt");
  }

  @Test
  void leaves_a_majority_where_it_ends_fewer_than_half() {
    List<String> nodes = List.of("n1", "n2", "n3", "n4");
    Fault stop = Fault.byLabel("stop-one").orElseThrow();

    assertTrue(stop.leavesMajority(new FaultValue.Nodes(List.of("n1")), Roles.singleRole(nodes)));
    assertFalse(
        stop.leavesMajority(new FaultValue.Nodes(List.of("n1", "n2")), Roles.singleRole(nodes)));
  }

  @Test
  void is_refused_where_the_system_is_not_open_to_it() {
    FaultSupport closed =
        new FaultSupport(5, Map.of(Capability.CLOCK_RATE, "it tells its own time"));

    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class, () -> NamedFaults.parse("clock-fast-one", closed));

    assertTrue(String.valueOf(refused.getMessage()).contains("it tells its own time"));
    assertTrue(
        NamedFaults.parse("clock", closed).getFirst().faults().stream()
            .allMatch(fault -> fault.requiredCapability() == Capability.CLOCK_WALL));
  }

  @Test
  void has_a_label_and_an_operation_of_its_own() {
    Set<Generator.Invocation> operations = new HashSet<>();
    for (Fault fault : Fault.all()) {
      assertEquals(fault, Fault.byLabel(fault.label()).orElseThrow());
      assertTrue(operations.add(fault.operation()), fault.label());
    }
  }
}
