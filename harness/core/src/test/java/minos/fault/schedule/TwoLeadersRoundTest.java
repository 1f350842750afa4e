package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Grudge;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A round with two leaders")
class TwoLeadersRoundTest {
  private static final long ELECTION_NANOS = Duration.ofMillis(200).toNanos();
  private static final List<FaultType> TYPES =
      List.of(
          BuiltInFaultType.PARTITION,
          BuiltInFaultType.PACKETS_DELAY,
          BuiltInFaultType.KILL,
          BuiltInFaultType.MEMBERS_REMOVE);

  private int nodes = 3;
  private FaultBounds bounds = FaultBounds.NONE;

  @Test
  void delays_the_leader_beyond_an_election_and_cuts_off_its_successor() {
    List<Fault> faults = faultsOf(TwoLeadersRound::lateAppends);

    assertEquals(Map.of("n1", 260L), value(faults.getFirst()).amounts());
    assertEquals(Set.of("n1", "n3"), value(faults.getLast()).grudge().drops().get("n2"));
  }

  @Test
  void lets_old_replies_reach_a_leader_that_nobody_hears() {
    Grudge cut = value(faultsOf(TwoLeadersRound::lateReplies).getLast()).grudge();

    assertTrue(cut.cuts("n1", "n2") && cut.cuts("n1", "n3"));
    assertFalse(cut.cuts("n2", "n1") || cut.cuts("n3", "n1") || cut.cuts("n2", "n3"));
  }

  @Test
  void raises_the_delay_only_as_far_as_the_store_promises() {
    bounds = new FaultBounds(Optional.empty(), Optional.of(Duration.ofMillis(300)));

    assertEquals(
        List.of(100L, 200L, 250L),
        faultsOf(TwoLeadersRound::lateReplies).stream()
            .limit(3)
            .map(it -> value(it).amounts().get("n1"))
            .toList());
  }

  @Test
  void restarts_the_only_node_that_both_candidates_reach() {
    List<Fault> faults = faultsOf(TwoLeadersRound::rivalCandidates);

    assertEquals(
        Map.of("n2", Set.of("n3"), "n3", Set.of("n2")), value(faults.getFirst()).grudge().drops());
    assertEquals("kill-n1", faults.getLast().label());
  }

  @Test
  void splits_the_four_members_that_remain_of_five_into_pairs() {
    nodes = 5;
    List<Fault> faults = faultsOf(TwoLeadersRound::evenSplit);
    String removed = faults.getFirst().label().replace("members-remove-", "");
    Grudge cut = value(faults.getLast()).grudge();

    assertTrue(cut.cuts("n1", removed));
    assertEquals(3, Deployment.nodeNames(nodes).stream().filter(it -> cut.cuts("n1", it)).count());
  }

  /** The round is drawn while n1 leads, and its faults begin while n2 does. */
  private List<Fault> faultsOf(Function<TwoLeadersRound, List<RoundStep>> round) {
    Seed seed = new Seed(1);
    DenseTargets targets = new DenseTargets(view("n1").roles(), List.of(), view("n1"), seed);
    RoundBuilder steps =
        new RoundBuilder(new DenseFaults(TYPES, List.of(), seed), targets, 0, seed);
    return round.apply(new TwoLeadersRound(targets, steps)).stream()
        .filter(RoundStep.Inject.class::isInstance)
        .map(it -> ((RoundStep.Inject) it).faultFactory().apply(view("n2"), ELECTION_NANOS))
        .toList();
  }

  private StoreView view(String leader) {
    return new StoreView(
        Roles.singleRole(Deployment.nodeNames(nodes)),
        Optional.of(leader),
        Map.of(),
        List.of(),
        10 * ELECTION_NANOS,
        StoreView.TestCoverage.EMPTY,
        bounds);
  }

  private static FaultValue value(Fault fault) {
    return ((Fault.Resolved) fault).value();
  }
}
