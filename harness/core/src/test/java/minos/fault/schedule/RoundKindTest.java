package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The choice of dense rounds")
class RoundKindTest {
  private static final int ROUNDS = 301;
  private static final Duration FAST = Duration.ofSeconds(2);
  private static final Duration SLOW = Duration.ofSeconds(10);

  @Test
  void gives_catch_up_rounds_only_to_a_slow_store() {
    assertTrue(choose(SLOW, OpeningCoverage.NONE).roundCount(RoundKind.CATCH_UP) > ROUNDS / 5);
    assertEquals(0, choose(FAST, OpeningCoverage.NONE).roundCount(RoundKind.CATCH_UP));
  }

  @Test
  void tries_a_blackout_twice_and_not_at_all_once_it_is_tested() {
    assertEquals(2, choose(SLOW, OpeningCoverage.NONE).roundCount(RoundKind.BLACKOUT));
    assertEquals(
        0,
        choose(SLOW, OpeningCoverage.NONE.withPowerLossOfAllNodes())
            .roundCount(RoundKind.BLACKOUT));
  }

  @Test
  void isolates_the_leader_of_a_slow_store_right_after_the_blackouts() {
    assertEquals(
        1, choose(SLOW, OpeningCoverage.NONE, 3, List.of()).roundCount(RoundKind.LONG_ISOLATION));
  }

  @Test
  void crashes_a_slow_store_at_system_calls_before_it_interrupts_a_catch_up() {
    var tested = new OpeningCoverage(/* hasBlackout= */ true, 2 * SLOW.toNanos());

    PastRounds past = choose(SLOW, tested, 1, /* untested= */ kinds("crash-at-call"));

    assertEquals(1, past.triesByType().get(BuiltInFaultType.CRASH_AT_CALL));
    assertEquals(1, past.roundCount(RoundKind.SWEEP));
  }

  @Test
  void prefers_a_type_that_the_suite_has_missed_until_this_run_has_tried_it() {
    Set<FaultType> allButStop = Set.of(BuiltInFaultType.KILL, BuiltInFaultType.POWER_LOSS);
    PastRounds triedStop =
        PastRounds.NONE.withRound(RoundKind.RANDOM_MOVES, List.of(BuiltInFaultType.STOP));

    int usually = roundsWithStop(Set.of(), PastRounds.NONE);
    int ifMissed = roundsWithStop(allButStop, PastRounds.NONE);

    assertTrue(ifMissed > 2 * usually && ifMissed < ROUNDS, usually + " and " + ifMissed);
    assertEquals(roundsWithStop(Set.of(), triedStop), roundsWithStop(allButStop, triedStop));
  }

  /** Draws the next round with many seeds, and counts those with a graceful stop. */
  private static int roundsWithStop(Set<FaultType> testedInSuite, PastRounds past) {
    OpeningCoverage opening = OpeningCoverage.NONE.withPowerLossOfAllNodes();
    StoreView view =
        view(
            SLOW,
            new StoreView.TestCoverage(List.of(), opening, Map.of(), testedInSuite, Map.of()));
    List<Fault> selected =
        kinds("kill,power-loss,stop").stream().flatMap(kind -> kind.faults().stream()).toList();
    int count = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      PastRounds after = afterRound(past, selected, view, seed);
      count += stopTries(after) - stopTries(past);
    }
    return count;
  }

  private static int stopTries(PastRounds past) {
    return past.triesByType().getOrDefault(BuiltInFaultType.STOP, 0);
  }

  private static StoreView view(Duration failover, StoreView.TestCoverage coverage) {
    return new StoreView(
        Roles.singleRole(Deployment.nodeNames(3)),
        Optional.of("n1"),
        Map.of(),
        List.of(),
        failover.toNanos(),
        coverage,
        FaultBounds.NONE);
  }

  private static List<NamedFaults> kinds(String names) {
    return NamedFaults.parse(names, new FaultSupport(3, Map.of()));
  }

  private static PastRounds choose(Duration failover, OpeningCoverage opening) {
    return choose(failover, opening, ROUNDS, List.of());
  }

  private static PastRounds choose(
      Duration failover, OpeningCoverage opening, int rounds, List<NamedFaults> untested) {
    StoreView view =
        view(failover, new StoreView.TestCoverage(untested, opening, Map.of(), Set.of(), Map.of()));
    List<Fault> selected =
        Stream.concat(kinds("partition-reject,power-loss").stream(), untested.stream())
            .flatMap(kind -> kind.faults().stream())
            .toList();
    PastRounds past = PastRounds.NONE;
    for (int round = 0; round < rounds; round++) {
      past = afterRound(past, selected, view, round);
    }
    return past;
  }

  private static PastRounds afterRound(
      PastRounds past, List<Fault> selected, StoreView view, int seed) {
    Rounds later =
        new DenseRounds(selected, view.roles(), new Seed(seed), past)
            .draw(view, RoundPosition.atStartOf(List.of()), /* nanos= */ 0)
            .orElseThrow()
            .laterRounds();
    return ((DenseRounds) later).past();
  }
}
