package minos.report.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.check.proof.Reason;
import minos.fault.FaultExposure;
import minos.history.Op;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The circumstances of a contradiction")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ViolationCircumstancesTest {

  /** A write at 10, and a read at 20 that a node answers. */
  private static Contradiction at(String node) {
    OperationSpan write =
        new OperationSpan(
            new Op(0, 10, 0, Op.Type.INVOKE, "write", 1L, 1L, Map.of()),
            new Op(1, 11, 0, Op.Type.OK, "write", 1L, 1L, Map.of()));
    OperationSpan read =
        new OperationSpan(
            new Op(2, 19, 1, Op.Type.INVOKE, "read", 1L, null, Map.of()),
            new Op(3, 20, 1, Op.Type.OK, "read", 1L, null, Map.of("node", node)));
    return new Contradiction(
        1L,
        List.of(write, read),
        2,
        "stale read",
        "",
        Reason.of(),
        new Contradiction.Details(List::of, LinkedHashMap::new));
  }

  private static FaultPeriod fault(String kind, long from, long to) {
    return new FaultPeriod(
        kind,
        kind,
        from,
        from,
        to,
        new FaultPeriod.Proof(true, true, true, List.of()),
        FaultExposure.FULL);
  }

  private static NodeStates leads(String node, long from, long to) {
    return new NodeStates(
        node, List.of(new NodeStates.StatePeriod(NodeStates.State.LEADS, from, to, "")));
  }

  @Test
  void name_the_gravest_fault_during_it() {
    List<FaultPeriod> faults =
        List.of(
            fault("disk-flip-log-one", 1, 9),
            fault("partition-leader", 5, 30),
            fault("kill-one", 12, 13));

    assertEquals("after kill", ViolationCircumstances.describe(at("n1"), faults, List.of()));
    assertEquals(
        "after earlier faults",
        ViolationCircumstances.describe(at("n1"), faults.subList(0, 1), List.of()));
    assertEquals(
        "without a fault",
        ViolationCircumstances.describe(at("n1"), List.of(fault("kill-one", 25, 30)), List.of()));
  }

  @ParameterizedTest
  @CsvSource({"n1, a deposed leader", "n2, the leader", "n3, a follower", "n4, a follower"})
  void name_the_role_of_the_node_that_answered(String node, String role) {
    assertEquals(
        "without a fault, at " + role,
        ViolationCircumstances.describe(
            at(node),
            List.of(),
            List.of(leads("n1", 5, 25), leads("n2", 8, 40), leads("n3", 0, 4))));
  }
}
