package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.fault.FaultRecord;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.Coverage;
import minos.run.RunResult;
import minos.run.SimulatedMapRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The choice of nodes for clients")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClientRouterTest {
  private static final long SECOND = 1_000_000_000;
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private final SimulatedMapRun runs = new SimulatedMapRun();

  ClientRouterTest() {
    runs.routesClients = true;
    runs.length = Duration.ofSeconds(20);
  }

  @ParameterizedTest(name = "{0} clients")
  @ValueSource(ints = {1, 2, 3, 5, 10, 30})
  void sends_reads_and_writes_to_every_node_in_every_second(int clients) {
    runs.concurrency = clients;

    RunResult unused = runs.run();

    for (long second = 0; second < 20; second++) {
      assertEquals(
          2 * NODES.size(),
          sent(second * SECOND, (second + 1) * SECOND).size(),
          "second " + second);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "kill", "pause"})
  void sends_both_to_every_node_during_each_fault(String faults) {
    runs.faults = faults;
    runs.concurrency = 20;

    for (FaultRecord fault : runs.run().faults()) {
      assertEquals(
          2 * NODES.size(),
          sent(fault.requestedNanos(), fault.requestedNanos() + fault.activeNanos()).size(),
          fault::toString);
    }
  }

  @Test
  void follows_success_but_tries_again_the_nodes_that_refused() {
    runs.system.refusing.addAll(List.of("n1", "n2", "n4", "n5"));
    runs.time.after(10 * SECOND, () -> runs.system.refusing.remove("n5"));

    RunResult result = runs.run();

    assertTrue(
        result.totalCounts().ok() > 0.8 * result.totalCounts().invoked(),
        result.totalCounts()::toString);
    assertTrue(
        Objects.requireNonNull(result.operations().coverage().nodes().get("n5")).changes() > 20,
        result.operations().coverage()::toString);
    assertEquals(Coverage.Successes.NONE, result.operations().coverage().nodes().get("n1"));
  }

  @Test
  void keeps_every_third_client_at_its_node() {
    RunResult unused = runs.run();

    assertEquals(
        List.of(Set.of("n1"), Set.of("n2"), Set.of("n3"), Set.of("n4")),
        Stream.of(0, 3, 6, 9).map(this::nodesOf).toList());
    assertEquals(Set.copyOf(NODES), nodesOf(1));
  }

  @Test
  void keeps_reading_at_a_deposed_leader_after_a_write_succeeded_elsewhere() {
    ClientRouter router = new ClientRouter(NODES, () -> 0, Optional.empty(), 0);
    Invocation write = new Invocation("write", 1L, null);
    Invocation read = new Invocation("read", 1L, null);
    router.begin(1, read).end(Op.Type.OK);
    router.begin(0, write).end(Op.Type.FAIL);
    ClientRouter.RoutedOperation elsewhere = router.begin(0, write);
    elsewhere.end(Op.Type.OK);

    assertEquals("n2", elsewhere.node());
    assertEquals("n1", router.begin(0, read).node());
  }

  @Test
  void keeps_most_clients_away_from_a_node_that_hangs() {
    runs.faults = "pause-one";

    FaultRecord fault = runs.run().faults().getFirst();

    assertTrue(fault.availability().ok() > 80 * fault.activeNanos() / SECOND, fault::toString);
  }

  @Test
  void keeps_a_client_at_the_node_that_gave_it_a_lock() {
    ClientRouter router = new ClientRouter(NODES, () -> 0, Optional.empty(), 0);
    ClientRouter.RoutedOperation acquired = router.begin(1, new Invocation("acquire", 1L, null));
    acquired.end(Op.Type.OK);
    router.probeAllNodes();

    assertEquals(acquired.node(), router.begin(1, new Invocation("release", 1L, null)).node());
  }

  @Test
  void gives_a_transaction_at_another_node_a_new_process() {
    runs.load =
        Generators.repeat(
            Generators.once(new Invocation("txn", null, List.of(List.of("w", 1L, 1L)))));
    runs.finalReads = Generators.nothing();
    runs.concurrency = 3;

    RunResult unused = runs.run();

    Set<Integer> processes =
        runs.clientOps(Op.Type.INVOKE).stream().map(Op::process).collect(Collectors.toSet());
    assertTrue(processes.size() > 3);
    assertTrue(processes.stream().allMatch(process -> nodesOf(process).size() == 1));
  }

  private Set<String> sent(long from, long to) {
    return runs.clientOps(Op.Type.INVOKE).stream()
        .filter(op -> op.time() >= from && op.time() < to)
        .map(op -> op.f() + " at " + op.extra().get(Client.CONTINUE_AT))
        .collect(Collectors.toSet());
  }

  private Set<String> nodesOf(int process) {
    return runs.clientOps(Op.Type.INVOKE).stream()
        .filter(op -> op.process() == process)
        .map(op -> String.valueOf(op.extra().get(Client.CONTINUE_AT)))
        .collect(Collectors.toSet());
  }
}
