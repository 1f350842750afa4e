package minos.fault.schedule;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import minos.cluster.Deployment;
import minos.cluster.Roles;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An outage round")
class OutageRoundTest {
  private static final String FAULTS = "partition,crash-at-call,stall-at-call";
  private static final String RETURN =
      "partition leader, armed crash-at-call leader, stop-partition, restart";
  private static final String ELECTION =
      "partition leader, armed crash-at-call follower, restart, stop-partition";
  private static final String STALL =
      "partition follower, stall-at-call leader, stop-partition, restart";

  @Test
  void hits_the_returning_leader_or_a_voter_or_the_leader_of_an_absent_follower() {
    assertEquals(Set.of(RETURN, ELECTION, STALL), drawnRounds(FAULTS, 5));
  }

  @Test
  void kills_a_second_follower_while_a_voter_stalls_if_a_majority_remains() {
    String round =
        "partition leader, armed stall-at-call follower, kill follower, restart, start,"
            + " stop-partition";

    assertTrue(drawnRounds(FAULTS + ",kill", 5).contains(round));
    assertFalse(drawnRounds(FAULTS + ",kill", 3).contains(round));
  }

  @Test
  void does_not_stall_a_leader_whose_disk_the_majority_needs() {
    assertEquals(Set.of(RETURN, ELECTION), drawnRounds(FAULTS, 3));
  }

  @Test
  void injects_only_selected_faults() {
    assertEquals(Set.of(RETURN, ELECTION), drawnRounds("partition,crash-at-call", 5));
  }

  private static Set<String> drawnRounds(String faults, int nodes) {
    StoreView view =
        new StoreView(
            Roles.singleRole(Deployment.nodeNames(nodes)),
            Optional.of("n1"),
            Map.of(),
            List.of(),
            1,
            StoreView.TestCoverage.EMPTY);
    List<Fault> selected =
        NamedFaults.parse(faults, new FaultSupport(nodes, Map.of())).stream()
            .flatMap(kind -> kind.faults().stream())
            .toList();
    return LongStream.range(0, 50)
        .mapToObj(seed -> describe(draw(selected, view, new Seed(seed)), view))
        .collect(toSet());
  }

  private static List<RoundStep> draw(List<Fault> selected, StoreView view, Seed seed) {
    DenseTargets targets = new DenseTargets(view.roles(), selected, view, seed);
    DenseFaults types =
        new DenseFaults(selected.stream().map(Fault::type).distinct().toList(), List.of(), seed);
    return new OutageRound(types, targets, new RoundBuilder(targets, 0, seed)).draw();
  }

  private static String describe(List<RoundStep> steps, StoreView view) {
    StringJoiner actions = new StringJoiner(", ");
    for (RoundStep step : steps) {
      if (step instanceof RoundStep.Inject inject) {
        Fault fault = inject.faultFactory().apply(view, 1L);
        String role = fault.label().endsWith("-n1") ? " leader" : " follower";
        actions.add((fault.isArmed() ? "armed " : "") + fault.type().label() + role);
      } else if (step instanceof RoundStep.Perform heal) {
        actions.add(heal.action().family().healOperation());
      }
    }
    return actions.toString();
  }
}
