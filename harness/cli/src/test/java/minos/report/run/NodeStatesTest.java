package minos.report.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import minos.cluster.Traced;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.StoredFaults;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.report.picture.OperationSpan;
import minos.report.run.NodeStates.State;
import minos.report.run.NodeStates.StatePeriod;
import minos.trace.RunTrace;
import minos.trace.TracedNodeEvent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The states of a node")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NodeStatesTest {
  private static final long END = 100;

  @Test
  void leads_from_an_election_that_it_won_until_it_steps_down_or_starts_anew() {
    List<TracedNodeEvent> notes =
        notes(
            "n1 10 election-won",
            "n2 15 election-won",
            "n1 20 stepped-down",
            "n2 30 started",
            "n1 40 election-won");

    assertEquals(
        List.of(
            new StatePeriod(State.LEADS, 10, 20, "n1 leads term 3"),
            new StatePeriod(State.LEADS, 40, END, "n1 leads term 3")),
        line(0, List.of(), notes).periods());
    assertEquals(
        List.of(new StatePeriod(State.LEADS, 15, 30, "n2 leads term 3")),
        line(1, List.of(), notes).periods());
  }

  @Test
  void is_down_or_paused_while_a_fault_that_names_it_is_in_force() {
    List<FaultRecord> faults =
        List.of(
            fault("kill-leader", List.of("n1"), 10L, 20L),
            fault("pause-one", List.of("n1"), 30L, null),
            fault("power-loss-torn-one", List.of("n2"), 40L, 50L),
            fault("kill-one", List.of("n2"), null, 60L),
            fault("stop-writes-one", List.of("n1"), 5L, 95L),
            fault("partition-one", Map.of("n1", List.of("n2")), 1L, 99L));

    assertEquals(
        List.of(
            new StatePeriod(State.DOWN, 10, 20, "n1 is down: kill-leader"),
            new StatePeriod(State.PAUSED, 30, END, "n1 is paused: pause-one"),
            new StatePeriod(State.CUT_OFF, 1, 99, "n1 reaches no majority: partition-one")),
        line(0, faults, List.of()).periods());
    assertEquals(
        List.of(
            new StatePeriod(State.DOWN, 40, 50, "n2 is down: power-loss-torn-one"),
            new StatePeriod(State.CUT_OFF, 1, 99, "n2 reaches no majority: partition-one")),
        line(1, faults, List.of()).periods());
  }

  @Test
  void is_up_as_soon_as_it_answers_although_other_killed_nodes_are_not_ready() {
    List<FaultRecord> kill = List.of(fault("kill-all", List.of("n1", "n2"), 10L, 80L));
    History write =
        new History(
            List.of(
                new Op(0, 40, 0, Op.Type.INVOKE, "write", 0L, 1L, Map.of()),
                new Op(1, 50, 0, Op.Type.OK, "write", 0L, 1L, Map.of("node", "n1"))));

    List<NodeStates> nodes =
        NodeStates.of(List.of("n1", "n2"), kill, List.of(), OperationSpan.of(write), END);

    assertEquals(List.of("down", "down"), nodes.stream().map(node -> node.describeAt(39)).toList());
    assertEquals(List.of("up", "down"), nodes.stream().map(node -> node.describeAt(45)).toList());
  }

  @Test
  void is_paused_only_until_it_answers_although_the_proof_comes_later() {
    List<FaultRecord> pause = List.of(fault("pause-one", List.of("n1"), 10L, 80L));
    History read =
        new History(
            List.of(
                new Op(0, 40, 0, Op.Type.INVOKE, "read", 0L, null, Map.of()),
                new Op(1, 50, 0, Op.Type.OK, "read", 0L, 1L, Map.of("node", "n1"))));

    NodeStates node =
        NodeStates.of(List.of("n1"), pause, List.of(), OperationSpan.of(read), END).getFirst();

    assertEquals(List.of("up, paused", "up"), List.of(node.describeAt(49), node.describeAt(50)));
  }

  private static NodeStates line(int node, List<FaultRecord> faults, List<TracedNodeEvent> notes) {
    return NodeStates.of(List.of("n1", "n2"), faults, notes, List.of(), END).get(node);
  }

  private static List<TracedNodeEvent> notes(String... said) {
    List<Traced> events =
        List.of(said).stream()
            .map(each -> each.split(" "))
            .map(words ->
                (Traced)
                    new Traced.Noted(
                        Long.parseLong(words[1]),
                        words[0],
                        "{\"event\":\"%s\",\"term\":3}".formatted(words[2])))
            .toList();
    return new RunTrace(List.of("n1", "n2"), new History(List.of()), List.of(), events)
        .nodeEvents();
  }

  private static FaultRecord fault(
      String label, Object value, @Nullable Long applied, @Nullable Long healed) {
    return StoredFaults.record(
        Fault.fromRecordedLabel(label).orElseThrow(),
        value,
        0,
        applied,
        List.of("seen"),
        healed,
        List.of(),
        List.of(),
        0,
        0,
        true);
  }

  @Test
  void has_a_node_down_from_its_crash_on() {
    Finding crash =
        Finding.of(RunCheck.NODES, false, List.of("n1 exited."))
            .with(
                Signature.of("panic", List.of()),
                Finding.Evidence.at("n1", OptionalLong.of(5), ""));
    NodeStates states = new NodeStates("n1", List.of()).withCrashes(List.of(crash), List.of(), END);

    assertEquals(List.of("up", "down"), List.of(states.describeAt(4), states.describeAt(END)));
  }
}
