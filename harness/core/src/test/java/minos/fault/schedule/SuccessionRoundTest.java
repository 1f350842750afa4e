package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.Situation;
import minos.fault.schedule.SuccessionPlan.Lag;
import minos.fault.schedule.SuccessionPlan.RejoinPoint;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A succession")
class SuccessionRoundTest {
  /**
   * A cluster in which the running node with the longest log is elected, and then brings the others
   * up to date.
   */
  private static final class Logs {
    private final Map<String, Integer> lengths = new TreeMap<>();
    private final Set<String> away = new HashSet<>();
    private final Set<String> caughtUp = new HashSet<>();
    private final List<String> elections = new ArrayList<>();
    private String leader = "n1";

    void write() {
      List<String> present =
          lengths.keySet().stream()
              .filter(node -> !away.contains(node))
              .sorted(Comparator.comparingInt(this::length).reversed())
              .toList();
      assertTrue(2 * present.size() > lengths.size(), "it waits for a write without a majority");
      if (away.contains(leader)) {
        leader = present.getFirst();
        elections.add(
            present.stream().map(this::length).distinct().count()
                + " lengths, winner had lagged: "
                + caughtUp.contains(leader));
      }
      int latest = length(leader);
      present.stream().filter(node -> length(node) < latest).forEach(caughtUp::add);
      present.forEach(node -> lengths.put(node, latest + 1));
    }

    private int length(String node) {
      return lengths.getOrDefault(node, 0);
    }
  }

  @ParameterizedTest
  @CsvSource({"3, false, 2", "3, true, 2", "5, false, 3", "5, true, 3"})
  void leaves_only_a_node_that_has_lagged_to_win_among_logs_of_different_lengths(
      int nodes, boolean isSuccessorNeeded, int differentLengths) {
    Logs logs = new Logs();
    Deployment.nodeNames(nodes).forEach(node -> logs.lengths.put(node, 0));
    List<Fault> injected = new ArrayList<>();
    for (RoundStep step :
        draw(
            "kill",
            nodes,
            new SuccessionPlan(Lag.DIFF, Lag.DIFF, isSuccessorNeeded, Set.of(), false))) {
      if (step instanceof RoundStep.Inject inject) {
        injected.add(inject.faultFactory().apply(view(nodes), 1L));
        logs.away.addAll(injected.getLast().namedNodes());
      } else if (step instanceof RoundStep.Perform perform
          && perform.action() instanceof FaultAction.Heal heal) {
        logs.away.removeAll(injected.get((int) heal.faultNumber().getAsLong() - 1).namedNodes());
      } else if (step instanceof RoundStep.Await await && await.event() == StoreEvent.Kind.WRITE) {
        logs.write();
      }
    }

    assertEquals(List.of(differentLengths + " lengths, winner had lagged: true"), logs.elections);
    assertEquals(Set.of(), logs.away);
  }

  @Test
  void arms_a_crash_before_it_heals_the_link_that_causes_the_call() {
    List<String> actions = new ArrayList<>();
    for (RoundStep step :
        draw(
            "partition,crash-at-call",
            3,
            new SuccessionPlan(Lag.DIFF, Lag.DIFF, false, Set.of(RejoinPoint.CATCH_UP), false))) {
      if (step instanceof RoundStep.Inject inject) {
        actions.add(
            inject.faultFactory().apply(view(3), 1L).isArmed() && !inject.awaited()
                ? "arm"
                : "inject");
      } else if (step instanceof RoundStep.Perform perform) {
        actions.add(perform.action().family().healOperation());
      }
    }

    assertEquals(List.of("inject", "arm", "stop-partition", "restart"), actions.subList(0, 4));
  }

  @ParameterizedTest
  @CsvSource({"10, false, true", "10, true, false", "3, false, false"})
  void strikes_a_catch_up_again_only_if_the_store_is_slow_and_can_serve_without_the_node(
      int takeoverSeconds, boolean isSuccessorNeeded, boolean strikesAgain) {
    SuccessionPlan plan =
        new SuccessionPlan(
            Lag.DIFF, Lag.DIFF, isSuccessorNeeded, Set.of(RejoinPoint.CATCH_UP), false);
    StoreView view = view(3, takeoverSeconds * 1_000_000_000L);

    assertEquals(
        strikesAgain,
        LongStream.range(0, 20)
            .mapToObj(seed -> draw("kill,crash-at-call", view, plan, new Seed(seed)))
            .anyMatch(steps -> Collections.frequency(steps, new RoundStep.AwaitArmedFault()) > 1));
  }

  @Test
  void aims_more_often_at_a_situation_that_other_runs_have_not_reached() {
    assertTrue(recoveryStrikes(0) > 3 * recoveryStrikes(20));
  }

  private static long recoveryStrikes(int timesReached) {
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    Stream.of(Situation.values()).forEach(it -> reached.put(it, 10));
    reached.put(Situation.STRUCK_IN_RECOVERY, timesReached);
    return LongStream.range(0, 500)
        .filter(seed -> SuccessionPlan.draw(reached, true, new Seed(seed)).crashesInRecovery())
        .count();
  }

  private static StoreView view(int nodes) {
    return view(nodes, 1);
  }

  private static StoreView view(int nodes, long takeoverNanos) {
    return new StoreView(
        Roles.singleRole(Deployment.nodeNames(nodes)),
        Optional.of("n1"),
        Map.of(),
        List.of(),
        takeoverNanos,
        StoreView.TestCoverage.EMPTY,
        FaultBounds.NONE);
  }

  private static List<RoundStep> draw(String faults, int nodes, SuccessionPlan plan) {
    return draw(faults, view(nodes), plan, new Seed(1));
  }

  private static List<RoundStep> draw(
      String faults, StoreView view, SuccessionPlan plan, Seed seed) {
    List<Fault> selected =
        NamedFaults.parse(faults, new FaultSupport(view.roles().nodeCount(), Map.of())).stream()
            .flatMap(kind -> kind.faults().stream())
            .toList();
    DenseTargets targets = new DenseTargets(view.roles(), selected, view, seed);
    DenseFaults types =
        new DenseFaults(selected.stream().map(Fault::type).distinct().toList(), List.of(), seed);
    return new SuccessionRound(targets, new RoundBuilder(types, targets, 0, seed)).follow(plan);
  }
}
