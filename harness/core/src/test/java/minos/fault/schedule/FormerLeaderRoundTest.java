package minos.fault.schedule;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A round for the former leader")
class FormerLeaderRoundTest {
  private static final List<FaultType> TYPES =
      List.of(BuiltInFaultType.PARTITION, BuiltInFaultType.KILL);

  @Test
  void lets_it_return_before_the_new_leader_or_makes_it_win_the_next_election() {
    assertEquals(
        Set.of(
            "partition-n1, partition-n2, kill, heal 3, heal 1, heal 2",
            "partition-leader, kill-n1, heal 2, heal 1,"
                + " partition-n3, partition-n2, heal 3, heal 4"),
        LongStream.range(0, 20).mapToObj(seed -> actions(new Seed(seed))).collect(toSet()));
  }

  /** The leader is n1 until the first election, and then n2. A heal names its fault by number. */
  private static String actions(Seed seed) {
    StoreView view = viewWithLeader("n1");
    DenseTargets targets = new DenseTargets(view.roles(), List.of(), view, seed);
    DenseFaults faults = new DenseFaults(TYPES, List.of(), seed);
    var round = new FormerLeaderRound(targets, new RoundBuilder(faults, targets, 0, seed));
    StringJoiner actions = new StringJoiner(", ");
    for (RoundStep step : round.draw()) {
      if (step instanceof RoundStep.Await await && await.purpose() == RoundStep.Purpose.ELECTION) {
        view = viewWithLeader("n2");
      } else if (step instanceof RoundStep.Inject inject) {
        Fault fault = inject.faultFactory().apply(view, 1L);
        boolean hitsSeveralNodes = fault.label().contains("+");
        actions.add(hitsSeveralNodes ? fault.type().label() : fault.label());
      } else if (step instanceof RoundStep.Perform perform
          && perform.action() instanceof FaultAction.Heal heal) {
        actions.add("heal " + heal.faultNumber().getAsLong());
      }
    }
    return actions.toString();
  }

  private static StoreView viewWithLeader(String leader) {
    return new StoreView(
        Roles.singleRole(Deployment.nodeNames(3)),
        Optional.of(leader),
        Map.of(),
        List.of(),
        /* failoverNanos= */ 1,
        StoreView.TestCoverage.EMPTY,
        FaultBounds.NONE);
  }
}
