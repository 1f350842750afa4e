package minos.fault.inject;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.Roles;
import minos.fault.CustomFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The log of faults")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultLogTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private record Seen(
      long nanosSinceStart, long startedOpCount, long completedOpCount, long okOpCount)
      implements Nemesis.LoadProgress {}

  @ParameterizedTest(name = "{0} killed after {1} answers: {2}")
  @CsvSource({"n1, 1, true", "n1+n2, 1, false", "n1, 0, false"})
  void expects_answers_of_a_majority_only_where_there_were_some_before(
      String killed, long answers, boolean expected) {
    FaultLog log = new FaultLog();
    FaultOutcome outcome =
        new FaultOutcome(
            new FaultValue.Nodes(List.of(killed.split("\\+"))), List.of("GONE"), List.of());

    int number = log.beginInjection(Fault.byLabel("kill-one").orElseThrow(), 1, Optional.empty());
    log.recordInjection(number, outcome, new Seen(2, 9, 9, answers), Roles.singleRole(NODES));

    assertEquals(expected, log.records().getFirst().availability().leavesMajority());
  }

  @Test
  void knows_what_is_open_beside_a_fault_that_did_not_work() {
    FaultLog log = new FaultLog();
    Seen now = new Seen(2, 9, 9, 9);
    int failed =
        log.beginInjection(Fault.byLabel("kill-leader").orElseThrow(), 1, Optional.empty());
    log.recordInjection(
        failed,
        new FaultOutcome(FaultValue.Nodes.EMPTY, List.of(), List.of("n1 is RUNNING")),
        now,
        Roles.singleRole(NODES));
    int cut =
        log.beginInjection(
            Fault.byLabel("partition-client-one").orElseThrow(), 2, Optional.empty());
    FaultValue value =
        FaultValue.fromStored(Fault.Family.PARTITION, Map.of("n2", List.of("clients")));
    log.recordInjection(
        cut, new FaultOutcome(value, List.of("dropped"), List.of()), now, Roles.singleRole(NODES));
    int next = log.beginInjection(Fault.byLabel("pause-n3").orElseThrow(), 3, Optional.empty());

    assertEquals(
        List.of("partition-client-one"),
        log.activeExcept(next).all().stream().map(Fault::label).toList());
    assertEquals(
        Set.of("n3"),
        log.activeExcept(log.beginHealing(Fault.Family.KILL, OptionalLong.empty()))
            .nodes(Fault.Family.PAUSE),
        "who is about to be paused counts as paused");
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({"power-loss-at-call-n1, true", "power-loss-at-call-n2, false"})
  void counts_a_fault_that_is_still_being_injected_as_a_disturbance(
      String other, boolean expected) {
    FaultLog log = new FaultLog();
    int action =
        log.beginInjection(
            Fault.onNodes(new CustomFaultType("backup"), List.of("n1")), 1, Optional.empty());
    int unused = log.beginInjection(Fault.byLabel(other).orElseThrow(), 2, Optional.empty());

    assertEquals(expected, log.hadOtherFault(action, Set.of("n1"), 0));
  }
}
